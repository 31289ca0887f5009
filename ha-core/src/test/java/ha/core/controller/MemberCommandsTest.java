package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.executor.OperationRequest;
import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.ControllerMessage.CommandAccepted;
import ha.core.controller.event.ControllerMessage.Forget;
import ha.core.controller.event.ControllerMessage.Report;
import ha.core.controller.event.ControllerMessage.RunOperation;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.IncomingMigration;
import ha.core.controller.state.OperationNote;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the delivery of commands to members. */
final class MemberCommandsTest {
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

  private Report remarked(long version, OperationNote remark) {
    return new Report(
        alice.term(), new Incarnation(1), List.of(new Change.Remarked(version, remark)));
  }

  @Test
  void isResentUntilItIsAccepted() {
    RunOperation order = ordered();

    assertThat(Stage.orders(alice.pass(Duration.ofMillis(900)))).isEmpty();
    assertThat(Stage.orders(alice.pass(Duration.ofMillis(200)))).containsExactly(order);
    assertThat(Stage.orders(alice.pass(Duration.ofSeconds(1)))).containsExactly(order);

    alice.hear(BOB, new CommandAccepted(alice.term(), order.commandId()));
    assertThat(Stage.orders(alice.pass(Duration.ofSeconds(5)))).isEmpty();
  }

  @Test
  void isExecutedOnceHoweverOftenItArrives() {
    alice.follow(BOB);
    RunOperation order = new RunOperation(alice.term(), "1.1", START_ON_ALICE);

    List<ControllerEffect> first = alice.hear(BOB, order);
    List<ControllerEffect> again = alice.hear(BOB, order);

    assertThat(Stage.runs(first)).hasSize(1);
    assertThat(Stage.runs(again)).isEmpty();
    assertThat(Stage.messages(CommandAccepted.class, again)).hasSize(1);
  }

  @Test
  void commandOfAnotherTermOrNodeIsDropped() {
    alice.follow(BOB);
    Term other = alice.term().next();

    assertThat(alice.hear(BOB, new RunOperation(other, "2.1", START_ON_ALICE))).isEmpty();
    assertThat(
            Stage.runs(
                alice.hear(Samples.CAROL, new RunOperation(alice.term(), "1.1", START_ON_ALICE))))
        .isEmpty();
  }

  /** A new leader's first command can arrive before the member knows that the term has started. */
  @Test
  void commandOfAFutureTermIsExecutedWhenItBegins() {
    Term next = alice.term().next();
    RunOperation order = new RunOperation(next, "1.1", START_ON_ALICE);

    assertThat(alice.hear(BOB, order)).isEmpty();
    List<ControllerEffect> begun = alice.follow(BOB);

    assertThat(alice.term()).isEqualTo(next);
    assertThat(Stage.runs(begun)).hasSize(1);
    assertThat(Stage.messages(CommandAccepted.class, begun)).hasSize(1);
    assertThat(Stage.runs(alice.follow(BOB))).isEmpty();
  }

  @Test
  void commandOfASkippedTermIsDropped() {
    Term skipped = alice.term().next();
    alice.hear(BOB, new RunOperation(skipped, "1.1", START_ON_ALICE));
    alice.hear(BOB, new RunOperation(skipped.next(), "2.1", START_ON_ALICE));

    assertThat(Stage.runs(alice.follow(BOB))).isEmpty();
    assertThat(Stage.runs(alice.follow(BOB))).hasSize(1);
  }

  /** Observed in the lab: after a failed migration, a VM could not move even after a cleanup. */
  @Test
  void resourceIsProbedAgainAfterAManualCleanup() {
    RunOperation order = ordered();
    alice.plan = Plan.EMPTY;
    alice.hear(BOB, report(1, Optional.of(order.commandId()), OcfExitCode.GENERIC_ERROR));

    assertThat(Stage.messages(Forget.class, alice.commit(cleared(BOB, "cluster")))).isEmpty();
    assertThat(Stage.messages(Forget.class, alice.commit(cleared(ALICE, "root")))).isEmpty();
    assertThat(Stage.messages(Forget.class, alice.commit(cleared(BOB, "root"))))
        .extracting(Forget::resource)
        .containsExactly(WEB);
    assertThat(Stage.messages(Forget.class, alice.commit(cleared(BOB, "root")))).isEmpty();
  }

