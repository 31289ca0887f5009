package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.ControllerMessage.CommandAccepted;
import ha.core.controller.event.ControllerMessage.Report;
import ha.core.controller.event.ControllerMessage.RunOperation;
import ha.core.controller.event.ControllerMessage.Withdraw;
import ha.model.Incarnation;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new plan replaces one whose commands are still in transit. */
final class NewPlanTest {
  private static final PlannedAction.Operation START = Samples.operation(WEB, "start", BOB);
  private static final PlannedAction.Operation STOP = Samples.operation(WEB, "stop", BOB);
  private static final PlannedAction.Operation PROMOTE = Samples.operation(WEB, "promote", BOB);

  private final Stage alice =
      new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n"));

  private RunOperation leads(PlannedAction.Operation order) {
    alice.plan = Samples.plan(order);
    return Stage.orders(alice.lead(ALICE, BOB)).getFirst();
  }

  private List<RunOperation> next(Plan plan) {
    alice.plan = plan;
    return Stage.orders(
        alice.commit(
            new LedgerEntry.AttributeChanged(EPOCH, BOB, "news", Optional.of("1"), "test")));
  }

  private List<RunOperation> accepted(ControllerMessage.MemberCommand order) {
    return Stage.orders(alice.hear(BOB, new CommandAccepted(alice.term(), order.commandId())));
  }

  private List<RunOperation> ended(long version, RunOperation order) {
    return ended(version, order, Status.DONE);
  }

  private List<RunOperation> ended(long version, RunOperation order, Status status) {
    OperationRecord result =
        OperationRecord.of(
            order.action(), status, OcfExitCode.OK, "", Optional.of(EPOCH), Optional.empty());
    Change ended = new Change.OperationEnded(version, Optional.of(order.commandId()), result);
    return Stage.orders(
        alice.hear(BOB, new Report(alice.term(), new Incarnation(1), List.of(ended))));
  }

  /** A resent start arrived after the stop that should undo it (simulator seed 7378). */
  @Test
  void newCommandDoesNotOvertakeAnEarlierOne() {

    leads(START);

    assertThat(next(Samples.plan(STOP))).isEmpty();
    assertThat(Stage.orders(alice.pass(Duration.ofSeconds(1)))).isEmpty();

    assertThat(accepted(withdrawal(alice.all)))
        .extracting(RunOperation::action)
        .containsExactly(STOP);
  }

  private static Withdraw withdrawal(List<ControllerEffect> effects) {
    return Stage.messages(Withdraw.class, effects).getFirst();
  }

  /** Regression: a resent stop arrived during a maintenance that had started in the meantime. */
  @Test
  void withdrawsAnObsoleteCommandThatWasNotAccepted() {
    RunOperation start = leads(START);

    next(Plan.EMPTY);
    Withdraw withdrawal = withdrawal(alice.all);

    assertThat(withdrawal.command()).isEqualTo(start);
    List<ControllerEffect> later = alice.pass(Duration.ofSeconds(1));
    assertThat(Stage.orders(later)).isEmpty();
    assertThat(withdrawal(later)).as("repeated until it is confirmed").isEqualTo(withdrawal);
    assertThat(alice.controller().isSettled()).as("it may have begun").isFalse();

    accepted(withdrawal);
    assertThat(alice.controller().isSettled()).as("it may have begun").isFalse();
    ended(1, start, Status.CANCELLED);
    assertThat(alice.controller().isSettled()).isTrue();
  }

  @Test
  void keepsACommandThatIsAcceptedOrStillPlanned() {
    RunOperation start = leads(START);
    next(Samples.plan(START));
    accepted(start);
    next(Plan.EMPTY);

    assertThat(Stage.messages(Withdraw.class, alice.all)).isEmpty();
  }

  /** The next operation must follow the withdrawn one, which may have started. */
  @Test
  void nextCommandWaitsUntilTheWithdrawalIsAccepted() {
    RunOperation start = leads(START);

    assertThat(next(Samples.plan(STOP))).isEmpty();
    assertThat(accepted(withdrawal(alice.all)))
        .extracting(RunOperation::action)
        .containsExactly(STOP);
    assertThat(ended(1, start)).isEmpty();
  }

  /** A restart needs its own promotion, even if one is in flight (simulator seed 3885). */
  @Test
  void runningPromotionDoesNotReplaceTheOneAfterARestart() {
    RunOperation inProgress = leads(PROMOTE);
    accepted(inProgress);
    RunOperation stopping = next(Samples.chain(STOP, START, PROMOTE)).getFirst();

    ended(1, inProgress);
    RunOperation starting = ended(2, stopping).getFirst();

    assertThat(ended(3, starting)).extracting(RunOperation::action).containsExactly(PROMOTE);
  }

  /**
   * The best placement can change when an operation in flight ends. Without a new plan, the move
   * came with the next unrelated event and surprised users (simulator seed 12765).
   */
  @Test
  void replansAfterRunningOperationsFinish() {
    RunOperation inProgress = leads(START);
    next(Samples.plan(START));
    alice.plan = Samples.plan(STOP);

    assertThat(ended(1, inProgress)).extracting(RunOperation::action).containsExactly(STOP);
  }

  @Test
  void doesNotReplanAfterASuccessfulTransition() {
    RunOperation order = leads(START);
    alice.plan = Samples.plan(STOP);

    assertThat(ended(1, order)).isEmpty();
  }
}
