package ha.jobs;

import ha.api.Refusal;
import ha.api.RefusalCode;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.message.Fix;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** A kind of thing that jobs read or change, such as volumes. */
public sealed interface LockScope {
  /** The things of this kind that a job uses. */
  Function<Job, List<?>> usedBy();

  /** A conflicting request is refused. {@code refusal} gets the job that is in its way. */
  record Refusing(Function<Job, List<?>> usedBy, Function<Job, Refusal> refusal)
      implements LockScope {}

  /** A conflicting job is accepted, and waits at the step {@code gate}. */
  record Queueing(Function<Job, List<?>> usedBy, JobAction gate) implements LockScope {}

  /**
   * The servers, which every job uses. A job that takes them down is refused unless all active jobs
   * give way. Later requests are accepted and never wait for it, because they may restore
   * redundancy, or be its own. It waits for them instead.
   *
   * @param gates the leader's steps at which it waits. Their handlers ask {@link JobLocks#blocker},
   *     so that they can still fail meanwhile.
   * @param admitsSchedules true for a job during which scheduled jobs may start
   * @param isHeldBy false for a job that continues after its last step that takes a server down
   */
  record AllServers(
      Set<JobAction> gates, Predicate<JobPlan> admitsSchedules, Predicate<Job> isHeldBy)
      implements LockScope {
    /** A lock that each job holds until its end. */
    public AllServers(Set<JobAction> gates, Predicate<JobPlan> admitsSchedules) {
      this(gates, admitsSchedules, _ -> true);
    }

    @Override
    public Function<Job, List<?>> usedBy() {
      return _ -> List.of("servers");
    }
  }

  /** The usual refusal. {@code state} completes the sentence "job 1 is still ...". */
  static Refusal busy(RefusalCode code, Job job, String state) {
    return new Refusal(
        code,
        job.label() + " is still " + state,
        Fix.hactl("jobs", "wait", job.id()),
        Fix.hactl("jobs", "cancel", job.id()));
  }
}
