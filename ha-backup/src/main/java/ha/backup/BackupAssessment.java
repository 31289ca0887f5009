package ha.backup;

import ha.api.BackupHealth;
import ha.api.BackupHealth.BackupState;
import ha.api.BackupHealth.LastRestoreTest;
import ha.api.BackupHealth.RestoreTestOutcome;
import ha.api.StatusProblem;
import ha.backup.BackupProblems.BackupMissed;
import ha.backup.BackupProblems.LastBackupFailed;
import ha.backup.BackupProblems.RestoreTestFailed;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.BackupFailure;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.CronTimes;
import ha.model.backup.RepositoryStatus;
import ha.model.backup.RepositoryStatus.FailedJob;
import ha.model.backup.StoredBackup;
import ha.model.job.JobPlan.JobKind;
import ha.model.ledger.BackupCoverage;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the recorded backups with their schedule. Has no results without a {@code backup}
 * section.
 */
public record BackupAssessment(BackupCoverage coverage, CronTimes times, Instant now) {
  /** How late a backup may be, for example because of a reboot or another job on its volume. */
  private static final Duration GRACE = Duration.ofHours(1);

  /** Each node stores one backup at a time, and a large one takes hours. */
  private static final Duration GRACE_WHILE_BUSY = Duration.ofHours(24);

  /** Covers the pause between two scheduled jobs. */
  private static final Duration BETWEEN_JOBS = Duration.ofMinutes(5);

  /** After a wrong clock, a backup is due since the epoch. */
  private static final Instant UNKNOWN_TIME = Instant.EPOCH.plus(Duration.ofDays(366));

  public List<BackupHealth> health() {
    return statuses().stream()
        .map(status ->
            new BackupHealth(
                status.subject(),
                state(status),
                status.last().map(StoredBackup::at),
                status.test().map(test -> new LastRestoreTest(test.at(), outcome(test)))))
        .toList();
  }

  /** They are warnings, because an error would make {@code hactl apply} report a failure. */
  public List<StatusProblem> problems() {
    List<StatusProblem> problems = new ArrayList<>();
    for (BackupStatus status : statuses()) {
      switch (state(status)) {
        case ON_SCHEDULE, UNSCHEDULED -> {}
        case MISSED -> problems.add(missed(status));
        case FAILED -> problems.add(failed(status, status.failure().orElseThrow()));
      }
      status
          .test()
          .filter(test -> !test.passed())
          .ifPresent(test -> problems.add(failedTest(status.subject(), test)));
      status.missing().ifPresent(lost -> problems.add(missing(status.subject(), lost)));
      status
          .untracked()
          .ifPresent(found ->
              problems.add(
                  warning(
                      status.subject(),
                      found.at(),
                      new BackupProblems.BackupMissedChanges(
                          status.subject().name(),
                          found.job(),
                          found.blocks(),
                          found.suspects()))));
    }
    coverage.repository().ifPresent(repository -> addProblems(repository, problems));
    return problems;
  }

  private void addProblems(RepositoryStatus repository, List<StatusProblem> problems) {
    coverage
        .damage()
        .ifPresent(damage ->
            problems.add(
                warning(
                    damage.foundBy(),
                    damage.removed()
                        ? new BackupProblems.BackupRepairRunning(
                            damage.pending().stream().map(BackupSubject::name).toList())
                        : new BackupProblems.BackupRepositoryDamaged(
                            damage.foundBy().job(), damage.foundBy().cause()))));
    repository
        .failure()
        .ifPresent(failed ->
            problems.add(
                warning(
                    failed, new BackupProblems.BackupPruneFailed(failed.job(), failed.cause()))));
    if (!repository.misdated().isEmpty()) {
      problems.add(
          StatusProblem.of(
              Severity.WARNING,
              new BackupProblems.BackupInFuture(
                  repository.misdated().stream().map(StoredBackup::shorten).toList())));
    }
  }

  private static StatusProblem warning(FailedJob since, ProblemKind kind) {
    return StatusProblem.of(Severity.WARNING, kind)
        .withTimes(Optional.of(since.at()), Optional.empty());
  }

