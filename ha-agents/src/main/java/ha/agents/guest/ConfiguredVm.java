package ha.agents.guest;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XenDefinition;
import ha.host.domain.TypedVms;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.XenDriver;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Shell;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.VolumeOwnership;
import ha.model.system.TextFile;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A resource that runs a VM, as the cluster configuration describes it. */
public record ConfiguredVm(Primitive resource) {
  /** Sorted by name. */
  public static List<ConfiguredVm> all(Definitions definitions) {
    return definitions
        .vmResources()
        .sorted(Comparator.comparing(Primitive::id))
        .map(ConfiguredVm::new)
        .toList();
  }

  public static Optional<ConfiguredVm> named(Definitions definitions, ResourceId name) {
    return all(definitions).stream().filter(vm -> vm.name().equals(name)).findFirst();
  }

  public ResourceId name() {
    return resource.id();
  }

  public boolean isXen() {
    return resource.agent().toString().toLowerCase(Locale.ROOT).endsWith(HypervisorType.XEN_AGENT);
  }

  Optional<String> parameter(String key) {
    return AttributeSet.withoutRule(resource.parameters(), key);
  }

  /** The hypervisor's name for the VM. */
  public String domainName() {
    return parameter("name").orElse(name().value());
  }

  public String libvirtUri() {
    return parameter("connection").orElse("qemu:///system");
  }

  /** Empty if the definition is in the cluster configuration. */
  public Optional<String> file() {
    return AgentTrait.VIRTUAL_MACHINE.parameter(resource);
  }

  /** Empty if it is invalid, or if it is a file that cannot be read on this node. */
  public Optional<VmDefinition> definition() {
    try {
      Optional<String> inline = parameter(VmParameters.DEFINITION);
      String text =
          inline.isPresent() ? inline.get() : TextFile.readAny(Path.of(file().orElse("")));
      return Optional.of(isXen() ? new XenDefinition(text) : new LibvirtDefinition(text));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The address to which the VM would migrate now. */
  public Optional<String> migrationHost(NodeName target, ClusterRecord record) {
    var parameters = TypedVms.of(record).resolve(AttributeSet.withoutRule(resource.parameters()));
    return VmParameters.currentHost(
        Optional.ofNullable(parameters.get(VmParameters.HOSTS)), target, record);
  }

  public List<String> disks() {
    return definition().map(VmDefinition::writableDisks).orElse(List.of());
  }

  /** Includes the VMs whose definitions are files on this node. */
  public static VolumeOwnership ownership(Definitions definitions, List<ManagedVolume> volumes) {
    return new VolumeOwnership(
        definitions, volumes, vm -> new ConfiguredVm(vm).definition().map(VmDefinition::text));
  }

  /** The VM's own managed volumes that it can write to, in the order of its definition. */
  public List<ManagedVolume> volumes(VolumeOwnership ownership) {
    List<String> disks = disks();
    return ownership.volumesOf(name()).stream()
        .filter(volume -> disks.stream().anyMatch(volume::isAt))
        .toList();
  }

  /**
   * The command that connects a terminal on {@code here} to the VM's serial console on {@code
   * node}. Its exit ends the SSH connection, so the terminal never reaches a shell.
   */
  public List<String> consoleCommand(NodeName here, NodeName node, List<String> sshOptions) {
    List<String> local =
        (isXen() ? XenDriver.XL : new LibvirtDriver(libvirtUri())).console(domainName());
    return node.equals(here) ? local : overSsh(node, "-t", sshOptions, local);
  }

  /**
   * The command that connects a terminal on {@code here} to the VM's VNC server on {@code node}.
   */
  public List<String> screenCommand(NodeName here, NodeName node, List<String> sshOptions) {
    List<String> local =
        isXen() ? ScreenRelay.xen(domainName()) : ScreenRelay.libvirt(libvirtUri(), domainName());
    return ScreenRelay.onTerminal(
        node.equals(here) ? local : overSsh(node, "-T", sshOptions, local));
  }

  private List<String> overSsh(
      NodeName node, String terminalOption, List<String> sshOptions, List<String> local) {
    String host = VmParameters.host(parameter(VmParameters.HOSTS), node).orElse(node.value());
    List<String> remote = new ArrayList<>(List.of("ssh", terminalOption));
    remote.addAll(sshOptions);
    remote.add("root@" + host);
    remote.add(local.stream().map(Shell::word).collect(Collectors.joining(" ")));
    return remote;
  }
}
