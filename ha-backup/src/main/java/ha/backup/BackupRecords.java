package ha.backup;

import ha.jobs.JobContext;
import ha.jobs.LeaderStep;
import ha.model.backup.BackupStatus;
import ha.model.backup.RepositoryAddress;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.stream.Stream;

/** The leader's part of backup and prune jobs. */
record BackupRecords(JobContext context, Job job) {
  /** The results of a backup job that has ended. */
  static List<LedgerEntry> ofBackup(LeaderStep end) {
    BackupRecords records = new BackupRecords(end.context(), end.job());
    return records.entries(
        end.job().plan().detail(BackupDetail.class).map(records::afterBackup).stream());
  }

  static List<LedgerEntry> ofPrune(LeaderStep end) {
    BackupRecords records = new BackupRecords(end.context(), end.job());
    PruneDetail prune = end.job().plan().detail(PruneDetail.class).orElseThrow();
    return records.entries(
        end.job().result().findings(BackupsDeleted.class).stream()
            .flatMap(deleted -> records.afterPrune(prune, deleted)));
  }

  private List<LedgerEntry> entries(Stream<BackupStatus> changed) {
    return changed
        .filter(status -> isConfigured(status.repository()))
        .<LedgerEntry>map(status -> LedgerEntry.BackupChanged.to(context.at(), status))
        .toList();
  }

  private boolean isConfigured(RepositoryAddress repository) {
    return context
        .definitions()
        .backup()
        .filter(s -> s.repository().equals(repository))
        .isPresent();
  }

  private BackupStatus afterBackup(BackupDetail backup) {
    BackupStatus status =
        coverage().statusOrNew(backup.subject(), backup.settings().repository(), job.started());
    return BackupDetail.stored(job)
        .map(status::completed)
        .orElseGet(
            () -> status.failed(context.at(), job.id(), job.cause(), job.canceledBy().isPresent()));
  }

  /** The cluster state must not show a backup that the repository no longer has (S17). */
  private Stream<BackupStatus> afterPrune(PruneDetail prune, BackupsDeleted deleted) {
    return prune.statuses().stream()
        .flatMap(planned -> coverage().status(planned.subject()).stream())
        .filter(status -> status.repository().equals(prune.settings().repository()))
        .flatMap(status ->
            Stream.of(
                    status.withLast(
                        deleted.newest().stream()
                            .filter(backup -> backup.subject().equals(status.subject()))
                            .findFirst()))
                .filter(next -> !next.equals(status)));
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(context.definitions(), context.record());
  }
}
