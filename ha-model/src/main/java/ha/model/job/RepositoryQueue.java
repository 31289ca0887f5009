package ha.model.job;

import ha.model.job.JobPlan.JobKind;
import java.util.List;
import java.util.Optional;

/**
 * The order of the jobs that use the backup repository.
 *
 * <p>Backups run one at a time. A prune job runs alone, because it would take the disks of a
 * running backup for leftovers, and could delete or move the data that is being restored. A restore
 * is urgent, so it overtakes a prune job that is still waiting.
 */
public record RepositoryQueue(List<Job> jobs) {
  public RepositoryQueue {
    jobs = List.copyOf(jobs);
  }

  /** The oldest job that must end before {@code job} may use the repository. */
  public Optional<Job> blocker(Job job) {
    return jobs.stream()
        .filter(other -> isWaiting(job) && other.id() != job.id() && other.state().isActive())
        .filter(other -> other.plan().detail().filter(JobDetail::usesRepository).isPresent())
        .filter(other -> conflict(job.plan().kind(), other.plan().kind()) && isAhead(other, job))
        .findFirst();
  }

  private static boolean conflict(JobKind one, JobKind other) {
    return one == JobKind.PRUNE_BACKUPS
        || other == JobKind.PRUNE_BACKUPS
        || (one == JobKind.BACK_UP && other == JobKind.BACK_UP);
  }

  private static boolean isAhead(Job other, Job job) {
    if (isRestore(job)) {
      return !isWaiting(other);
    }
    return other.id() < job.id() || (isRestore(other) && !isWaiting(other));
  }

  /** A restore under a new name has the kind of a job that creates a VM or a volume. */
  private static boolean isRestore(Job job) {
    return job.plan().detail().filter(RestoreDetail.class::isInstance).isPresent();
  }

  private static boolean isWaiting(Job job) {
    return job.step().filter(step -> step.action() == JobAction.WAIT_FOR_REPOSITORY).isPresent();
  }
}
