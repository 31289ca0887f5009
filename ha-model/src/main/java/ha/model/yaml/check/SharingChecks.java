package ha.model.yaml.check;

import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.yaml.read.LinkAddresses;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds concurrent use of a disk, VM or address that allows only one user. */
record SharingChecks(Definitions definitions, Findings findings) {

  /** File system types that are not cluster-aware. {@code auto} may resolve to one. */
  private static final Set<String> OF_ONE_NODE =
      Set.of("auto", "ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "jfs", "reiserfs");

  /** Interfaces whose addresses are not announced, as used by servers behind a load balancer. */
  private static final Pattern OF_NO_NETWORK = Pattern.compile("lo|dummy.*");

  /** Mount options that write nothing or mount no device. */
  private static final Set<String> HARMLESS = Set.of("ro", "bind", "rbind");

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

    if (primitive.agent().has(AgentTrait.VIRTUAL_MACHINE)) {
      findings.warning(
          FindingCode.CONFIG_UNSAFE_CLONE,
          primitive.position(),
          "virtual machine '"
              + primitive.id()
              + "' is cloned; if its instances share a disk, they will destroy the data on that"
              + " disk",
          "a resource that runs on one node",
          "remove the key 'clone', unless each node has a separate disk for the VM");
    }
    if (primitive.agent().has(AgentTrait.EXCLUSIVE_IP)) {
      address(primitive);
    }
    MountedFileSystem.of(primitive).ifPresent(this::mounted);
  }

  private void address(Primitive primitive) {
    Map<String, String> given = AttributeSet.withoutRule(primitive.parameters());
    boolean byRule = primitive.parameters().stream().anyMatch(set -> set.rule().isPresent());
    if (!byRule && !OF_NO_NETWORK.matcher(given.getOrDefault("interface", "")).matches()) {
      findings.warning(
          FindingCode.CONFIG_UNSAFE_CLONE,
          primitive.position(),
          "'"
              + primitive.id()
              + "' is cloned, so several nodes will answer for the address "
              + AgentTrait.VIRTUAL_IP.parameter(primitive).orElse(""),
          "a virtual IP that is on one node at a time",
          "remove the key 'clone', or set 'interface: lo' if a load balancer sends traffic to all"
              + " nodes");
    }
  }

  private void mounted(MountedFileSystem mount) {
    String type = mount.type();
    if (OF_ONE_NODE.contains(type) && mount.options().stream().noneMatch(HARMLESS::contains)) {
      // A local disk can safely be mounted on each node.
      findings.add(
          FindingCode.CONFIG_UNSAFE_CLONE,
          mount.device().startsWith("/dev/drbd") && !type.equals("auto"),
          mount.resource().position(),
          mount.device()
              + " is mounted on several nodes at the same time; if they share the device, this"
              + " destroys a file system of type "
              + type,
          "a cluster file system",
          "remove the key 'clone'; or, if the device has an OCFS2 or GFS2 file system, set 'type:"
              + " ocfs2' or 'type: gfs2'");
    }
  }

  /** Finds floating addresses that are also the static address of a node or fence device. */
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
      Optional<String> written = AgentTrait.VIRTUAL_IP.parameter(resource);
      Optional<String> owner = written.flatMap(LinkAddresses::read).map(owners::get);
      if (owner.isPresent()) {
        findings.error(
            FindingCode.CONFIG_ADDRESS_CONFLICT,
            resource.position(),
            "the virtual IP "
                + written.get()
                + " of '"
                + resource.id()
                + "' is already the address of "
                + owner.get(),
            "an address that no node or device uses",
            "use a free address in that network");
      }
    }
  }

  /** The device's address, under any of the parameter names that agents use for it. */
  static Optional<String> address(FenceDeviceDefinition device) {
    return Stream.of("address", "ip", "ipaddr")
        .flatMap(name -> Stream.ofNullable(device.parameters().get(name)))
        .findFirst();
  }
}
