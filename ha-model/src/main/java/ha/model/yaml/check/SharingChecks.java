package ha.model.yaml.check;
import ha.model.yaml.read.LinkAddresses;
import ha.model.yaml.syntax.Findings;

import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Primitive;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What several would use at once that bears only one: a disk, a machine, an address. */
record SharingChecks(Definitions definitions, Findings findings) {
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

  /** Agents that move an address, and the parameter that names it. */
  private static final Map<String, String> ADDRESS_PARAMETERS =
      Map.of(
          "ip", "address",
          "ocf:heartbeat:IPaddr2", "ip",
          "ocf:heartbeat:IPaddr", "ip",
          "ocf:heartbeat:IPv6addr", "ipv6addr");

  void run() {
    definitions.resources().values().forEach(this::resource);
    ownedAddresses();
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

  /** Addresses that the cluster would move although a node or a fence device has them for good. */
  private void ownedAddresses() {
    Map<InetAddress, String> owners = new HashMap<>();
    BiConsumer<String, String> owned =
        (address, owner) ->
            LinkAddresses.read(address).ifPresent(a -> owners.putIfAbsent(a, owner));
    for (NodeDefinition node : definitions.nodes().values()) {
      node.links().forEach(link -> owned.accept(link, "node '" + node.name() + "'"));
    }
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      address(device).ifPresent(at -> owned.accept(at, "fence device '" + device.id() + "'"));
    }
    for (Primitive resource : definitions.primitives()) {
      Optional<String> written =
          Optional.ofNullable(ADDRESS_PARAMETERS.get(resource.agent().toString()))
              .flatMap(name -> AttributeSet.withoutRule(resource.parameters(), name));
      Optional<String> owner = written.flatMap(LinkAddresses::read).map(owners::get);
      if (owner.isPresent()) {
        findings.error(
            resource.position(),
            "'"
                + resource.id()
                + "' would move "
                + written.get()
                + ", which belongs to "
                + owner.get(),
            "an address that belongs to no machine",
            "write a free address of that network");
      }
    }
  }

  /** Where a device is reached, by any of the names that agents have for that. */
  static Optional<String> address(FenceDeviceDefinition device) {
    return Stream.of("address", "ip", "ipaddr")
        .flatMap(name -> Stream.ofNullable(device.parameters().get(name)))
        .findFirst();
  }
}