  private static LedgerEntry cleared(NodeName node, String author) {
    return new LedgerEntry.FailuresCleared(EPOCH, WEB, Optional.of(node), author, "");
  }

  @Test
  void noteAboutAStopIsRecorded() {
    ordered();

    alice.hear(BOB, remarked(1, new OperationNote.Unusual(WEB, "stop", "it took force")));

    assertThat(alice.controller().record().history().getLast().text())
        .isEqualTo("stop of web on bob: it took force");
  }

  @Test
  void decisionIsRecordedOnceWithItsReason() {
    Decision moves =
        new Decision(
            WEB,
            WEB,
            Decision.Kind.MOVE,
            Optional.of(BOB),
            Optional.of(ALICE),
            List.of(BOB),
            false,
            List.of(Reason.of("standby", "bob is in standby")),
            List.of());
    alice.plan =
        new Plan(
            List.of(),
            List.of(moves),
            List.of(Samples.operation(WEB, "stop", BOB)),
            List.of(),
            List.of());
    alice.lead(ALICE, BOB);
    alice.commit(new LedgerEntry.AttributeChanged(EPOCH, BOB, "news", Optional.of("1"), "test"));
    alice.pass(Duration.ofSeconds(1));

    assertThat(alice.controller().record().history())
        .filteredOn(event -> event.text().startsWith("decided"))
        .extracting(event -> event.text())
        .containsExactly("decided that web moves from bob to alice: bob is in standby");
  }

  @Test
  void degradedIsNoFailure() {
    ordered();
    OperationRecord seen =
        Samples.result(Samples.operation(WEB, "monitor", BOB), OcfExitCode.OK, EPOCH)
            .answered(new Answer(Status.DONE, OcfExitCode.DEGRADED, OcfExitCode.OK, ""));
    Change unasked = new Change.OperationEnded(1, Optional.empty(), seen);

    List<ControllerEffect> effects =
        alice.hear(BOB, new Report(alice.term(), new Incarnation(1), List.of(unasked)));

    assertThat(Stage.entries(effects)).isEmpty();
  }

  @Test
  void newDecisionDoesNotRepeatRunningOperations() {
    ordered();

    List<ControllerEffect> effects =
        alice.commit(
            new LedgerEntry.AttributeChanged(EPOCH, BOB, "news", Optional.of("1"), "test"));

    assertThat(alice.decisions).isEqualTo(2);
    assertThat(Stage.orders(effects)).isEmpty();
    assertThat(alice.controller().isSettled()).isFalse();
  }

  @Test
  void noCommandIsSentWithoutALease() {
    alice.mayAct = false;
    alice.plan = Samples.plan(START_ON_BOB);

    assertThat(Stage.orders(alice.lead(ALICE, BOB))).isEmpty();
    assertThat(Stage.orders(alice.pass(Duration.ofSeconds(1)))).isEmpty();

    alice.mayAct = true;
    assertThat(Stage.orders(alice.pass(Duration.ofMillis(50)))).hasSize(1);
  }

  @Test
  void noPlanIsComputedWhileEntriesAreUncommitted() {
    RunOperation order = ordered();
    alice.commits = false;

    alice.hear(BOB, report(1, Optional.of(order.commandId()), OcfExitCode.GENERIC_ERROR));
    alice.pass(Duration.ofSeconds(1));
    assertThat(alice.decisions).isEqualTo(1);

    alice.commits = true;
    alice.plan = Plan.EMPTY;
    var append = Stage.forAgreement(AgreementEvent.Append.class, alice.all).getLast();
    alice.committed(append);
    assertThat(alice.decisions).isGreaterThan(1);
  }

