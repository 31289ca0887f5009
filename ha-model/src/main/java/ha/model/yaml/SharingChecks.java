package ha.model.yaml;

import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What several would use at once that bears only one: a disk, a machine, a management controller.
 */
final class SharingChecks {
  private static final Set<String> MACHINES =
      Set.of("xen", "ocf:heartbeat:Xen", "ocf:heartbeat:VirtualDomain");

  /** Kinds that know of nobody else; {@code auto} may be one. */
  private static final Set<String> OF_ONE_NODE =
      Set.of("auto", "ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "jfs", "reiserfs");

  private static final AgentRef ADDRESS = AgentRef.builtIn("ip");

  /** Interfaces on which an address is heard of by nobody else, as servers behind a balancer do. */
  private static final Pattern OF_NO_NETWORK = Pattern.compile("lo|dummy.*");

  /** Options with which nothing is written, or no device mounted. */
  private static final Set<String> HARMLESS = Set.of("ro", "bind", "rbind");

  /** Agents whose device is one node's own, by what {@code address} says. */
  private static final Pattern CONTROLLERS =
      Pattern.compile("ipmi|fence_(ipmilan|ilo(?!_moonshot).*|idrac|imm|redfish)");

  private final Definitions definitions;
  private final Findings findings;

  private SharingChecks(Definitions definitions, Findings findings) {
    this.definitions = definitions;
    this.findings = findings;
  }

  static void run(Definitions definitions, Findings findings) {
    SharingChecks checks = new SharingChecks(definitions, findings);
    definitions.resources().values().forEach(checks::resource);
    checks.controllers();
  }

  private void resource(ResourceDefinition resource) {
    boolean single =
        resource instanceof Clone clone
            && AttributeSet.withoutRule(clone.options(), OptionNames.Resource.CLONE_MAX)
                .filter("1"::equals)
                .isPresent();
    if (resource instanceof Clone clone && !single && definitions.nodes().size() > 1) {
      clone.child().primitives().forEach(this::copied);
    }
  }

  private void copied(Primitive primitive) {
    String agent = primitive.agent().toString();
    if (MACHINES.contains(agent)) {
      findings.warning(
          primitive.position(),
          "machine '"
              + primitive.id()
              + "' runs on several nodes at once; if they share its disk"
              + ", it is destroyed by that",
          "a resource that runs once",
          "take clone out, unless each node has a disk of its own for it");
    }
    if (primitive.agent().equals(ADDRESS)) {
      address(primitive);
    }
    MountedFileSystem.of(primitive).ifPresent(this::mounted);
  }

  private void address(Primitive primitive) {
    Map<String, String> given = AttributeSet.withoutRule(primitive.parameters());
    boolean byRule = primitive.parameters().stream().anyMatch(set -> set.rule().isPresent());
    if (!byRule && !OF_NO_NETWORK.matcher(given.getOrDefault("interface", "")).matches()) {
      findings.warning(
          primitive.position(),
          "address "
              + given.getOrDefault("address", "")
              + " of '"
              + primitive.id()
              + "' is on several nodes at once, so each of them answers for it",
          "an address that one node has",
          "take clone out; or write interface: lo, if a balancer sends to all of them");
    }
  }

  private void mounted(MountedFileSystem mount) {
    String type = mount.type();
    if (OF_ONE_NODE.contains(type) && mount.options().stream().noneMatch(HARMLESS::contains)) {
      // A disk of each node's own may well be mounted on all of them.
      findings.add(
          mount.device().startsWith("/dev/drbd") && !type.equals("auto"),
          mount.resource().position(),
          mount.device()
              + " is mounted on several nodes at once, and a file system of type "
              + type
              + " is destroyed by that if they share it",
          "a cluster file system",
          "write type: ocfs2 or gfs2, as the disk was formatted; or take clone out");
    }
  }

  /** Who fences one node through the controller of another switches off the wrong one. */
  private void controllers() {
    Map<String, Set<NodeName>> served = new TreeMap<>();
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Optional<String> address = controller(device);
      if (address.isPresent()) {
        Set<NodeName> nodes = served.computeIfAbsent(address.get(), a -> new TreeSet<>());
        boolean before = nodes.size() > 1;
        definitions.fencingTopology().stream()
            .filter(level -> level.devices().contains(device.id()))
            .flatMap(SharingChecks::node)
            .forEach(nodes::add);
        if (nodes.size() > 1 && !before) {
          findings.error(
              device.position(),
              "the controller at " + address.get() + " is to switch off " + nodes,
              "a controller of its own for each node",
              "write the address of each node's own one");
        }
      }
    }
  }

  private static Stream<NodeName> node(FencingLevel level) {
    return level.target() instanceof Target.Node node ? Stream.of(node.name()) : Stream.empty();
  }

  /** Address of a device that belongs to one machine, and what tells machines behind one apart. */
  private static Optional<String> controller(FenceDeviceDefinition device) {
    Map<String, String> given = device.parameters();
    if (!CONTROLLERS.matcher(device.agent()).matches() || given.containsKey("host-map")) {
      return Optional.empty();
    }
    String port =
        Stream.of("port", "ipport", "plug", "systems-uri", "systems_uri")
            .filter(given::containsKey)
            .map(name -> " " + name + " " + given.get(name))
            .collect(Collectors.joining());
    return AddressChecks.address(device).map(address -> address + port);
  }
}
