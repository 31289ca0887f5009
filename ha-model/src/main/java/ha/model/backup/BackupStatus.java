package ha.model.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The results of the backups and restore tests of one subject in one repository. It is part of the
 * cluster state. The repository has the full list of backups.
 *
 * @param since when the cluster began to back up the subject to this repository
 * @param last the newest complete backup
 * @param failure present if the latest attempt failed or was canceled
 * @param test the latest restore test
 * @param passedTest the latest restore test that passed; retention keeps its backup
 * @param unprunedSince the time of the first backup since the last prune job
 * @param untracked present if the latest backup has found changes that QEMU had not marked
 * @param kept the backups that the repository must have, oldest first
 * @param missing present from the discovery of a loss until a restore test has passed
 */
public record BackupStatus(
    BackupSubject subject,
    RepositoryAddress repository,
    Instant since,
    Optional<StoredBackup> last,
    Optional<BackupFailure> failure,
    Optional<RestoreTestResult> test,
    Optional<RestoreTestResult> passedTest,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Instant> unprunedSince,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<UntrackedWrites> untracked,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<KeptBackup> kept,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<MissingBackups> missing) {
  private static final Duration FIRST_RETRY = Duration.ofMinutes(10);

  /** Limits the size of the cluster state. */
  private static final int MAX_KEPT = 200;

  public BackupStatus {
    kept = KeptBackup.atMost(MAX_KEPT, kept);
  }

  /** {@code backups} were not in the repository at the time {@code at}. */
  public record MissingBackups(Instant at, int backups) {}

  /**
   * A backup job that did not finish.
   *
   * @param job 0 if the job could not be started
   * @param attempts the number of such jobs since the last complete backup
   * @param node the node that was to store the backup
   */
  public record BackupFailure(
      Instant at,
      long job,
      String cause,
      boolean canceled,
      int attempts,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<NodeName> node) {}

  /**
   * The result of a restore test.
   *
   * @param backup the {@link StoredBackup#id} of the tested backup
   * @param booted true if the guest was booted and its agent responded
   * @param detail the cause of a failure, or the reason why the guest was not booted
   */
  public record RestoreTestResult(
      Instant at,
      long job,
      NodeName node,
      String backup,
      boolean passed,
      boolean booted,
      String detail) {}

  /**
   * Blocks that differ from a base, although the guest has not written them.
   *
   * @param blocks of 64 KiB each
   * @param suspects the number of differential backups that may lack these changes
   */
  public record UntrackedWrites(Instant at, long job, long blocks, int suspects) {}

  public static BackupStatus initial(
      BackupSubject subject, RepositoryAddress repository, Instant at) {
    return new BackupStatus(
        subject,
        repository,
        at,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty());
  }

  public BackupStatus completed(StoredBackup backup) {
    var copy = new StatusCopy(this);
    copy.last = Optional.of(backup);
    copy.failure = Optional.empty();
    copy.unprunedSince = unprunedSince.or(() -> Optional.of(backup.at()));
    return copy.build();
  }

  public BackupStatus withUntracked(Optional<UntrackedWrites> found) {
    var copy = new StatusCopy(this);
    copy.untracked = found;
    return copy.build();
  }

  public BackupStatus withKept(List<KeptBackup> backups) {
    var copy = new StatusCopy(this);
    copy.kept = backups;
    return copy.build();
  }

  /** Adds to an earlier loss. */
  public BackupStatus withMissing(Instant at, int backups) {
    MissingBackups all =
        new MissingBackups(at, backups + missing.map(MissingBackups::backups).orElse(0));
    var copy = new StatusCopy(this);
    copy.missing = Optional.of(all);
    return copy.build();
  }

  public BackupStatus renamed(BackupSubject next) {
    var copy = new StatusCopy(this);
    copy.subject = next;
    return copy.build();
  }

  /**
   * Includes the backups from before a rename. Version 1.1.0 began a new status for each VM on a
   * volume, and the backups that it has kept for that reason stay.
   */
  public boolean covers(StoredBackup backup) {
    return backup.subject().equals(subject)
        || (subject.hasSameDisks(backup.subject()) && !backup.at().isBefore(since));
  }

  /** After a prune job. {@code newest} is the newest backup that it has left. */
  public BackupStatus pruned(Optional<StoredBackup> newest) {
    var copy = new StatusCopy(this);
    copy.last = newest;
    copy.unprunedSince = Optional.empty();
    return copy.build();
  }

  public BackupStatus failed(
      Instant at, long job, String cause, boolean canceled, Optional<NodeName> node) {
    int attempts = failure.map(BackupFailure::attempts).orElse(0) + 1;
    Optional<BackupFailure> next =
        Optional.of(new BackupFailure(at, job, cause, canceled, attempts, node));
    var copy = new StatusCopy(this);
    copy.failure = next;
    return copy.build();
  }

  /** False if the latest attempt was only canceled. */
  public boolean hasFailed() {
    return failure.filter(failed -> !failed.canceled()).isPresent();
  }

  /** After a failed check of the repository. An earlier failure remains. */
  public BackupStatus failedCheck(Instant at, long job, String cause) {
    return hasFailed() ? this : failed(at, job, cause, false, Optional.empty());
  }

  public BackupStatus withoutFailure() {
    var copy = new StatusCopy(this);
    copy.failure = Optional.empty();
    return copy.build();
  }

  public BackupStatus tested(RestoreTestResult result) {
    Optional<RestoreTestResult> latest = Optional.of(result);
    var copy = new StatusCopy(this);
    copy.test = latest;
    copy.passedTest = result.passed() ? latest : passedTest;
    copy.missing = missing.filter(_ -> !result.passed());
    return copy.build();
  }

  /**
   * Without the times in the future, which would postpone all further backups. Do not store the
   * result, because the current clock may be the wrong one.
   */
  public BackupStatus asOf(Instant now) {
    var copy = new StatusCopy(this);
    copy.since = WallClock.isInFuture(since, now) ? Instant.EPOCH : since;
    copy.last = last.filter(backup -> !WallClock.isInFuture(backup.at(), now));
    copy.failure = failure.filter(failed -> !WallClock.isInFuture(failed.at(), now));
    copy.unprunedSince =
        unprunedSince.map(time -> WallClock.isInFuture(time, now) ? Instant.EPOCH : time);
    return copy.build();
  }

  /** The node that a retry avoids, because it may lack restic or the mount. */
  public Optional<NodeName> failedNode() {
    return failure.filter(failed -> !failed.canceled()).flatMap(BackupFailure::node);
  }

  /**
   * The first scheduled time after the last complete backup. If it is long past, a backup was
   * missed. Empty without a schedule.
   */
  public Optional<Instant> due(BackupSettings settings, CronTimes times) {
    return scheduledAfter(last.map(StoredBackup::at).orElse(since), settings, times);
  }

  /**
   * When the cluster starts the next scheduled backup. A failed one is retried, at the latest at
   * the next scheduled time. A canceled backup is not retried.
   */
  public Optional<Instant> nextAttempt(BackupSettings settings, CronTimes times) {
    Optional<Instant> due = due(settings, times);
    if (failure.isEmpty() || due.isEmpty() || due.get().isAfter(failure.get().at())) {
      return due;
    }
    Optional<Instant> regular = scheduledAfter(failure.get().at(), settings, times);
    return failure.get().canceled() || regular.filter(nextRetry()::isAfter).isPresent()
        ? regular
        : Optional.of(nextRetry());
  }

  /** The earliest time for another attempt. The delay doubles after each failure. */
  public Instant nextRetry() {
    return failure
        .map(failed ->
            failed
                .at()
                .plus(FIRST_RETRY.multipliedBy(1L << Math.clamp(failed.attempts() - 1, 0, 7))))
        .orElse(since);
  }

  private Optional<Instant> scheduledAfter(
      Instant after, BackupSettings settings, CronTimes times) {
    return settings.scheduleOf(subject).flatMap(cron -> times.next(cron, settings.zone(), after));
  }

  /** Lets a method name only the components that it changes. */
  private static final class StatusCopy {
    BackupSubject subject;
    final RepositoryAddress repository;
    Instant since;
    Optional<StoredBackup> last;
    Optional<BackupFailure> failure;
    Optional<RestoreTestResult> test;
    Optional<RestoreTestResult> passedTest;
    Optional<Instant> unprunedSince;
    Optional<UntrackedWrites> untracked;
    List<KeptBackup> kept;
    Optional<MissingBackups> missing;

    StatusCopy(BackupStatus original) {
      subject = original.subject;
      repository = original.repository;
      since = original.since;
      last = original.last;
      failure = original.failure;
      test = original.test;
      passedTest = original.passedTest;
      unprunedSince = original.unprunedSince;
      untracked = original.untracked;
      kept = original.kept;
      missing = original.missing;
    }

    BackupStatus build() {
      return new BackupStatus(
          subject,
          repository,
          since,
          last,
          failure,
          test,
          passedTest,
          unprunedSince,
          untracked,
          kept,
          missing);
    }
  }
}
