package ha.backup;

import ha.jobs.JobContext;
import ha.jobs.LeaderStep;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.UntrackedWrites;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.job.PruneDetail.BrokenBackupsDeleted;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The leader's part of backup and prune jobs. */
record BackupRecords(JobContext context, Job job) {
  /** The results of a backup job that has ended. One that gave way is still due. */
  static List<LedgerEntry> ofBackup(LeaderStep end) {
    BackupRecords records = new BackupRecords(end.context(), end.job());
    return records.entries(
        end
            .job()
            .plan()
            .detail(BackupDetail.class)
            .filter(_ ->
                !end.job().gaveWay()
                    || BackupDetail.stored(end.job()).isPresent()
                    || records.untracked().isPresent())
            .map(records::afterBackup)
            .stream());
  }

  /**
   * A prune job that gave way is still owed. One that failed is tried again after the next round.
   */
  static List<LedgerEntry> ofPrune(LeaderStep end) {
    BackupRecords records = new BackupRecords(end.context(), end.job());
    PruneDetail prune = end.job().plan().detail(PruneDetail.class).orElseThrow();
    List<LedgerEntry> entries = new ArrayList<>(records.entries(records.afterPrune(prune)));
    for (BrokenBackupsDeleted lost : end.job().result().findings(BrokenBackupsDeleted.class)) {
      entries.add(
          LedgerEntry.Noted.of(end.context().at(), lost, Optional.empty(), Optional.empty()));
    }
    return entries;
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
    // The VM may have been renamed during the job.
    BackupSubject subject = backup.subject().current(context.record().vms());
    BackupStatus status =
        coverage().statusOrNew(subject, backup.settings().repository(), job.started());
    Optional<UntrackedWrites> untracked = untracked();
    return BackupDetail.stored(job)
        .map(stored ->
            inventory().afterBackup(status.completed(stored), stored).withUntracked(untracked))
        .orElseGet(
            () -> afterFailure(status, backup).withUntracked(untracked.or(status::untracked)));
  }

  /** The full backup after a failed sample finds the sample's blocks again. */
  private Optional<UntrackedWrites> untracked() {
    return job.result().findings(BackupDetail.UntrackedFound.class).stream()
        .max(Comparator.comparingLong(BackupDetail.UntrackedFound::blocks))
        .map(
            found -> new UntrackedWrites(context.at(), job.id(), found.blocks(), found.suspects()));
  }

  private BackupStatus afterFailure(BackupStatus status, BackupDetail backup) {
    boolean canceled = job.canceledBy().isPresent();
    // A cancellation must not hide an earlier failure. Known damage is reported anyway, and its
    // repair must see the cancellation.
    if (canceled && status.hasFailed() && coverage().damage().isEmpty()) {
      var earlier = status.failure().orElseThrow();
      return status.failed(context.at(), earlier.job(), earlier.cause(), false, earlier.node());
    }
    return status.failed(context.at(), job.id(), job.cause(), canceled, Optional.of(backup.node()));
  }

  /** The cluster state must not show a backup that the repository no longer has (S17). */
  private Stream<BackupStatus> afterPrune(PruneDetail prune) {
    List<BackupsDeleted> deleted = job.result().findings(BackupsDeleted.class);
    if (deleted.isEmpty() && (job.gaveWay() || PruneReads.hasLeftParts(job))) {
      return Stream.empty();
    }
    List<BackupSubject> planned = prune.statuses().stream().map(BackupStatus::subject).toList();
    return coverage().statuses().stream()
        .filter(status -> status.repository().equals(prune.settings().repository()))
        .flatMap(status -> {
          Optional<StoredBackup> newest =
              deleted.isEmpty() || planned.stream().noneMatch(status.subject()::isSame)
                  ? status.last()
                  : deleted.getLast().newest().stream().filter(status::covers).findFirst();
          return Stream.of(inventory().afterPrune(afterCheck(prune, status), prune).pruned(newest))
              .filter(next -> !next.equals(status));
        });
  }

  /** The backups of a round rely on the check of its prune job, and fail with it (S19). */
  private BackupStatus afterCheck(PruneDetail prune, BackupStatus status) {
    if (prune.remove().isPresent()) {
      return status;
    }
    // The deletion follows a check that has passed.
    if (!job.result().findings(BackupsDeleted.class).isEmpty()) {
      return hasFailedInPrune(status) ? status.withoutFailure() : status;
    }
    JobAction check =
        prune.part().isPresent() ? JobAction.READ_REPOSITORY : JobAction.DELETE_BACKUPS;
    boolean failed =
        job.canceledBy().isEmpty()
            && job.failures().stream().anyMatch(failure -> failure.action() == check);
    return failed && awaitsCheck(status)
        ? status.failedCheck(context.at(), job.id(), job.cause())
        : status;
  }

  private boolean hasFailedInPrune(BackupStatus status) {
    return status
        .failure()
        .flatMap(failure -> context.record().job(failure.job()))
        .flatMap(other -> other.plan().detail(PruneDetail.class))
        .isPresent();
  }

  /** A backup whose job is no longer recorded counts as unchecked. */
  private boolean awaitsCheck(BackupStatus status) {
    return status.unprunedSince().isPresent()
        && context.record().jobs().stream()
            .filter(other -> BackupDetail.stored(other).equals(status.last()))
            .flatMap(other -> other.plan().detail(BackupDetail.class).stream())
            .allMatch(backup -> backup.unchecked().isPresent());
  }

  private BackupInventory inventory() {
    return new BackupInventory(context, job);
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(context.definitions(), context.record());
  }
}
