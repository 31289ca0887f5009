package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.core.controller.state.OrphanedResource;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a resource is stopped with the parameters that it was started with. */
final class StartParametersTest {
  private static final ResourceId ADDRESS = new ResourceId("address");
  private static final Map<String, String> OLD = Map.of("ip", "10.0.0.1");
  private static final Map<String, String> NEW = Map.of("ip", "10.0.0.2");

  @TempDir Path directory;

  static PlannedAction.Operation action(
      String operation, Map<String, String> parameters, Map<String, String> own) {
    SortedMap<String, String> all = new TreeMap<>(parameters);
    all.putAll(own);
    return new PlannedAction.Operation(
        ADDRESS,
        ADDRESS,
        AgentRef.builtIn("ip"),
        operation,
        new NodeName("alice"),
        Duration.ZERO,
        Duration.ofSeconds(20),
        false,
        0,
        all,
        new TreeMap<>(own),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty(),
        0,
        true,
        Reason.of("test", ""));
  }

  @Test
  void nextDaemonFindsAStartedResourceUntilAProbeShowsThatItIsGone() throws Exception {
    var _ = given("start", Map.of());
    StartParameters next = new StartParameters(directory);
    assertThat(next.leftovers())
        .containsExactly(new OrphanedResource(ADDRESS, AgentRef.builtIn("ip")));

    next.ended(action("monitor", Map.of(), Map.of()), new AgentResult.NotRunning(""));
    assertThat(next.leftovers()).isEmpty();
  }

  @Test
  void probeWithOtherParametersDoesNotProveThatItIsStopped() {
    assertThat(probed("10.0.0.2")).isEqualTo(OcfExitCode.NOT_RUNNING);
    var _ = given("start", Map.of("ip", "10.0.0.1"));

    assertThat(probed("10.0.0.1")).isEqualTo(OcfExitCode.NOT_RUNNING);
    assertThat(probed("10.0.0.2")).isEqualTo(OcfExitCode.GENERIC_ERROR);
  }

  /** The exit code that is reported for a probe that finds nothing. */
  private int probed(String ip) {
    PlannedAction.Operation probe = action("monitor", Map.of("ip", ip), Map.of());
    OperationRecord nothing =
        OperationRecord.of(
            probe,
            OperationRecord.Status.DONE,
            OcfExitCode.NOT_RUNNING,
            "",
            Optional.empty(),
            Optional.empty());
    return new StartParameters(directory).checked(probe, nothing).exitCode();
  }

  /** Uses a new instance each time, because resources outlive the daemon. */
  private SortedMap<String, String> given(String operation, Map<String, String> parameters) {
    return new StartParameters(directory).parametersOf(action(operation, parameters, Map.of()));
  }

  private void ended(String operation, Map<String, String> parameters, AgentResult result) {
    new StartParameters(directory).ended(action(operation, parameters, Map.of()), result);
  }

  @Test
  void changedOrRemovedResourceStopsWithItsStartParameters() {
    assertThat(given("start", OLD)).isEqualTo(OLD);
    assertThat(given("stop", NEW)).isEqualTo(OLD);
    assertThat(given("demote", Map.of())).isEqualTo(OLD);
    assertThat(given("stop", Map.of())).isEqualTo(OLD);
    ended("stop", Map.of(), AgentResult.OK);
    assertThat(given("stop", NEW)).isEqualTo(NEW);
  }

  @Test
  void resourceFoundRunningStopsWithTheParametersOfItsProbe() {
    assertThat(given("start", OLD)).isEqualTo(OLD);
    ended("monitor", NEW, AgentResult.NOT_RUNNING);
    assertThat(given("stop", NEW)).isEqualTo(OLD);
    ended("monitor", NEW, AgentResult.OK);
    assertThat(given("stop", OLD)).isEqualTo(NEW);
  }

  @Test
  void parameterOfOneOperationIsNotPassedToOthers() {
    StartParameters startParameters = new StartParameters(directory);
    startParameters.parametersOf(action("start", OLD, Map.of("trace", "start")));
    assertThat(startParameters.parametersOf(action("stop", NEW, Map.of("mode", "fast"))))
        .isEqualTo(Map.of("ip", "10.0.0.1", "mode", "fast"));
  }

  @Test
  void parameterOverriddenForTheStartAppliesOnlyToIt() {
    Map<String, String> all = Map.of("ip", "10.0.0.1", "label", "a");
    StartParameters startParameters = new StartParameters(directory);
    startParameters.parametersOf(action("start", all, Map.of("label", "b")));
    assertThat(startParameters.parametersOf(action("stop", all, Map.of()))).isEqualTo(all);
  }
}
