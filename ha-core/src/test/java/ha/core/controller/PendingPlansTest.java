package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerMessage;
import ha.core.controller.state.NodeReport;
import ha.model.Incarnation;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests events that occur while a plan is being computed. */
final class PendingPlansTest {
  private static final PlannedAction.Operation START = Samples.operation(WEB, "start", ALICE);
  private static final String YAML =
      Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n");

  private final Stage alice = new Stage(ALICE, YAML);

  @BeforeEach
  void aPlanIsBeingMade() {
    alice.plan = Samples.plan(START);
    alice.thinks = true;
    assertThat(Stage.runs(alice.lead(ALICE, BOB))).isEmpty();
    assertThat(alice.controller().isSettled()).isFalse();
  }

  private ControllerMessage.Report failure(long version) {
    var result =
        Samples.result(Samples.operation(WEB, "monitor", BOB), OcfExitCode.GENERIC_ERROR, EPOCH);
    return new ControllerMessage.Report(
        alice.term(),
        new Incarnation(1),
        List.of(new ControllerMessage.Change.OperationEnded(version, Optional.empty(), result)));
  }

  private void attributeChanges(int value) {
    alice.commit(
        new LedgerEntry.AttributeChanged(
            EPOCH, BOB, "load", Optional.of(Integer.toString(value)), "agent"));
  }

  /** This way, frequent reports cannot invalidate every plan. */
  @Test
  void reportsAreDeferredUntilThePlanIsExecuted() {
    alice.hear(BOB, failure(1));
    assertThat(alice.controller().leaderView(alice.now()).orElseThrow().members().get(BOB))
        .extracting(NodeReport::version)
        .isEqualTo(0L);

    assertThat(Stage.runs(alice.answer())).hasSize(1);
    assertThat(alice.controller().leaderView(alice.now()).orElseThrow().members().get(BOB))
        .extracting(NodeReport::version)
        .isEqualTo(1L);
  }

  @Test
  void theRecordsOfVmsAndVolumesCauseANewPlan() {
    alice.commit(new LedgerEntry.VmChanged(EPOCH, WEB, Optional.empty()));
    assertThat(Stage.runs(alice.answer())).isEmpty();
    alice.commit(new LedgerEntry.VolumeChanged(EPOCH, WEB, Optional.empty()));
    assertThat(Stage.runs(alice.answer())).isEmpty();
    assertThat(Stage.runs(alice.answer())).hasSize(1);
  }

  @Test
  void newOverrideInvalidatesThePendingPlan() {
    alice.commit(
        new LedgerEntry.OverrideSet(
            EPOCH, new OperatorOverride.ClusterMaintenance(Optional.empty()), "root", "hands off"));
    assertThat(Stage.runs(alice.answer())).isEmpty();
    assertThat(alice.isAsked()).as("another one is made at once").isTrue();
  }

  @Test
  void constantChangesDoNotStarveThePlan() {
    int runs = 0;
    Duration passed = Duration.ZERO;
    while (runs == 0 && passed.toSeconds() < 10) {
      attributeChanges((int) passed.toMillis());
      runs = Stage.runs(alice.answer()).size();
      alice.pass(Duration.ofMillis(300));
      passed = passed.plusMillis(300);
    }
    assertThat(runs).isEqualTo(1);
    assertThat(passed).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(4));
  }

  /** Otherwise, a plan would wait forever for a result that was never processed. */
  @Test
  void constantChangesDoNotStarveMemberReports() {
    alice.hear(BOB, failure(1));
    for (int i = 0; i < 30; i++) {
      attributeChanges(i);
      alice.answer();
      alice.pass(Duration.ofMillis(300));
    }
    assertThat(alice.controller().leaderView(alice.now()).orElseThrow().members().get(BOB))
        .extracting(NodeReport::version)
        .isEqualTo(1L);
  }

  /** A node that is no longer the leader must not use the plan. */
  @Test
  void anAnswerThatComesAfterTheTermIsNotUsed() {
    alice.follow(BOB);
    assertThat(alice.answer()).isEmpty();
  }
}
