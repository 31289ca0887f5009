package ha.jobs;

import ha.api.Refusal;
import ha.api.RefusalCode;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.message.Fix;
import java.util.List;
import java.util.function.Function;

/** A kind of thing that jobs read or change, such as volumes. */
public sealed interface LockScope {
  /** The things of this kind that a job uses. */
  Function<Job, List<?>> usedBy();

  /** A conflicting request is refused. {@code refusal} gets the job that is in its way. */
  record Refusing(Function<Job, List<?>> usedBy, Function<Job, Refusal> refusal)
      implements LockScope {}

  /** A conflicting job is accepted, and waits at the step {@code gate}. */
  record Queueing(Function<Job, List<?>> usedBy, JobAction gate) implements LockScope {}

  /** The usual refusal. {@code state} completes the sentence "job 1 is still ...". */
  static Refusal busy(RefusalCode code, Job job, String state) {
    return new Refusal(
        code,
        job.label() + " is still " + state,
        Fix.hactl("jobs", "wait", job.id()),
        Fix.hactl("jobs", "cancel", job.id()));
  }
}
