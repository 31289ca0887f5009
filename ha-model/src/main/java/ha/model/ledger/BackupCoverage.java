package ha.model.ledger;

import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryStatus;
import ha.model.backup.RepositoryStatus.RepositoryDamage;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.job.JobPlan;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The subjects that the cluster can back up, and their recorded results. */
public record BackupCoverage(Definitions definitions, ClusterRecord record) {
  /**
   * The subjects whose backups the cluster tracks. A raw volume * counts only after the owner has
   * asked for its backup.
   */
  public List<BackupSubject> subjects() {
    boolean allVolumes = definitions.backup().flatMap(BackupSettings::allVolumes).isPresent();
    return subjects(definitions, record.vms(), record.volumes()).stream()
        .filter(subject ->
            subject.kind() != BackupSubject.SubjectKind.RAW_VOLUME
                || allVolumes
                || status(subject).isPresent())
        .toList();
  }

  /** The typed VMs, the other volumes, and the servers. Omits the kept volumes of removed VMs. */
  public static List<BackupSubject> subjects(
      Definitions definitions, List<VmRecord> vmRecords, List<ManagedVolume> managed) {
    Stream<BackupSubject> vms =
        vmRecords.stream()
            .filter(vm -> vm.complete() && definitions.vms().containsKey(vm.name()))
            .map(BackupSubject::of);
    Stream<BackupSubject> volumes =
        managed.stream()
            .filter(volume -> volume.complete() && !volume.isOldReplica())
            .filter(volume -> vmRecords.stream().noneMatch(vm -> vm.volumeId().equals(volume.id())))
            .map(BackupSubject::of);
    Stream<BackupSubject> nodes =
        definitions.nodes().entrySet().stream()
            .filter(node -> node.getValue().hasLinks())
            .filter(node -> node.getValue().kind() != NodeDefinition.Kind.WITNESS)
            .map(node -> BackupSubject.of(definitions.cluster().name(), node.getKey()));
    return Stream.of(vms, volumes, nodes).flatMap(some -> some).toList();
  }

  /** False if the configuration excludes the subject from the schedule. */
  public boolean isIncluded(BackupSubject subject) {
    return definitions.backup().filter(settings -> settings.includes(subject)).isPresent();
  }

  /** The results in the configured repository. The leader adds a new subject within a minute. */
  public Optional<BackupStatus> status(BackupSubject subject) {
    return definitions.backup().flatMap(settings -> status(subject, settings.repository()));
  }

  private Optional<BackupStatus> status(BackupSubject subject, RepositoryAddress repository) {
    return record.backups().stream()
        .filter(status -> status.subject().equals(subject))
        .filter(status -> status.repository().equals(repository))
        .findFirst();
  }

  /** The recorded results in this repository, or the initial ones. */
  public BackupStatus statusOrNew(BackupSubject subject, RepositoryAddress repository, Instant at) {
    return status(subject, repository)
        .orElseGet(() -> BackupStatus.initial(subject, repository, at));
  }

  /** The results of all {@link #subjects} in the configured repository. */
  public List<BackupStatus> statuses() {
    return subjects().stream().flatMap(subject -> status(subject).stream()).toList();
  }

  /** The results of the checks of the configured repository. */
  public Optional<RepositoryStatus> repository() {
    return definitions
        .backup()
        .map(BackupSettings::repository)
        .map(address ->
            record
                .repository()
                .filter(known -> known.address().equals(address))
                .orElseGet(() -> RepositoryStatus.initial(address)));
  }

  /** The known damage. Its repair does not wait for a subject that no longer exists. */
  public Optional<RepositoryDamage> damage() {
    return repository()
        .flatMap(RepositoryStatus::damage)
        .map(damage ->
            new RepositoryDamage(
                damage.foundBy(),
                damage.removed(),
                subjects().stream()
                    .filter(subject -> damage.pending().stream().anyMatch(subject::isSame))
                    .toList()));
  }

  /** Omits a failure from before the latest repair, because the damage may have caused it. */
  public Optional<BackupStatus.BackupFailure> failureSinceRepair(BackupStatus status) {
    return status
        .failure()
        .filter(failure ->
            record.jobs().stream()
                .noneMatch(job ->
                    job.plan().kind() == JobPlan.JobKind.REPAIR_BACKUPS
                        && job.changed().isAfter(failure.at())));
  }

  public Optional<VmRecord> vm(BackupSubject subject) {
    return record.vms().stream()
        .filter(vm -> BackupSubject.of(vm).hasSameDisks(subject))
        .findFirst();
  }

  public Optional<ManagedVolume> volume(BackupSubject subject) {
    return subject.kind() == BackupSubject.SubjectKind.CLUSTER
        ? Optional.empty()
        : record.volumes().stream()
            .filter(volume -> volume.id().equals(subject.source()) && !volume.isOldReplica())
            .findFirst();
  }

  /** The entries that add the new subjects, and remove those that no longer exist. */
  public List<LedgerEntry> updates(Instant at) {
    Optional<RepositoryAddress> repository = definitions.backup().map(BackupSettings::repository);
    if (repository.isEmpty()) {
      return List.of();
    }
    List<BackupSubject> subjects = subjects();
    Stream<LedgerEntry> added =
        subjects.stream()
            .filter(subject -> status(subject).isEmpty())
            .map(subject ->
                LedgerEntry.BackupChanged.to(at, statusOrNew(subject, repository.get(), at)));
    Stream<LedgerEntry> removed =
        record.backups().stream()
            .map(BackupStatus::subject)
            .filter(subject -> !subjects.contains(subject))
            // A removed VM can return with its volume.
            .filter(
                subject -> record.vms().stream().map(BackupSubject::of).noneMatch(subject::equals))
            .map(subject -> new LedgerEntry.BackupChanged(at, subject, Optional.empty()));
    return Stream.concat(added, removed).toList();
  }
}
