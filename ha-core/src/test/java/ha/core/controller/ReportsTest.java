package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.executor.OperationRequest;
import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.ControllerMessage.Report;
import ha.core.controller.event.ControllerMessage.ReportReceived;
import ha.core.controller.event.ControllerMessage.RunOperation;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.OperationNote;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the reports of members and their effects. */
final class ReportsTest {
  private static final String YAML =
      Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n");
  private static final PlannedAction.Operation START_ON_BOB = Samples.operation(WEB, "start", BOB);
  private static final PlannedAction.Operation START_ON_ALICE =
      Samples.operation(WEB, "start", ALICE);

  private final Stage alice = new Stage(ALICE, YAML);

  private RunOperation ordered() {
    alice.plan = Samples.plan(START_ON_BOB);
    return Stage.orders(alice.lead(ALICE, BOB)).getFirst();
  }

  private Report report(long version, Optional<String> id, int exitCode) {
    return new Report(
        alice.term(),
        new Incarnation(1),
        List.of(
            new Change.OperationEnded(version, id, Samples.result(START_ON_BOB, exitCode, EPOCH))));
  }

  @Test
  void resultOfAnotherTermIsDropped() {
    RunOperation order = ordered();
    Report report = report(1, Optional.of(order.commandId()), OcfExitCode.OK);

    alice.lead(ALICE, BOB);
    List<ControllerEffect> effects = alice.hear(BOB, report);

    assertThat(Stage.messages(ReportReceived.class, effects)).isEmpty();
  }

  @Test
  void resultBeginsWhatWaitedForIt() {
    PlannedAction.Operation next = Samples.operation(new ResourceId("db"), "start", BOB);
    alice.plan = Samples.chain(START_ON_BOB, next);
    RunOperation first = Stage.orders(alice.lead(ALICE, BOB)).getFirst();
    assertThat(first.action()).isEqualTo(START_ON_BOB);

    List<ControllerEffect> effects =
        alice.hear(BOB, report(1, Optional.of(first.commandId()), OcfExitCode.OK));

    assertThat(Stage.orders(effects)).extracting(RunOperation::action).containsExactly(next);
  }

  @Test
  void reportsAreTakenInOrderAndAGapIsAskedForAgain() {
    RunOperation order = ordered();
    alice.plan = Plan.EMPTY;
    Report second = report(2, Optional.of(order.commandId()), OcfExitCode.GENERIC_ERROR);

    List<ControllerEffect> early = alice.hear(BOB, second);
    assertThat(Stage.messages(ReportReceived.class, early))
        .containsExactly(new ReportReceived(alice.term(), 0));
    assertThat(Stage.entries(early)).isEmpty();

    Change attribute = new Change.AttributeSet(1, "ping", Optional.of("3"));
    List<ControllerEffect> both =
        alice.hear(
            BOB,
            new Report(
                alice.term(), new Incarnation(1), List.of(attribute, second.changes().getFirst())));

    assertThat(Stage.messages(ReportReceived.class, both))
        .containsExactly(new ReportReceived(alice.term(), 2));
    assertThat(Stage.entries(both))
        .hasAtLeastOneElementOfType(LedgerEntry.AttributeChanged.class)
        .hasAtLeastOneElementOfType(LedgerEntry.OperationFailed.class);
  }

  @Test
  void memberRepeatsItsReportUntilItIsAcknowledged() {
    alice.follow(BOB);
    alice.hear(BOB, new RunOperation(alice.term(), "1.1", START_ON_ALICE));
    List<ControllerEffect> ended =
        alice.step(
            new CoreEvent.OperationEnded(
                Optional.of("1.1"), Samples.result(START_ON_ALICE, OcfExitCode.OK, EPOCH)));
    List<Report> sent = Stage.messages(Report.class, ended);

    assertThat(sent).hasSize(1);
    assertThat(Stage.messages(Report.class, alice.pass(Duration.ofMillis(600)))).isEqualTo(sent);

    alice.hear(BOB, new ReportReceived(alice.term(), 1));
    assertThat(Stage.messages(Report.class, alice.pass(Duration.ofSeconds(2)))).isEmpty();
  }

  @Test
  void failureIsCountedOnce() {
    RunOperation order = ordered();
    alice.plan = Plan.EMPTY;
    Report failed = report(1, Optional.of(order.commandId()), OcfExitCode.GENERIC_ERROR);

    assertThat(Stage.entries(alice.hear(BOB, failed)))
        .hasExactlyElementsOfTypes(
            LedgerEntry.OperationFailed.class, LedgerEntry.ServicesChanged.class);
    assertThat(Stage.entries(alice.hear(BOB, failed))).isEmpty();
    assertThat(alice.controller().record().failures()).hasSize(1);
  }

  @Test
  void failureOfAnAgentThatGivesNoReasonHasOne() {
    RunOperation order = ordered();
    alice.plan = Plan.EMPTY;

    alice.hear(BOB, report(1, Optional.of(order.commandId()), OcfExitCode.NOT_RUNNING));

    assertThat(alice.controller().record().failures())
        .extracting(ClusterRecord.FailureFact::exitReason)
        .containsExactly("not running");
  }

  @Test
  void monitorThatIsAskedAgainIsCountedApartFromFailures() {
    ordered();

    alice.hear(BOB, remarked(1, new OperationNote.TimedOut(WEB, "pressed")));
    alice.hear(BOB, remarked(2, new OperationNote.TimedOut(WEB, "still pressed")));

    assertThat(alice.controller().record().failures()).isEmpty();
    assertThat(alice.controller().record().timeouts())
        .singleElement()
        .satisfies(timeouts -> {
          assertThat(timeouts.count()).isEqualTo(2);
          assertThat(timeouts.node()).isEqualTo(BOB);
          assertThat(timeouts.reason()).isEqualTo("still pressed");
        });
    assertThat(alice.controller().record().history().getLast().text())
        .isEqualTo(
            "the monitor operation of web on bob timed out and is being retried: still pressed");
  }

  @Test
  void attributesOfAgentsReachTheRecordOnce() {
    alice.lead(ALICE, BOB);

    List<ControllerEffect> first = alice.step(new CoreEvent.AttributeSet("ping", Optional.of("3")));
    List<ControllerEffect> same = alice.step(new CoreEvent.AttributeSet("ping", Optional.of("3")));
    List<ControllerEffect> gone = alice.step(new CoreEvent.AttributeSet("ping", Optional.empty()));

    assertThat(Stage.entries(first)).hasSize(1);
    assertThat(Stage.entries(same)).isEmpty();
    assertThat(Stage.entries(gone)).hasSize(1);
    assertThat(alice.controller().record().attributes().get(ALICE)).isEmpty();
  }

  @Test
  void claimIsWhatRunsHere() {
    alice.plan = Samples.plan(START_ON_ALICE);
    OperationRequest run = Stage.runs(alice.lead(ALICE, BOB)).getFirst();
    alice.plan = Plan.EMPTY;

    alice.step(
        new CoreEvent.OperationEnded(
            Optional.of(run.operationId()), Samples.result(START_ON_ALICE, OcfExitCode.OK, EPOCH)));

    assertThat(
            Stage.forAgreement(
                AgreementEvent.FencePriorityChanged.class, alice.pass(Duration.ofMillis(50))))
        .containsExactly(new AgreementEvent.FencePriorityChanged(1));
  }

  private Report remarked(long version, OperationNote remark) {
    return new Report(
        alice.term(), new Incarnation(1), List.of(new Change.Remarked(version, remark)));
  }
}
