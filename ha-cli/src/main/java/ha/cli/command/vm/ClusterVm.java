package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.api.BackupHealth;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.api.VmVerdict;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.cli.status.StatusLookup;
import ha.host.domain.PendingChange;
import ha.host.domain.RunningVm;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A resource that runs a VM, with its current state. Only a typed VM has a spec and a record. */
record ClusterVm(
    ConfiguredVm config,
    Optional<ResourceStatus> status,
    VolumeOwnership ownership,
    Optional<VmSpec> spec,
    Optional<VmRecord> record,
    Optional<BackupHealth> backup,
    Optional<VmVerdict> verdict) {

  static List<ClusterVm> all(Session session) {
    return all(session, session.status());
  }

  static List<ClusterVm> all(Session session, ClusterStatus status) {
    ManagedVolumeList state = session.ask(Endpoints.MANAGED_VOLUMES);
    Definitions definitions =
        new TypedVms(state.vms(), state.volumes()).resolve(session.definitions());
    VolumeOwnership ownership = ConfiguredVm.ownership(definitions, state.volumes());
    List<ClusterVm> all = new ArrayList<>();
    for (ConfiguredVm vm : ConfiguredVm.all(definitions)) {
      Optional<VmSpec> spec = Optional.ofNullable(definitions.vms().get(vm.name()));
      Optional<VmRecord> record =
          spec.flatMap(
              _ -> state.vms().stream().filter(one -> one.name().equals(vm.name())).findFirst());
      Optional<BackupHealth> backup =
          record
              .map(BackupSubject::of)
              .flatMap(subject ->
                  status.backups().stream()
                      .filter(one -> one.subject().equals(subject))
                      .findFirst());
      Optional<VmVerdict> verdict = status.protection().flatMap(known -> known.of(vm.name()));
      all.add(
          new ClusterVm(vm, status.resource(vm.name()), ownership, spec, record, backup, verdict));
    }
    return all;
  }

  Optional<Long> diskBytes(String disk) {
    return record
        .flatMap(vm -> vm.disk(disk))
        .flatMap(device ->
            volumes().stream()
                .flatMap(volume -> volume.disks().stream())
                .filter(one -> one.device().equals(device.source()))
                .findFirst())
        .map(ManagedVolume::bytes);
  }

  VmSpec requireSpec() {
    return spec.orElseThrow(() -> new CommandFailure(VmErrors.notTyped(name())));
  }

  List<PendingChange> pending(Session session) {
    return record
        .flatMap(vm ->
            node()
                .map(node -> session.ask(Endpoints.ATTRIBUTES).nodes().get(node))
                .map(values -> values.get(RunningVm.attribute(name())))
                .flatMap(RunningVm::parse)
                .map(guest -> guest.pending(vm)))
        .orElse(List.of());
  }

  static ClusterVm named(Session session, ResourceId name) {
    return named(session, session.status(), name);
  }

  static ClusterVm named(Session session, ClusterStatus status, ResourceId name) {
    return all(session, status).stream()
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