  @Test
  void leaderRunsItsOwnCommandsWithoutSendingThem() {
    alice.plan = Samples.plan(START_ON_ALICE);

    List<ControllerEffect> effects = alice.lead(ALICE, BOB);

    assertThat(Stage.orders(effects)).isEmpty();
    assertThat(Stage.runs(effects))
        .extracting(OperationRequest::action)
        .containsExactly(START_ON_ALICE);
  }

  @Test
  void startWaitsWhileTheResourceMayRunElsewhere() {
    alice.plan = Samples.chain(START_ON_BOB, Samples.operation(WEB, "monitor", BOB));
    RunOperation start = Stage.orders(alice.lead(ALICE, BOB)).getFirst();
    alice.hear(BOB, report(1, Optional.of(start.commandId()), OcfExitCode.OK));

    alice.plan = Samples.plan(START_ON_ALICE);
    List<ControllerEffect> effects =
        alice.commit(
            new LedgerEntry.AttributeChanged(EPOCH, BOB, "news", Optional.of("1"), "test"));

    assertThat(Stage.runs(effects)).isEmpty();
  }

  private static ControllerMessage.MemberCommand newest(Stage stage) {
    return Stage.messages(ControllerMessage.MemberCommand.class, stage.all).getLast();
  }

  private List<ControllerEffect> accept(ControllerMessage.MemberCommand order) {
    return alice.hear(BOB, new CommandAccepted(alice.term(), order.commandId()));
  }

  @Test
  void forgetCommandIsResentAndNotOvertaken() {
    alice.plan =
        Samples.chain(
            new PlannedAction.ForgetHistory(WEB, BOB, Reason.of("cleanup", "asked for")),
            START_ON_BOB);
    alice.lead(ALICE, BOB);
    ControllerMessage.MemberCommand forget = newest(alice);
    assertThat(forget).isInstanceOf(ControllerMessage.Forget.class);

    alice.pass(Duration.ofSeconds(1));
    assertThat(newest(alice)).isEqualTo(forget);
    assertThat(Stage.orders(alice.all)).isEmpty();

    assertThat(Stage.orders(accept(forget))).hasSize(1);
  }

  @Test
  void migrationStartsAfterTheTargetAcceptsTheAnnouncement() {
    PlannedAction.Operation sending = Samples.migration(WEB, ALICE, BOB);
    alice.plan = Samples.plan(sending);

    assertThat(Stage.runs(alice.lead(ALICE, BOB))).isEmpty();
    ControllerMessage.MemberCommand expect = newest(alice);
    assertThat(expect)
        .isInstanceOfSatisfying(
            ControllerMessage.ExpectArrival.class,
            e ->
                assertThat(e.arrival())
                    .isEqualTo(
                        new IncomingMigration(
                            WEB,
                            ALICE,
                            new Incarnation(1),
                            Optional.of(AgentRef.builtIn("dummy")))));

    assertThat(Stage.runs(accept(expect)))
        .extracting(OperationRequest::action)
        .containsExactly(sending);
  }

  @Test
  void migrationAnnouncementClearsTheHistoryAndIsRecorded() {
    alice.follow(BOB);
    alice.hear(BOB, new RunOperation(alice.term(), "1.1", START_ON_ALICE));
    alice.step(
        new CoreEvent.OperationEnded(
            Optional.of("1.1"), Samples.result(START_ON_ALICE, OcfExitCode.NOT_RUNNING, EPOCH)));
    IncomingMigration arrival =
        new IncomingMigration(WEB, BOB, new Incarnation(1), Optional.empty());

    alice.hear(BOB, new ControllerMessage.ExpectArrival(alice.term(), "1.2", arrival));

    assertThat(alice.controller().report().history()).isEmpty();
    assertThat(alice.controller().report().arrivals()).containsExactly(arrival);
  }

  @Test
  void aProbeDuringAnIncomingMigrationNeverCountsAsNewerThanTheMigration() {
    alice.follow(BOB);
    IncomingMigration arrival =
        new IncomingMigration(WEB, BOB, new Incarnation(1), Optional.empty());
    alice.hear(BOB, new ControllerMessage.ExpectArrival(alice.term(), "1.1", arrival));

    PlannedAction.Operation probe = Samples.operation(WEB, "monitor", ALICE);
    alice.step(
        new CoreEvent.OperationEnded(
            Optional.empty(), Samples.result(probe, OcfExitCode.NOT_RUNNING, EPOCH)));

    assertThat(alice.controller().report().history())
        .singleElement()
        .satisfies(result -> assertThat(result.lastChange()).isEmpty());
  }

