package ha.api.job;

import ha.api.job.PlannedChange.PlannedChangeKind;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupSubject;
import ha.model.job.BackupDetail;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.MigrationDetail;
import ha.model.job.PruneDetail;
import ha.model.job.ReplicaMove;
import ha.model.job.RestoreDetail;
import ha.model.job.VmTarget;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives a job's preview from the steps that will run, so that the two cannot differ. */
public final class PlannedChanges {
  private static final Map<JobAction, BiConsumer<PlannedChanges, JobStep>> BY_ACTION =
      Map.ofEntries(
          Map.entry(JobAction.ZERO, PlannedChanges::addNewDisk),
          Map.entry(JobAction.CREATE_FILE, PlannedChanges::addNewDisk),
          Map.entry(
              JobAction.GROW_FILE, (all, step) -> all.addDisk(PlannedChangeKind.GROW_DISK, step)),
          Map.entry(JobAction.DELETE_FILES, PlannedChanges::addDeletion),
          Map.entry(JobAction.FILL_FROM_BACKUP, PlannedChanges::addNewDisk),
          Map.entry(JobAction.FILL_FROM_SNAPSHOT, PlannedChanges::addNewDisk),
          Map.entry(
              JobAction.EXTEND, (all, step) -> all.addDisk(PlannedChangeKind.GROW_DISK, step)),
          Map.entry(
              JobAction.APPEND_NEW_SPACE,
              (all, step) -> all.addDisk(PlannedChangeKind.GROW_DISK, step)),
          Map.entry(JobAction.WRITE_SNAPSHOT, PlannedChanges::addRollback),
          Map.entry(JobAction.WRITE_BACKUP, PlannedChanges::addRestore),
          Map.entry(JobAction.DELETE, PlannedChanges::addDeletion),
          Map.entry(
              JobAction.DROP_REPLICA,
              (all, step) -> all.add(PlannedChangeKind.DROP_REPLICA, all.plan.volume(step), "")),
          Map.entry(
              JobAction.RELEASE_REPLICA,
              (all, step) ->
                  all.add(
                      PlannedChangeKind.MOVE_REPLICA,
                      all.plan.volume(step),
                      ReplicaMove.of(all.plan, all.record.volumes()).text())),
          Map.entry(
              JobAction.RECORD_SNAPSHOT,
              (all, step) -> all.addSnapshot(PlannedChangeKind.CREATE_SNAPSHOT, step)),
          Map.entry(
              JobAction.FORGET_SNAPSHOT,
              (all, step) -> all.addSnapshot(PlannedChangeKind.DELETE_SNAPSHOT, step)),
          Map.entry(JobAction.STORE_MANIFEST, (all, _) -> all.addBackup()),
          Map.entry(JobAction.STORE_CLUSTER_FILES, (all, _) -> all.addBackup()),
          Map.entry(JobAction.DELETE_BACKUPS, (all, _) -> all.addPrune()),
          Map.entry(JobAction.RECORD_VM, (all, _) -> all.addNewRecord()),
          Map.entry(JobAction.STOP_VM, (all, _) -> all.addStop()),
          Map.entry(JobAction.REQUEST_MIGRATION, PlannedChanges::addMigration),
          Map.entry(JobAction.STOP_USER, (all, _) -> all.addStop()),
          Map.entry(
              JobAction.REMOVE_VM,
              (all, step) -> all.addVm(PlannedChangeKind.REMOVE_VM, step.vm(), "")),
          Map.entry(
              JobAction.RENAME_VM,
              (all, step) ->
                  all.addVm(
                      PlannedChangeKind.RENAME_VM,
                      step.vm(),
                      all.plan.vmName().orElseThrow().value())));

  private record DiskOfVolume(ManagedVolume volume, int number) {}

  private final JobPlan plan;
  private final ClusterRecord record;
  private final Predicate<ResourceId> isStopped;
  private final Set<PlannedChange> changes = new LinkedHashSet<>();

  private PlannedChanges(JobPlan plan, ClusterRecord record, Predicate<ResourceId> isStopped) {
    this.plan = plan;
    this.record = record;
    this.isStopped = isStopped;
  }

  /** In the order of the steps. {@code record} is the state before the job. */
  public static List<PlannedChange> of(
      JobPlan plan, ClusterRecord record, Predicate<ResourceId> isStopped) {
    PlannedChanges all = new PlannedChanges(plan, record, isStopped);
    plan.steps()
        .forEach(step -> BY_ACTION.getOrDefault(step.action(), (_, _) -> {}).accept(all, step));
    return List.copyOf(all.changes);
  }

  private void addNewDisk(JobStep step) {
    addDisk(PlannedChangeKind.CREATE_DISK, step);
  }

  private void addRollback(JobStep step) {
    ManagedVolume volume = plan.volume(step);
    volume
        .snapshot(snapshotName())
        .orElseThrow()
        .disks()
        .forEach(disk -> addDisk(PlannedChangeKind.OVERWRITE_DISK, volume, disk.number()));
  }

