package ha.backup;

import ha.backup.restic.CheckCycle;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.RepositoryStatus;
import ha.model.backup.RepositoryStatus.PartRead;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.PruneDetail;
import ha.model.ledger.BackupCoverage;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The parts that a prune job reads. It has one step for each, and its detail names the last. */
public record PruneReads(Job job) {
  /** The first format in which a prune job can leave parts to the next one. */
  static final int FORMAT = 11;

  /** Backups wait for a prune job, so an automatic one reads no more than the parts of a week. */
  static final int MAX_AUTOMATIC = 7;

  /** True if the job has read its share of the overdue parts, and has left the rest. */
  static boolean hasLeftParts(Job job) {
    return job.state() == JobState.DONE
        && job.plan().detail(PruneDetail.class).flatMap(PruneDetail::unread).isPresent();
  }

  /** Empty if the repository is never read. */
  static List<PartRead> overdue(BackupSettings settings, BackupCoverage coverage, Instant now) {
    if (settings.checkParts().isEmpty()) {
      return List.of();
    }
    CheckCycle cycle = cycle(settings);
    // The first part is due on the day of the first backup, so a new repository is not read whole.
    Instant start =
        coverage.statuses().stream().map(BackupStatus::since).min(Instant::compareTo).orElse(now);
    return cycle.overdue(
        coverage
            .repository()
            .flatMap(RepositoryStatus::read)
            .or(() -> Optional.of(cycle.before(new PartRead(start, 1), 1))),
        now);
  }

  /** The part that the current step reads. */
  public int current() {
    return at(job.position()).part();
  }

  /** The last part that the job has read without an error, even if it did not finish. */
  Optional<PartRead> finished() {
    List<JobStep> steps = job.plan().steps();
    int done = job.state() == JobState.DONE ? steps.size() : job.position();
    return reads(steps.subList(0, done)) == 0 ? Optional.empty() : Optional.of(at(done - 1));
  }

  private PartRead at(int position) {
    PruneDetail prune = job.plan().detail(PruneDetail.class).orElseThrow();
    List<JobStep> steps = job.plan().steps();
    int unread = prune.unread().orElse(0);
    return cycle(prune.settings())
        .before(
            new PartRead(job.started(), prune.part().orElseThrow() + unread),
            unread + reads(steps.subList(position + 1, steps.size())));
  }

  private static int reads(List<JobStep> steps) {
    return (int) steps.stream().filter(step -> step.action() == JobAction.READ_REPOSITORY).count();
  }

  private static CheckCycle cycle(BackupSettings settings) {
    return new CheckCycle(settings.checkParts().orElseThrow(), ZoneId.of(settings.zone()));
  }
}
