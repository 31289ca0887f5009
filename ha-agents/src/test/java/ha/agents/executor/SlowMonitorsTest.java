package ha.agents.executor;

import static ha.model.snapshot.OcfExitCode.DEGRADED;
import static ha.model.snapshot.OcfExitCode.DEGRADED_PROMOTED;
import static ha.model.snapshot.OcfExitCode.GENERIC_ERROR;
import static ha.model.snapshot.OcfExitCode.NOT_RUNNING;
import static ha.model.snapshot.OcfExitCode.OK;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.OcfCodes;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A monitor without an answer does not fail a VM or its storage. */
final class SlowMonitorsTest {
  private static final AgentResult SLOW = new AgentResult.TimedOut("slow");
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final VirtualExecutor executor = new VirtualExecutor();

  private void startAndMonitor(String agent) {
    executor.agent = AgentRef.parse(agent);
    executor.order("start a");
    executor.pass(INTERVAL);
    executor.order("monitor a", INTERVAL, 1);
  }

  /** The different exit codes that are reported in the next minute. */
  private List<Integer> reported(AgentResult monitor) {
    executor.results.clear();
    executor.answer("monitor a", monitor);
    executor.pass(Duration.ofMinutes(1));
    return executor.results.stream().map(OcfCodes::exitCode).distinct().toList();
  }

  @ParameterizedTest
  @CsvSource({"libvirt,190", "xen,190", "drbd,190", "filesystem,1", "process,1"})
  void onlyVmsAndVolumesAreDegraded(String agent, int code) {
    startAndMonitor(agent);

    assertThat(reported(SLOW)).containsExactly(code);
    assertThat(reported(AgentResult.OK)).containsExactly(OK);
    assertThat(reported(SLOW)).containsExactly(code);
  }

  @Test
  void aFileSystemIsProtectedOnceAVmDependsOnIt() {
    startAndMonitor("filesystem");
    executor.pass(INTERVAL);
    executor.step(new ExecutorEvent.VmStorageChanged(Set.of("a")));

    assertThat(reported(SLOW)).containsExactly(DEGRADED);
  }

  @Test
  void anAgentThatNeverReturnsIsReported() {
    startAndMonitor("drbd");
    executor.pass(INTERVAL);

    assertThat(reported(new AgentResult.TimedOut("hangs"))).containsExactly(DEGRADED);
  }

  @Test
  void theRoleFollowsAPromotionAndADemotion() {
    startAndMonitor("drbd");
    executor.pass(INTERVAL.dividedBy(2)); // The requests arrive between two rounds.
    executor.order("promote a");
    assertThat(reported(SLOW)).containsExactly(OK, DEGRADED_PROMOTED);
    executor.order("demote a");
    assertThat(reported(SLOW)).containsExactly(OK, DEGRADED);
  }

  @Test
  void aTimeoutDoesNotHideAFault() {
    startAndMonitor("libvirt");

    assertThat(reported(AgentResult.NOT_RUNNING)).containsExactly(NOT_RUNNING);
    assertThat(reported(SLOW)).containsExactly(GENERIC_ERROR);
  }

  @Test
  void aProbeFailsIfTheVmWasNotSeenOnThisNode() {
    executor.agent = AgentRef.builtIn("libvirt");
    executor.order("monitor a");

    assertThat(reported(SLOW)).containsExactly(GENERIC_ERROR);
    assertThat(executor.news()).noneMatch(line -> line.endsWith("excused"));
  }

  @ParameterizedTest
  @CsvSource({"slow", "hangs"})
  void theProbeOfARunningVmFailsOnlyAfterAllAttempts(String reason) {
    executor.agent = AgentRef.builtIn("libvirt");
    executor.answer("monitor a", new AgentResult.TimedOut(reason));
    executor.order("start a");
    executor.order("monitor a");
    executor.pass(Duration.ofMinutes(10));

    assertThat(executor.results).map(OcfCodes::exitCode).containsExactly(OK, GENERIC_ERROR);
    assertThat(executor.news())
        .filteredOn(line -> line.endsWith("excused"))
        .hasSize(SlowMonitors.MAX_PROBE_ATTEMPTS - 1);
  }

  private void probeSlowlyAfterDaemonRestart() {
    executor.agent = AgentRef.builtIn("drbd");
    executor.step(new ExecutorEvent.LeftActive(List.of(new ResourceId("a"))));
    executor.answer("monitor a", SLOW);
    executor.order("monitor a");
    executor.pass(Duration.ofSeconds(5));
  }

  @Test
  void aNewDaemonRepeatsTheProbeUntilItAnswers() {
    probeSlowlyAfterDaemonRestart();

    assertThat(reported(AgentResult.OK)).containsExactly(OK);
  }

  @Test
  void aStopDoesNotWaitForMoreProbes() {
    probeSlowlyAfterDaemonRestart();
    executor.order("stop a");
    executor.pass(Duration.ofSeconds(3));

    assertThat(executor.results).map(OcfCodes::exitCode).containsExactly(GENERIC_ERROR, OK);
  }
}
