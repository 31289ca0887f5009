package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.cli.status.StatusLookup;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;

/** A resource that runs a VM, with its current state. */
record ClusterVm(ConfiguredVm config, Optional<ResourceStatus> status, VolumeOwnership ownership) {

  static List<ClusterVm> all(Session session) {
    ClusterStatus status = session.status();
    List<ManagedVolume> volumes = session.ask(Endpoints.MANAGED_VOLUMES).volumes();
    Definitions definitions = session.definitions();
    VolumeOwnership ownership = ConfiguredVm.ownership(definitions, volumes);
    return ConfiguredVm.all(definitions).stream()
        .map(vm -> new ClusterVm(vm, status.resource(vm.name()), ownership))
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
    return config.volumes(ownership);
  }

  /** Fails if a disk is the device of a managed volume that is not proven to be this VM's. */
  void requireOwnDisks(Fix fix) {
    for (String disk : config.disks()) {
      Optional<ManagedVolume> foreign =
          ownership.volumeAt(disk).filter(volume -> !volumes().contains(volume));
      if (foreign.isPresent()) {
        throw new CommandFailure(
            ApiError.Kind.REFUSED,
            RequestError.WRONG_VOLUME,
            disk
                + " belongs to the volume "
                + foreign.get().name()
                + ", but "
                + name()
                + " was created on another volume or does not depend on this one",
            fix);
      }
    }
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