  @Test
  void forgottenResourceMayBeActiveUntilItIsProbed() {
    alice.follow(BOB);
    alice.step(
        new CoreEvent.OperationEnded(
            Optional.empty(), Samples.result(START_ON_ALICE, OcfExitCode.OK, EPOCH)));

    alice.hear(BOB, new ControllerMessage.Forget(alice.term(), "1.1", WEB));
    assertThat(alice.controller().activity().mayHold(false)).isTrue();

    PlannedAction.Operation probe = Samples.operation(WEB, "monitor", ALICE);
    alice.step(
        new CoreEvent.OperationEnded(
            Optional.empty(), Samples.result(probe, OcfExitCode.NOT_RUNNING, EPOCH)));
    assertThat(alice.controller().activity().mayHold(false)).isFalse();
  }

  @Test
  void resourceOfACanceledMigrationMayBeActiveUntilItIsProbed() {
    alice.follow(BOB);
    IncomingMigration arrival =
        new IncomingMigration(WEB, BOB, new Incarnation(1), Optional.empty());
    alice.hear(BOB, new ControllerMessage.ExpectArrival(alice.term(), "1.1", arrival));

    alice.hear(BOB, new ControllerMessage.Forget(alice.term(), "1.2", WEB));

    assertThat(alice.controller().activity().mayHold(false)).isTrue();
  }

  @Test
  void onlyRelatedStartsWaitForAnUnplannedStop() {
    String resources =
        """
        resources: {web: {agent: dummy}, db: {agent: dummy}, mail: {agent: dummy}}
        constraints: [{order: [db, web]}]
        """;
    Stage alice = new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), resources));
    PlannedAction.Operation stop = Samples.operation(WEB, "stop", BOB);
    alice.plan = Samples.plan(stop);
    RunOperation order = Stage.orders(alice.lead(ALICE, BOB)).getFirst();
    PlannedAction.Operation other = Samples.operation(new ResourceId("db"), "start", ALICE);
    PlannedAction.Operation unrelated = Samples.operation(new ResourceId("mail"), "start", ALICE);
    alice.plan = Samples.plan(other, unrelated);
    List<ControllerEffect> effects =
        alice.commit(
            new LedgerEntry.AttributeChanged(EPOCH, BOB, "news", Optional.of("1"), "test"));
    assertThat(Stage.runs(effects)).extracting(OperationRequest::action).containsExactly(unrelated);

    Change ended =
        new Change.OperationEnded(
            1, Optional.of(order.commandId()), Samples.result(stop, OcfExitCode.OK, EPOCH));
    List<ControllerEffect> after =
        alice.hear(BOB, new Report(alice.term(), new Incarnation(1), List.of(ended)));

    assertThat(Stage.runs(after)).extracting(OperationRequest::action).containsExactly(other);
  }

  @Test
  void promotionWaitsForTheProbeOfTheOthers() {
    PlannedAction.Operation probe = Samples.operation(WEB, "monitor", BOB);
    PlannedAction.Operation promote = Samples.operation(WEB, "promote", ALICE);
    alice.plan = Samples.plan(promote, probe);
    List<ControllerEffect> effects = alice.lead(ALICE, BOB);
    RunOperation look = Stage.orders(effects).getFirst();
    assertThat(Stage.runs(effects)).isEmpty();

    Change ended =
        new Change.OperationEnded(
            1,
            Optional.of(look.commandId()),
            Samples.result(probe, OcfExitCode.NOT_RUNNING, EPOCH));
    List<ControllerEffect> after =
        alice.hear(BOB, new Report(alice.term(), new Incarnation(1), List.of(ended)));

    assertThat(Stage.runs(after)).extracting(OperationRequest::action).containsExactly(promote);
  }
}