  private void addRestore(JobStep step) {
    for (BackupFile file : plan.detail(RestoreDetail.class).orElseThrow().files()) {
      addDisk(PlannedChangeKind.OVERWRITE_DISK, plan.volume(step), file.disk().orElseThrow());
    }
  }

  private void addDeletion(JobStep step) {
    addDisk(PlannedChangeKind.DELETE_DISK, step);
    ManagedVolume volume = plan.volume(step);
    volume
        .extraDisks()
        .forEach(disk -> addDisk(PlannedChangeKind.DELETE_DISK, volume, disk.number()));
    volume
        .snapshots()
        .forEach(snapshot -> add(PlannedChangeKind.DELETE_SNAPSHOT, volume, snapshot.name()));
  }

  private void addSnapshot(PlannedChangeKind kind, JobStep step) {
    add(kind, plan.volume(step), snapshotName());
  }

  private String snapshotName() {
    return plan.snapshot().flatMap(SnapshotSpec::name).orElseThrow();
  }

  private void addBackup() {
    BackupSubject subject = plan.detail(BackupDetail.class).orElseThrow().subject();
    changes.add(
        PlannedChangeKind.CREATE_BACKUP.of(
            subject.name(), plan.volumes().isEmpty() ? "" : subject.source(), ""));
  }

  private void addPrune() {
    List<String> removed = plan.detail(PruneDetail.class).orElseThrow().removed();
    removed.forEach(id -> changes.add(PlannedChangeKind.DELETE_BACKUP.of("", "", id)));
    if (removed.isEmpty()) {
      changes.add(PlannedChangeKind.EXPIRE_BACKUPS.of("", "", ""));
    }
  }

  private void addNewRecord() {
    VmRecord next = plan.target().flatMap(VmTarget::record).orElseThrow();
    ManagedVolume volume = plan.volumes().getFirst();
    if (plan.vm().isPresent()) {
      add(PlannedChangeKind.CREATE_VM, volume, "");
    }
    for (VmDevice disk : record.vmWithId(next.volumeId()).map(VmRecord::stored).orElse(List.of())) {
      if (next.stored(disk.name())
          .filter(after -> after.detached() != disk.detached())
          .isPresent()) {
        add(
            disk.detached() ? PlannedChangeKind.ATTACH_DISK : PlannedChangeKind.DETACH_DISK,
            volume,
            disk.name());
      }
    }
  }

  private void addMigration(JobStep step) {
    MigrationDetail detail = plan.detail(MigrationDetail.class).orElseThrow();
    addVm(PlannedChangeKind.MIGRATE_VM, step.vm(), detail.target(step.vm()).value());
  }

  private void addStop() {
    plan.vmName()
        .filter(isStopped.negate())
        .ifPresent(vm -> addVm(PlannedChangeKind.STOP_VM, vm, ""));
  }

  private void addVm(PlannedChangeKind kind, ResourceId vm, String item) {
    changes.add(kind.of(vm.value(), record.vm(vm).map(VmRecord::volumeId).orElse(""), item));
  }

  /** A further disk is a temporary volume while it is created or deleted. */
  private void addDisk(PlannedChangeKind kind, JobStep step) {
    ManagedVolume subject = plan.volume(step);
    DiskOfVolume disk =
        Stream.concat(plan.volumes().stream(), record.volumes().stream())
            .filter(volume -> !volume.isOldReplica())
            .flatMap(volume ->
                volume.extraDisks().stream()
                    .filter(extra -> extra.id().equals(subject.id()))
                    .map(extra -> new DiskOfVolume(volume, extra.number())))
            .findFirst()
            .orElse(new DiskOfVolume(subject, step.disk().orElse(0)));
    addDisk(kind, disk.volume(), disk.number());
  }

  private void addDisk(PlannedChangeKind kind, ManagedVolume volume, int number) {
    add(
        kind,
        volume,
        vmOn(volume).stream()
            .flatMap(vm -> vm.stored().stream())
            .filter(disk -> disk.volumeNumber().equals(Optional.of(number)))
            .map(VmDevice::name)
            .findFirst()
            .orElse(Integer.toString(number)));
  }

  /** A new volume gets another ID than in the dry run. */
  private void add(PlannedChangeKind kind, ManagedVolume volume, String item) {
    changes.add(
        kind.of(
            vmOn(volume).map(VmRecord::name).orElse(volume.name()).value(),
            record.volume(volume.name()).map(ManagedVolume::id).orElse(""),
            item));
  }

  /** An old replica has the ID of its volume, but no VM uses it. */
  private Optional<VmRecord> vmOn(ManagedVolume volume) {
    return plan.target()
        .flatMap(VmTarget::record)
        .filter(vm -> vm.volumeId().equals(volume.id()))
        .or(() -> record.vmWithId(volume.id()))
        .filter(_ -> !volume.isOldReplica());
  }
}
