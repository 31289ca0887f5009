package ha.backup;

import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RunBackup;
import ha.model.NodeName;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.CronTimes;
import ha.model.backup.RepositoryStatus.RepositoryDamage;
import ha.model.definition.Definitions;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.RestoreDetail;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides which backups the leader requests. A time that was missed is made up for once. A round of
 * backups is followed by a prune job, which also checks the repository.
 */
public record BackupSchedule(Definitions definitions, ClusterRecord record, CronTimes times) {
  /** If the backups leave no gap for a prune within this time, the next round waits for it. */
  private static final Duration MAX_ROUND = Duration.ofHours(20);

  /**
   * The requests that are due, the most urgent first. The caller stops at the first one that starts
   * a job, so that each job is planned from the current state of the replicas.
   */
  public List<VolumeRequest> due(Instant now) {
    BackupSettings settings = definitions.backup().orElse(null);
    if (settings == null) {
      return List.of();
    }
    List<VolumeRequest> requests = new ArrayList<>();
    if (!coverage().updates(now).isEmpty()) {
      requests.add(new VolumeRequest.TrackBackups());
    }
    List<Job> backups = active(plan -> plan.kind() == JobKind.BACK_UP);
    List<Job> exclusive =
        active(
            plan -> plan.kind() == JobKind.PRUNE_BACKUPS || plan.kind() == JobKind.REPAIR_BACKUPS);
    boolean pruneMustWait = pruneMustWait(backups);
    if ((!exclusive.isEmpty() && !pruneMustWait)
        || (!pruneMustWait && backups.stream().anyMatch(BackupSchedule::isQueued))) {
      return List.copyOf(requests);
    }
    List<BackupStatus> statuses =
        coverage().statuses().stream().map(status -> status.asOf(now)).toList();
    Optional<RepositoryDamage> damage = coverage().damage();
    Optional<Instant> unpruned =
        statuses.stream()
            .flatMap(status -> status.unprunedSince().stream())
            .min(Comparator.naturalOrder())
            .filter(
                _ -> !pruneMustWait && damage.map(RepositoryDamage::isReadyForPrune).orElse(true));
    // A job that has read only some of the overdue parts begins another round.
    boolean endsRound =
        unpruned.filter(since -> since.plus(MAX_ROUND).isBefore(now)).isPresent()
            && record.jobs().stream()
                .filter(PruneReads::hasLeftParts)
                .allMatch(
                    job -> Duration.between(job.changed(), now).abs().compareTo(MAX_ROUND) > 0);
    List<BackupDetail> running =
        backups.stream().flatMap(job -> job.plan().detail(BackupDetail.class).stream()).toList();
    List<BackupSubject> pending = damage.map(RepositoryDamage::pending).orElse(List.of());
    Function<BackupStatus, Instant> next =
        status ->
            pending.contains(status.subject())
                ? nextAfterRepair(status)
                : status.nextAttempt(settings, times).orElse(Instant.MAX);
    statuses.stream()
        .filter(status -> !endsRound || status.unprunedSince().isEmpty())
        .filter(status -> !next.apply(status).isAfter(now))
        .filter(status ->
            running.stream()
                .noneMatch(other ->
                    other.subject().isSame(status.subject())
                        || isLikelyOn(other.node(), status.subject())))
        .sorted(Comparator.comparing(next))
        .map(BackupStatus::subject)
        .forEach(subject -> requests.add(new RunBackup(subject.kind(), subject.name(), true)));
    if (unpruned.isPresent() && backups.isEmpty()) {
      requests.add(new VolumeRequest.PruneBackups(Optional.empty(), true));
    }
    return List.copyOf(requests);
  }

  /**
   * A restore, a test or a paused backup can take days, and no backup may wait for the prune then.
   */
  private boolean pruneMustWait(List<Job> backups) {
    return !active(plan ->
            plan.detail(RestoreDetail.class).isPresent() || plan.kind() == JobKind.TEST_RESTORE)
            .isEmpty()
        || backups.stream()
            .flatMap(job -> job.plan().detail(BackupDetail.class).stream())
            .map(BackupDetail::node)
            .anyMatch(node ->
                !record.node(node).keeps().isEmpty() || record.maintenance(node).isPresent());
  }

  private Instant nextAfterRepair(BackupStatus status) {
    return coverage().failureSinceRepair(status).isPresent() ? status.nextRetry() : status.since();
  }

  private List<Job> active(Predicate<JobPlan> which) {
    return record.activeJobs().filter(job -> which.test(job.plan())).toList();
  }

  private static boolean isQueued(Job job) {
    return job.step().filter(step -> step.action() == JobAction.WAIT_FOR_REPOSITORY).isPresent();
  }

  /** After a wrong guess, the job waits for its turn. */
  private boolean isLikelyOn(NodeName node, BackupSubject subject) {
    return new BackupPlacement(coverage(), subject).likelyNode().equals(Optional.of(node));
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(definitions, record);
  }
}
