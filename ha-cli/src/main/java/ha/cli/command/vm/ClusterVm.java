package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.cli.status.StatusLookup;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;

/** A resource that runs a VM, with its current state. */
record ClusterVm(
    ConfiguredVm config, Optional<ResourceStatus> status, List<ManagedVolume> allVolumes) {

  static List<ClusterVm> all(Session session) {
    ClusterStatus status = session.status();
    List<ManagedVolume> volumes = session.ask(Endpoints.MANAGED_VOLUMES).volumes();
    return ConfiguredVm.all(session.definitions()).stream()
        .map(vm -> new ClusterVm(vm, status.resource(vm.name()), volumes))
        .toList();
  }

  static ClusterVm named(Session session, ResourceId name) {
    return all(session).stream()
        .filter(vm -> vm.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new CommandFailure(VmErrors.notFound(name)));
  }

  ResourceId name() {
    return config.name();
  }

  List<ManagedVolume> volumes() {
    return config.volumes(allVolumes);
  }

  Optional<NodeName> node() {
    return status.flatMap(ResourceStatus::activeNode);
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
