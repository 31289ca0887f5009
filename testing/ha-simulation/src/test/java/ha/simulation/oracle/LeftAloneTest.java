package ha.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Blueprint.Need;
import ha.simulation.cluster.Hardware;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@code app} needs {@code base}, which is in maintenance at first. */
final class LeftAloneTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      resources:
        base: {agent: dummy}
        app: {agent: dummy}
      constraints:
        - order: [base, app]
      """;
  private static final NodeName BOB = new NodeName("bob");
  private static final Need NEED = new Need("app", "base", false, false);
  private static final ClusterRecord MANAGED = ClusterRecord.EMPTY;
  private static final ClusterRecord IN_MAINTENANCE =
      MANAGED.apply(
          new Position(new Term(1), 1),
          new LedgerEntry.OverrideSet(
              Instant.EPOCH,
              new OperatorOverride.Unmanaged(new ResourceId("base"), Optional.empty()),
              "root",
              "test"));

  private final LeftAlone leftAlone =
      new LeftAlone(
          new Blueprint(
              List.of(new NodeName("alice"), BOB),
              YAML,
              Blueprint.read(YAML).definitions().orElseThrow(),
              List.of(),
              List.of(NEED),
              Hardware.PLAIN),
          Duration.ofSeconds(3),
          (_, node) -> !node.equals(BOB));

  private static Plan startsApp() {
    ResourceId app = new ResourceId("app");
    PlannedAction start =
        new PlannedAction.Operation(
            app,
            app,
            AgentRef.builtIn("dummy"),
            "start",
            BOB,
            Duration.ZERO,
            Duration.ofSeconds(20),
            false,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Reason.of("test", ""));
    return new Plan(List.of(), List.of(), List.of(start), List.of(), List.of());
  }

  private boolean excusesAt(int second, ClusterRecord newest) {
    return leftAlone.excuses(NEED, BOB, newest, Duration.ofSeconds(second).toNanos());
  }

  private void decidedAt(int second, Plan plan, ClusterRecord record) {
    leftAlone.decided(plan, record, Duration.ofSeconds(second).toNanos());
  }

  @Test
  void maintenanceExcuses() {
    assertThat(excusesAt(10, IN_MAINTENANCE)).isTrue();
    assertThat(excusesAt(10, MANAGED)).isFalse();
  }

  @Test
  void aNodeInMaintenanceExcusesOnlyWhatItMayHold() {
    ClusterRecord holder = maintenanceOf(new NodeName("alice"));
    assertThat(excusesAt(10, holder)).isTrue();
    assertThat(excusesAt(10, maintenanceOf(BOB))).isFalse();
    assertThat(leftAlone.excuses(new Need("app", "base", false, true), BOB, holder, 0)).isFalse();
  }

  private static ClusterRecord maintenanceOf(NodeName node) {
    var override = new OperatorOverride.NodeMaintenance(node, Optional.empty());
    return MANAGED.apply(
        new Position(new Term(1), 1),
        new LedgerEntry.OverrideSet(Instant.EPOCH, override, "root", "test"));
  }

  /** The command may be in transit when the maintenance ends. */
  @Test
  void aStartPlannedDuringMaintenanceIsExcusedForAWhile() {
    decidedAt(10, startsApp(), IN_MAINTENANCE);
    decidedAt(20, startsApp(), MANAGED);
    assertThat(excusesAt(22, MANAGED)).isTrue();
    assertThat(excusesAt(23, MANAGED)).isFalse();
  }

  @Test
  void aStartPlannedAfterMaintenanceIsNotExcused() {
    decidedAt(10, Plan.EMPTY, IN_MAINTENANCE);
    decidedAt(20, startsApp(), MANAGED);
    assertThat(excusesAt(20, MANAGED)).isFalse();
  }
}
