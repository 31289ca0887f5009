package ha.cli;

import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;

/** Jobs for the fake daemon. */
final class SampleJobs {
  private SampleJobs() {}

  static Job running(long id, JobPlan.JobKind kind, List<ManagedVolume> volumes, JobStep step) {
    return job(id, plan(kind, volumes, step), JobState.RUNNING);
  }

  static JobPlan plan(JobPlan.JobKind kind, List<ManagedVolume> volumes, JobStep step) {
    return new JobPlan(
        kind,
        volumes,
        List.of(step),
        List.of(),
        0,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  static Job job(long id, JobPlan plan, JobState state) {
    return new Job(
        id,
        plan,
        "root@alice",
        Samples.NOW,
        Samples.NOW,
        state,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        JobResult.NONE);
  }
}
