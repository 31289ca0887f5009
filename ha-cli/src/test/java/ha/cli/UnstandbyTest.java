package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.JobList;
import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.MigrationDetail;
import ha.model.ledger.LastingAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hactl unstandby} and the return of the VM {@code web}, which ends up on bob. */
final class UnstandbyTest extends CommandTest {
  private static final String HOME = LastingAttributes.named("#home/web");

  @Test
  void itWaitsUntilTheVmIsBack() {
    AtomicInteger queries = returnTo(Samples.BOB, 2, Map.of(HOME, ""));
    Run run = run().width(300).hactl("unstandby", "bob");
    assertThat(run.out()).contains("returning web to bob", "and its VMs are back");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(queries).hasValueGreaterThan(2);
  }

  @Test
  void itDoesNotWaitForAResynchronization() {
    String behind = "resource=web-disk role=Secondary disk=Inconsistent";
    returnTo(Samples.ALICE, Integer.MAX_VALUE, Map.of(HOME, "", "drbd-web-disk", behind));
    Run run = run().width(300).hactl("unstandby", "alice");
    assertThat(run.out()).contains("web will return when");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @ParameterizedTest
  @CsvSource({"DONE, 0", "FAILED, 1"})
  void itNamesAVmThatStays(JobState state, int code) {
    returnTo(Samples.ALICE, 1, Map.of(HOME, ""));
    JobPlan plan =
        SampleJobs.plan(
                JobPlan.JobKind.RETURN_VMS,
                List.of(),
                JobStep.ofServer(JobAction.WAIT_FOR_HOME, Samples.ALICE))
            .with(
                new MigrationDetail(Optional.of(Samples.ALICE), new TreeMap<>(), new TreeMap<>()));
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of(SampleJobs.job(1, plan, state))));
    Run run = run().width(300).hactl("unstandby", "alice");
    assertThat(run.out()).contains("but web did not return");
    assertThat(run.code()).isEqualTo(code);
  }

  /** The node has these attributes in the first answers, and then none. */
  private AtomicInteger returnTo(NodeName home, int answers, Map<String, String> attributes) {
    var vm =
        new ResourceStatus.VmStatus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    AtomicInteger queries = new AtomicInteger();
    daemon()
        .on(
            Endpoints.STATUS,
            _ ->
                Samples.cluster(
                    Samples.quorum(3),
                    Optional.of(Samples.ALICE),
                    Samples.healthy().nodes(),
                    List.of(Samples.webOnBob(Optional.of(vm))),
                    List.of(),
                    List.of()))
        .on(
            Endpoints.ATTRIBUTES,
            _ ->
                new NodeAttributes(
                    queries.incrementAndGet() > answers
                        ? new TreeMap<>()
                        : new TreeMap<>(Map.of(home, new TreeMap<>(attributes)))));
    return queries;
  }
}
