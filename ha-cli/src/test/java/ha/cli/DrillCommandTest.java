package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.model.job.DrillDetail;
import ha.model.job.DrillDetail.DrillResult;
import ha.model.job.DrillDetail.DrillTest;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.RehearsalResult;
import ha.model.json.Json;
import ha.model.vm.HypervisorType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrillCommandTest extends CommandTest {
  private static final JobResult ONE_PASSED =
      JobResult.of(
          new DrillResult(
              Duration.ofSeconds(2),
              false,
              Optional.empty(),
              Optional.of(new DrillDetail.GuestPosition(1, 100))));

  @Test
  void nothingStartsWithoutAConfirmation() {
    daemonPlans(JobAction.DRILL_FENCE);
    Run run = run().hactl("drill", "--hypervisor", "kvm");

    assertThat(run.out()).contains("This powers off alice and bob");
    assertThat(daemon().received(JobRequest.class))
        .singleElement()
        .returns(true, JobRequest::dryRun);
  }

  @ParameterizedTest
  @CsvSource({"DRILL_MIGRATE, false", "DRILL_FENCE, true"})
  void onlyAPowerOffThatWasShownIsRequested(JobAction shown, boolean powerOff) {
    daemonPlans(shown);

    assertThat(run().hactl("drill", "--hypervisor", "kvm", "--yes").code()).isEqualTo(ExitCode.OK);
    assertThat((VolumeRequest.RunDrill) daemon().received(JobRequest.class).getLast().request())
        .returns(powerOff, VolumeRequest.RunDrill::powerOff)
        .returns(false, VolumeRequest.RunDrill::acceptRisk);
  }

  @Test
  void theReportSeparatesPassedFailedAndOmittedTests() {
    var failure =
        new Job.StepFailure(JobAction.DRILL_FENCE, Optional.of(Samples.ALICE), "data was lost");
    Job job =
        drill(
            JobState.ROLLED_BACK,
            List.of(failure),
            JobAction.DRILL_MIGRATE,
            JobAction.DRILL_FENCE,
            JobAction.DRILL_FENCE);
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of(job)));
    Run run = run().width(200).hactl("drill", "--report");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .containsSubsequence(
            "kept running",
            "fence device\n",
            "fence device (not run)",
            "No backups.",
            "has not passed: on alice: data was lost");
  }

  @ParameterizedTest
  @CsvSource({"PASSED, 0", "SKIPPED, 3", "START_FAILED, 1"})
  void onlyAPassedRehearsalIsASuccess(RehearsalResult.RehearsalOutcome outcome, int code) {
    var result = new RehearsalResult(Samples.NOW, outcome, Optional.empty(), "the cause");
    SortedMap<String, String> stored =
        new TreeMap<>(Map.of("lasting/#rehearsal", Json.text(result)));
    daemon().on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.empty(), "", List.of()));
    daemon()
        .on(
            Endpoints.ATTRIBUTES,
            _ -> new NodeAttributes(new TreeMap<>(Map.of(Samples.ALICE, stored))));
    Run run = run().hactl("drill", "--rehearse");
    assertThat(run.code()).isEqualTo(code);
    assertThat(run.out()).contains(result.text());
  }

  private void daemonPlans(JobAction test) {
    daemon()
        .on(
            Endpoints.START_JOB,
            _ -> new JobAnswer(Optional.of(drill(JobState.DONE, List.of(), test)), "", List.of()));
  }

  private static Job drill(JobState state, List<Job.StepFailure> failures, JobAction... tests) {
    var detail =
        new DrillDetail(
            "abcdef",
            List.of(Samples.ALICE, Samples.BOB),
            HypervisorType.KVM,
            "br0",
            Optional.empty(),
            new TreeMap<>(),
            Stream.of(tests)
                .map(test -> new DrillTest(test, Samples.BOB, Optional.empty(), "bob"))
                .toList(),
            false,
            List.of("No backups."));
    JobPlan plan =
        SampleJobs.plan(JobKind.DRILL, List.of(), JobStep.ofServer(tests[0], Samples.BOB))
            .with(detail);
    return new Job(
        1,
        plan,
        "root@alice",
        Samples.NOW,
        Samples.NOW,
        state,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        failures,
        ONE_PASSED);
  }
}
