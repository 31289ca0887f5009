package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.NodeHistory;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Fingerprint;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.policy.Scheduler;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the plans that follow a reload, with the real policy engine. */
final class ReloadTest {
  private final NodeHistory history = new NodeHistory(List.of());
  private int calls;

  /** Plans for this port, applies the plan, and returns its operations. */
  private List<String> planned(int port) {
    String resources =
        """
        resources:
          web:
            agent: dummy
            with: {port: %d}
            operations: {monitor: none, reload-agent: {with: {trace_ra: 1}}}
        """
            .formatted(port);
    Definitions definitions = Samples.read(Samples.yaml(List.of(ALICE), resources)).orElseThrow();
    List<OperationRecord> known = history.records();
    NodeState alice =
        new NodeState(ALICE, Standing.MEMBER, new TreeMap<>(), known, List.of(), false);
    Snapshot snapshot = new Snapshot(true, new TreeMap<>(Map.of(ALICE, alice)), new TreeMap<>());
    Plan plan = Scheduler.decide(definitions, snapshot, EPOCH);
    List<PlannedAction.Operation> operations =
        plan.actions().stream()
            .filter(PlannedAction.Operation.class::isInstance)
            .map(PlannedAction.Operation.class::cast)
            .sorted(Comparator.comparing(op -> !op.operation().equals("monitor"))) // monitors first
            .toList();
    operations.forEach(op -> history.add(done(op).numbered(++calls)));
    return operations.stream().map(PlannedAction.Operation::operation).toList();
  }

  /** Only the port is reloadable. */
  private static OperationRecord done(PlannedAction.Operation op) {
    TreeMap<String, String> fixed = new TreeMap<>(op.parameters());
    fixed.remove("port");
    return Samples.result(op, op.expectedExitCode(), EPOCH)
        .restartingFor(fixed.keySet(), Fingerprint.of(fixed));
  }

  @Test
  void reloadableChangeCausesOnlyAReload() {
    assertThat(planned(80)).contains("start");
    assertThat(planned(80)).isEmpty();

    assertThat(planned(81)).containsExactly("reload-agent");
    assertThat(planned(81)).as("it has been taken over").isEmpty();
    assertThat(planned(82)).as("another change").containsExactly("reload-agent");
  }
}
