package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.ControllerMessage.CommandAccepted;
import ha.core.controller.event.ControllerMessage.Report;
import ha.core.controller.event.ControllerMessage.RunOperation;
import ha.core.controller.event.ControllerMessage.Withdraw;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a member handles a command that its leader has withdrawn. */
final class WithdrawnCommandsTest {
  private static final PlannedAction.Operation START = Samples.operation(WEB, "start", ALICE);

  private final Stage alice =
      new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n"));

  /** This applies regardless of the order of the two messages, and of duplicates. */
  @Test
  void withdrawnCommandThatArrivesLateDoesNotRun() {
    alice.follow(BOB);
    RunOperation order = new RunOperation(alice.term(), "1.1", START);
    Withdraw withdrawal = new Withdraw(alice.term(), "1.2", order);

    List<Report> reports = Stage.messages(Report.class, alice.hear(BOB, withdrawal));
    alice.hear(BOB, withdrawal);
    List<ControllerEffect> late = alice.hear(BOB, order);

    assertThat(Stage.runs(alice.all)).isEmpty();
    assertThat(Stage.messages(CommandAccepted.class, late)).hasSize(1);
    assertThat(reports)
        .singleElement()
        .extracting(report -> report.changes().getFirst())
        .isInstanceOfSatisfying(
            Change.OperationEnded.class,
            ended -> {
              assertThat(ended.operationId()).contains("1.1");
              assertThat(ended.result().status()).isEqualTo(Status.CANCELLED);
            });
    assertThat(alice.controller().report().version()).isEqualTo(1);
  }

  @Test
  void commandThatArrivedBeforeItsWithdrawalKeepsRunning() {
    alice.follow(BOB);
    RunOperation order = new RunOperation(alice.term(), "1.1", START);
    alice.hear(BOB, order);

    List<ControllerEffect> effects = alice.hear(BOB, new Withdraw(alice.term(), "1.2", order));

    assertThat(Stage.messages(CommandAccepted.class, effects)).hasSize(1);
    assertThat(Stage.messages(Report.class, effects)).isEmpty();
    assertThat(alice.controller().report().inFlight()).hasSize(1);
  }
}