  private List<BackupStatus> statuses() {
    return settings().stream()
        .flatMap(settings ->
            coverage.subjects().stream()
                .map(
                    subject -> coverage.statusOrNew(subject, settings.repository(), now).asOf(now)))
        .map(this::withDamage)
        .toList();
  }

  /**
   * Backups share their data, so even a new one may be unusable until a repair has stored it again.
   */
  private BackupStatus withDamage(BackupStatus status) {
    return coverage
        .damage()
        .filter(damage -> !damage.removed() || damage.pending().contains(status.subject()))
        .map(RepositoryStatus.RepositoryDamage::foundBy)
        // A repair that was started without known damage has no cause.
        .filter(check -> !check.cause().isEmpty() && status.last().isPresent())
        .map(check -> status.failedCheck(check.at(), check.job(), check.cause()))
        .orElse(status);
  }

  private Optional<BackupSettings> settings() {
    return coverage.definitions().backup();
  }

  private BackupState state(BackupStatus status) {
    if (status.hasFailed()) {
      return BackupState.FAILED;
    }
    return due(status)
        .map(due -> now.isAfter(due.plus(grace())) ? BackupState.MISSED : BackupState.ON_SCHEDULE)
        .orElse(BackupState.UNSCHEDULED);
  }

  private Optional<Instant> due(BackupStatus status) {
    return settings().flatMap(settings -> status.due(settings, times));
  }

  private Duration grace() {
    boolean busy =
        coverage.record().jobs().stream()
            .filter(job ->
                job.plan().kind() == JobKind.BACK_UP || job.plan().kind() == JobKind.PRUNE_BACKUPS)
            .anyMatch(
                job -> job.state().isActive() || job.changed().plus(BETWEEN_JOBS).isAfter(now));
    return busy ? GRACE_WHILE_BUSY : GRACE;
  }

  private static RestoreTestOutcome outcome(RestoreTestResult test) {
    if (!test.passed()) {
      return RestoreTestOutcome.FAILED;
    }
    return test.booted() ? RestoreTestOutcome.BOOTED : RestoreTestOutcome.VERIFIED;
  }

  private StatusProblem missed(BackupStatus status) {
    BackupSubject subject = status.subject();
    return warning(
        subject, due(status).orElseThrow(), new BackupMissed(subject.kind(), subject.name()));
  }

  private StatusProblem failed(BackupStatus status, BackupFailure failure) {
    BackupSubject subject = status.subject();
    Optional<Long> job = Optional.of(failure.job()).filter(id -> id != 0);
    // The schedule retries only a backup that was due, not one that was started on request.
    boolean retried = due(status).filter(due -> !due.isAfter(failure.at())).isPresent();
    return warning(
        subject,
        failure.at(),
        new LastBackupFailed(subject.kind(), subject.name(), job, failure.cause(), retried));
  }

  private static StatusProblem missing(BackupSubject subject, BackupStatus.MissingBackups lost) {
    return warning(
        subject,
        lost.at(),
        new BackupProblems.BackupsMissing(subject.kind(), subject.name(), lost.backups()));
  }

  private static StatusProblem failedTest(BackupSubject subject, RestoreTestResult test) {
    String backup = StoredBackup.shorten(test.backup());
    return warning(
        subject,
        test.at(),
        new RestoreTestFailed(subject.kind(), subject.name(), backup, test.job(), test.detail()));
  }

  private static StatusProblem warning(BackupSubject subject, Instant since, ProblemKind kind) {
    StatusProblem problem =
        subject.kind() == SubjectKind.CLUSTER
            ? StatusProblem.of(Severity.WARNING, new NodeName(subject.name()), kind)
            : StatusProblem.of(
                Severity.WARNING,
                Optional.of(new ResourceId(subject.name())),
                Optional.empty(),
                kind);
    return problem.withTimes(
        Optional.of(since).filter(time -> time.isAfter(UNKNOWN_TIME)), Optional.empty());
  }
}
