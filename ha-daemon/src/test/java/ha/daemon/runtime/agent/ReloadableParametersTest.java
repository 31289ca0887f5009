package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the actions after a parameter change, with the real agent metadata and policy engine. */
final class ReloadableParametersTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path directory;
  private final List<OperationRecord> history = new ArrayList<>();

  private List<String> planned(String parameters) {
    String yaml =
        """
        cluster: {name: test}
        nodes: {alice: {links: [127.0.0.1], fence: [pdu]}}
        fence-devices: {pdu: {agent: fence_dummy}}
        resources:
          gateway: {agent: ping, with: {%s}, operations: {monitor: none}}
        """
            .formatted(parameters);
    NodeState alice =
        new NodeState(ALICE, Standing.MEMBER, new TreeMap<>(), history, List.of(), false);
    Snapshot snapshot = new Snapshot(true, new TreeMap<>(Map.of(ALICE, alice)), new TreeMap<>());
    Plan plan =
        Scheduler.decide(
            new YamlReader().read("test.yaml", yaml).definitions().orElseThrow(), snapshot, AT);
    List<String> operations = new ArrayList<>();
    ReloadableParameters reloadable =
        new ReloadableParameters(Agents.discover(AgentSettings.of(directory, directory)));
    reloadable.ask(AgentRef.builtIn("ping"));
    plan.actions().stream()
        .filter(PlannedAction.Operation.class::isInstance)
        .map(PlannedAction.Operation.class::cast)
        .sorted(Comparator.comparing(op -> !op.operation().equals("monitor"))) // monitors first
        .forEach(op -> {
          operations.add(op.operation());
          history.add(reloadable.noted(op, done(op)).numbered(history.size() + 1));
        });
    return operations;
  }

  private static OperationRecord done(PlannedAction.Operation op) {
    return OperationRecord.of(
        op, Status.DONE, op.expectedExitCode(), "", Optional.of(AT), Optional.of(Duration.ZERO));
  }

  @BeforeEach
  void itRuns() {
    assertThat(planned("hosts: 10.0.0.254")).contains("start");
    assertThat(planned("hosts: 10.0.0.254")).isEmpty();
  }

  @Test
  void reloadableParameterCausesAReload() {
    assertThat(planned("hosts: 10.0.0.253, multiplier: 10")).containsExactly("reload-agent");
  }

  @Test
  void anythingElseIsARestart() {
    assertThat(planned("hosts: 10.0.0.254, attribute: pingd"))
        .containsExactlyInAnyOrder("stop", "start");
  }
}
