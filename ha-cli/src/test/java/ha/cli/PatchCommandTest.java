package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.PatchDetail;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PatchCommandTest extends CommandTest {
  @Test
  void theConfirmationShowsTheLeadersOrder() {
    var detail =
        new PatchDetail(
            List.of(Samples.BOB, Samples.ALICE),
            PatchDetail.PatchMode.REBOOT,
            new TreeMap<>(),
            List.of());
    JobPlan plan =
        SampleJobs.plan(
                JobKind.PATCH, List.of(), JobStep.ofServer(JobAction.DRAIN_NODE, Samples.BOB))
            .with(detail);
    Job job =
        new Job(
            0,
            plan,
            "root@alice",
            Samples.NOW,
            Samples.NOW,
            JobState.RUNNING,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            JobResult.NONE);
    daemon().on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.of(job), "", List.of()));
    Run run = run().width(300).hactl("patch");
    assertThat(run.out() + run.err()).contains("reboots bob, and then alice");
    assertThat(daemon().received(JobRequest.class))
        .containsExactly(
            new JobRequest(new VolumeRequest.PatchServers(List.of(), detail.mode()), true, ""));
  }
}
