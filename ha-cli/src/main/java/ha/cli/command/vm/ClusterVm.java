package ha.cli.command.vm;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XenDefinition;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ResourceStatus;
import ha.api.job.VolumeError;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.cli.status.StatusLookup;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.message.Fix;
import ha.model.system.TextFile;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A resource that runs a VM, with its current state. */
record ClusterVm(
    Primitive resource, Optional<ResourceStatus> status, List<ManagedVolume> allVolumes) {

  static List<ClusterVm> all(Session session) {
    ClusterStatus status = session.status();
    List<ManagedVolume> volumes = session.ask(Endpoints.MANAGED_VOLUMES).volumes();
    return session.definitions().primitives().stream()
        .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
        .sorted(Comparator.comparing(Primitive::id))
        .map(vm -> new ClusterVm(vm, StatusLookup.resource(status, vm.id()), volumes))
        .toList();
  }

  static ClusterVm named(Session session, ResourceId name) {
    return all(session).stream()
        .filter(vm -> vm.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new CommandFailure(
                ApiError.Kind.NOT_FOUND,
                VolumeError.NO_SUCH_VM,
                "there is no VM named '" + name + "'",
                Fix.hactl("vm", "list")));
  }

  ResourceId name() {
    return resource.id();
  }

  boolean isXen() {
    return resource.agent().toString().toLowerCase(Locale.ROOT).endsWith(HypervisorType.XEN_AGENT);
  }

  Optional<String> parameter(String key) {
    return AttributeSet.withoutRule(resource.parameters(), key);
  }

  /** The hypervisor's name for the VM. */
  String domainName() {
    return parameter("name").orElse(name().value());
  }

  /** Empty if the definition is in the cluster configuration. */
  Optional<String> file() {
    return AgentTrait.VIRTUAL_MACHINE.parameter(resource);
  }

  /** Empty if it is invalid, or if it is a file that cannot be read on this node. */
  Optional<VmDefinition> definition() {
    try {
      Optional<String> inline = parameter(VmParameters.DEFINITION);
      String text =
          inline.isPresent() ? inline.get() : TextFile.readAny(Path.of(file().orElse("")));
      return Optional.of(isXen() ? new XenDefinition(text) : new LibvirtDefinition(text));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  List<String> disks() {
    return definition().map(VmDefinition::writableDisks).orElse(List.of());
  }

  /** The managed volumes that are disks of this VM, in the order of its definition. */
  List<ManagedVolume> volumes() {
    return disks().stream()
        .flatMap(disk -> allVolumes.stream().filter(volume -> volume.isAt(disk)))
        .toList();
  }

  Optional<NodeName> node() {
    return status.flatMap(known -> StatusLookup.activeOn(known).stream().findFirst());
  }

  Optional<ResourceStatus.InFlight> migration() {
    return instances().stream()
        .flatMap(instance -> instance.running().filter(op -> op.target().isPresent()).stream())
        .findFirst();
  }

  boolean isChanging() {
    return instances().stream()
        .anyMatch(instance ->
            instance.running().filter(op -> !op.operation().equals("monitor")).isPresent());
  }

  ResourceStatus.State state() {
    return instances().stream()
        .map(ResourceStatus.Instance::state)
        .filter(state -> state != ResourceStatus.State.STOPPED)
        .findFirst()
        .orElse(ResourceStatus.State.STOPPED);
  }

  private List<ResourceStatus.Instance> instances() {
    return status.map(StatusLookup::instances).orElse(List.of());
  }
}
