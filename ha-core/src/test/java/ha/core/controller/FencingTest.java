package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.CAROL;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEffect.Fence;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.event.CoreEvent.FenceProgressed;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OwedPower;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the leader requests, retries and records fences. */
final class FencingTest {
  private static final String YAML =
      Samples.yaml(List.of(ALICE, BOB), "resources:\n  web: {agent: dummy}\n");
  private static final FenceProgress OFF =
      new FenceProgress.OffConfirmed("pdu", "read back", new Incarnation(1), true);
  private static final FenceProgress FAILED = new FenceProgress.Failed("pdu", "no answer");

  private final Stage alice = new Stage(ALICE, YAML);

  private Fence fenced() {
    return lose().getFirst();
  }

  private List<Fence> lose() {
    alice.plan =
        Samples.chain(
            new PlannedAction.Fence(BOB, FenceMode.REBOOT, Reason.of("lost", "bob is lost")),
            Samples.operation(WEB, "start", ALICE));
    alice.commit(new LedgerEntry.NodeLost(Samples.EPOCH, BOB, new Incarnation(1), "not heard"));
    alice.lead(ALICE);
    // This daemon has never seen bob, so it first waits for him.
    return Stage.of(Fence.class, alice.pass(Duration.ofSeconds(21)));
  }

  private List<ControllerEffect> progress(Fence fence, FenceProgress progress) {
    return alice.step(new FenceProgressed(fence.request(), progress));
  }

  @Test
  void waitsWhileTheDaemonMayRestart() {
    alice.restarting = Set.of(BOB);
    assertThat(lose()).isEmpty();
    assertThat(Stage.entries(alice.all)).noneMatch(LedgerEntry.FenceOrdered.class::isInstance);

    alice.restarting = Set.of();
    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofMillis(50)))).hasSize(1);
    assertThat(Stage.runs(alice.all)).isEmpty();
  }

  @Test
  void aRequestDoesNotWaitForARestart() {
    alice.restarting = Set.of(BOB);
    lose();
    var request =
        new OperatorOverride.FenceWanted(
            BOB, Optional.of(new Incarnation(1)), FenceMode.REBOOT, Optional.empty());
    alice.commit(
        new LedgerEntry.OverrideSet(Samples.EPOCH.plusSeconds(21), request, "root@alice", ""));
    alice.pass(Duration.ofSeconds(1));

    assertThat(Stage.of(Fence.class, alice.all)).hasSize(1);
  }

  @Test
  void isRecordedAndBegunOnce() {
    Fence fence = fenced();

    assertThat(fence.node()).isEqualTo(BOB);
    assertThat(fence.incarnation()).isEqualTo(new Incarnation(1));
    assertThat(Stage.entries(alice.all))
        .filteredOn(LedgerEntry.FenceOrdered.class::isInstance)
        .hasSize(1);
    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofSeconds(30)))).isEmpty();
    assertThat(Stage.runs(alice.all)).isEmpty();
  }

  /** A busy cluster may still use a plan from before the node was confirmed off. */
  @Test
  void outdatedPlanDoesNotFenceAConfirmedNodeAgain() {
    Fence fence = fenced();
    List<ControllerEffect> after = new ArrayList<>(progress(fence, OFF));
    after.addAll(progress(fence, new FenceProgress.OnEnded(true, "on read back")));
    assertThat(Stage.of(Fence.class, after)).isEmpty();
  }

  @Test
  void isRetriedWithGrowingPauses() {
    Fence fence = fenced();
    Duration before = Duration.ZERO;
    for (int attempt = 1; attempt <= 4; attempt++) {
      List<ControllerEffect> failed = progress(fence, FAILED);
      assertThat(Stage.entries(failed)).hasAtLeastOneElementOfType(LedgerEntry.FenceFailed.class);
      Duration waited = Duration.ZERO;
      List<Fence> next = List.of();
      while (next.isEmpty()) {
        waited = waited.plusMillis(500);
        next = Stage.of(Fence.class, alice.pass(Duration.ofMillis(500)));
      }
      assertThat(waited).isGreaterThan(before).isLessThanOrEqualTo(Duration.ofSeconds(60));
      before = waited;
      assertThat(next).singleElement().isNotEqualTo(fence);
      fence = next.getFirst();
    }
  }

  @Test
  void retryDelayIsAtMostOneMinute() {
    Fence fence = fenced();
    for (int attempt = 0; attempt < 12; attempt++) {
      progress(fence, FAILED);
      fence = Stage.of(Fence.class, alice.pass(Duration.ofSeconds(60))).getFirst();
    }
  }

  @Test
  void waitingResourcesStartOnceTheFenceIsConfirmed() {
    Fence fence = fenced();
    alice.plan = Samples.plan(Samples.operation(WEB, "start", ALICE));

    List<ControllerEffect> confirmed = progress(fence, OFF);
    List<ControllerEffect> again = progress(fence, OFF);

    assertThat(Stage.entries(confirmed))
        .hasSize(2)
        .hasAtLeastOneElementOfType(LedgerEntry.FenceConfirmed.class);
    assertThat(Stage.runs(confirmed)).hasSize(1);
    assertThat(Stage.entries(again)).isEmpty();
  }

  /** With many nodes, each commit takes as long as the fence itself. */
  @Test
  void failoverDoesNotWaitForTheCommitOfThePowerOn() {
    Fence fence = fenced();
    alice.plan = Samples.plan(Samples.operation(WEB, "start", ALICE));
    alice.commits = false;
    List<ControllerEffect> off = progress(fence, OFF);
    List<ControllerEffect> on = progress(fence, new FenceProgress.OnEnded(true, "on"));

    List<ControllerEffect> recorded =
        alice.committed(Stage.forAgreement(AgreementEvent.Append.class, off).getFirst());

    assertThat(Stage.runs(recorded)).hasSize(1);
    assertThat(OwedPower.isOwed(alice.controller().record(), BOB)).isTrue();

    int decisions = alice.decisions;
    alice.committed(Stage.forAgreement(AgreementEvent.Append.class, on).getFirst());
    assertThat(alice.decisions).isEqualTo(decisions);
    assertThat(Stage.of(Fence.class, alice.all)).containsExactly(fence);
  }

  @Test
  void entriesOfOneStepAreOneBatch() {
    Stage leader = new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB, CAROL), ""));
    leader.plan =
        Samples.plan(
            new PlannedAction.Fence(BOB, FenceMode.REBOOT, Reason.of("lost", "bob is lost")),
            new PlannedAction.Fence(CAROL, FenceMode.REBOOT, Reason.of("lost", "carol is lost")));
    leader.commit(new LedgerEntry.NodeLost(Samples.EPOCH, BOB, new Incarnation(1), "not heard"));
    leader.commit(new LedgerEntry.NodeLost(Samples.EPOCH, CAROL, new Incarnation(1), "not heard"));
    leader.lead(ALICE);
    leader.pass(Duration.ofSeconds(21));

    assertThat(Stage.forAgreement(AgreementEvent.Append.class, leader.all))
        .singleElement()
        .satisfies(batch ->
            assertThat(batch.entries())
                .hasSize(2)
                .hasOnlyElementsOfType(LedgerEntry.FenceOrdered.class));
  }

  /** The fencing daemon died between power-off and power-on. The node is recorded as off. */
  @Test
  void nextLeaderPowersTheNodeOn() {
    progress(fenced(), OFF);
    alice.plan = Plan.EMPTY;

    Fence on = Stage.of(Fence.class, alice.lead(ALICE)).getFirst();
    assertThat(on.node()).isEqualTo(BOB);
    assertThat(on.mode()).isEqualTo(FenceMode.ON);

    progress(on, new FenceProgress.OnEnded(true, "on"));
    assertThat(Stage.of(Fence.class, alice.lead(ALICE))).isEmpty();
  }

  @Test
  void nodePoweredOnByAnEarlierTermIsLeftAlone() {
    progress(fenced(), OFF);
    alice.plan = Plan.EMPTY;
    Fence on = Stage.of(Fence.class, alice.lead(ALICE)).getFirst();
    progress(on, new FenceProgress.Withdrawn("bob is being switched on already"));

    alice.step(new ControllerEvent.PowerEnded(BOB, Optional.empty()));

    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofSeconds(5)))).isEmpty();
  }

  @Test
  void failedPowerOnIsLeftToTheAdministrator() {
    progress(fenced(), OFF);
    alice.plan = Plan.EMPTY;
    Fence on = Stage.of(Fence.class, alice.lead(ALICE)).getFirst();
    progress(on, new FenceProgress.OnEnded(false, "no answer"));

    assertThat(OwedPower.staysOff(alice.controller().record(), BOB)).contains("no answer");
    assertThat(Stage.of(Fence.class, alice.lead(ALICE))).isEmpty();
    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofMinutes(5)))).isEmpty();
  }

  @Test
  void nodeThatMustStayOffIsNotPoweredOn() {
    progress(fenced(), new FenceProgress.OffConfirmed("pdu", "off", new Incarnation(1), false));
    alice.plan = Plan.EMPTY;

    assertThat(Stage.of(Fence.class, alice.lead(ALICE))).isEmpty();
  }

  /** A technician may be working inside the server. */
  @Test
  void nodeInMaintenanceIsNotPoweredOn() {
    progress(fenced(), OFF);
    alice.plan = Plan.EMPTY;
    OperatorOverride handsOff = new OperatorOverride.NodeMaintenance(BOB, Optional.empty());
    alice.commit(new LedgerEntry.OverrideSet(Samples.EPOCH, handsOff, "root@alice", "new fan"));

    assertThat(Stage.of(Fence.class, alice.lead(ALICE))).isEmpty();
    alice.commit(
        new LedgerEntry.OverrideLifted(Samples.EPOCH, handsOff.key(), "root@alice", "done"));
    assertThat(Stage.of(Fence.class, alice.all).getLast().mode()).isEqualTo(FenceMode.ON);
  }

  /** Actions that wait for a fence run only in a plan made after the node is recorded as off. */
  @Test
  void actionsThatWaitForAFenceRunOnlyInALaterPlan() {
    Fence fence = fenced();

    alice.commits = false;
    assertThat(Stage.runs(progress(fence, OFF))).isEmpty();
    assertThat(Stage.runs(alice.pass(Duration.ofSeconds(30)))).isEmpty();

    // The entry is committed, but the new plan is identical and still waits for the fence.
    alice.commits = true;
    alice.committed(Stage.forAgreement(AgreementEvent.Append.class, alice.all).getLast());
    assertThat(Stage.runs(alice.all)).isEmpty();
  }

  @Test
  void fenceOfALiveNodeListsTheInterruptedResources() {
    alice.lead(ALICE, BOB);
    ResourceId db = new ResourceId("db");
    report(Samples.result(Samples.operation(WEB, "start", BOB), OcfExitCode.OK, Samples.EPOCH), 1);
    report(Samples.result(Samples.operation(db, "start", BOB), OcfExitCode.OK, Samples.EPOCH), 2);
    alice.plan =
        Samples.plan(
            new PlannedAction.Fence(
                BOB, FenceMode.REBOOT, Reason.of("stop", "stop of web failed")));
    report(Samples.result(Samples.operation(WEB, "stop", BOB), 1, Samples.EPOCH), 3);

    assertThat(Stage.entries(alice.all))
        .filteredOn(LedgerEntry.FenceOrdered.class::isInstance)
        .extracting(entry -> ((LedgerEntry.FenceOrdered) entry).reason())
        .containsExactly("stop of web failed; this interrupts db, web");
  }

  @Test
  void resourcesAtRiskAreReportedDuringAForcedStop() {
    alice.lead(ALICE);
    for (ResourceId running : List.of(WEB, new ResourceId("db"))) {
      OperationRecord started =
          Samples.result(Samples.operation(running, "start", ALICE), OcfExitCode.OK, Samples.EPOCH);
      alice.step(new CoreEvent.OperationEnded(Optional.empty(), started));
    }

    alice.step(new CoreEvent.StopForced(WEB, "stop timed out"));

    assertThat(Stage.entries(alice.all))
        .filteredOn(LedgerEntry.Noted.class::isInstance)
        .extracting(entry -> ((LedgerEntry.Noted) entry).text())
        .contains(
            "stop of web on alice: stop timed out; the stop is now forced. If that fails too, the"
                + " node may be fenced, which interrupts db");
  }

  private void report(OperationRecord result, long version) {
    alice.hear(
        BOB,
        new ControllerMessage.Report(
            alice.term(),
            new Incarnation(1),
            List.of(
                new ControllerMessage.Change.OperationEnded(version, Optional.empty(), result))));
  }

  @Test
  void leaderFinishesItsFencesBeforeItAsksToBeFenced() {
    alice.plan =
        Samples.plan(
            new PlannedAction.Fence(CAROL, FenceMode.REBOOT, Reason.of("lost", "carol is lost")),
            new PlannedAction.Fence(ALICE, FenceMode.REBOOT, Reason.of("stop", "a stop failed")));
    List<ControllerEffect> first = alice.lead(ALICE, BOB);
    first.addAll(alice.pass(Duration.ofSeconds(21)));

    Fence fence = Stage.of(Fence.class, first).getFirst();
    assertThat(fence.node()).isEqualTo(CAROL);
    assertThat(Stage.forAgreement(AgreementEvent.OwnFenceRequired.class, first)).isEmpty();

    List<ControllerEffect> off = progress(fence, FAILED);
    assertThat(Stage.forAgreement(AgreementEvent.OwnFenceRequired.class, off)).isNotEmpty();
    assertThat(Stage.of(Fence.class, alice.all)).extracting(Fence::node).doesNotContain(ALICE);
    assertThat(Stage.entries(alice.all))
        .as("else the others would take it for one that was lost")
        .filteredOn(LedgerEntry.Noted.class::isInstance)
        .extracting(entry -> ((LedgerEntry.Noted) entry).text())
        .contains("alice asks to be fenced: a stop failed");
  }

  @Test
  void ignoresTheResultOfAnOlderRequest() {
    Fence first = fenced();
    progress(first, FAILED);
    Fence second = Stage.of(Fence.class, alice.pass(Duration.ofSeconds(60))).getFirst();

    assertThat(progress(first, OFF)).isEmpty();
    alice.plan = Plan.EMPTY;
    assertThat(Stage.entries(progress(second, OFF))).isNotEmpty();
  }

  @Test
  void ignoresTheFenceResultOfAnEarlierTerm() {
    Fence old = fenced();
    alice.lead(ALICE);

    assertThat(Stage.entries(progress(old, OFF))).isEmpty();
  }

  @Test
  void manualConfirmationAbortsTheRunningFence() {
    Fence fence = fenced();
    alice.plan = Plan.EMPTY;

    List<ControllerEffect> effects = alice.commit(word(new Incarnation(1)));

    assertThat(Stage.of(CoreEffect.AbortFence.class, effects))
        .extracting(CoreEffect.AbortFence::request)
        .containsExactly(fence.request());
    assertThat(Stage.entries(effects))
        .filteredOn(LedgerEntry.Noted.class::isInstance)
        .singleElement()
        .asString()
        .contains("bob was aborted: root@alice confirmed");
    assertThat(Stage.entries(progress(fence, OFF))).isEmpty();
    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofMinutes(5)))).isEmpty();
  }

  @Test
  void manualConfirmationEndsTheRetries() {
    Fence fence = fenced();
    progress(fence, FAILED);
    alice.plan = Plan.EMPTY;

    List<ControllerEffect> effects = alice.commit(word(new Incarnation(1)));

    assertThat(Stage.of(CoreEffect.AbortFence.class, effects)).isEmpty();
    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofMinutes(5)))).isEmpty();
  }

  private static LedgerEntry word(Incarnation of) {
    return new LedgerEntry.FenceConfirmed(
        Samples.EPOCH, BOB, of, "", "root@alice", "pulled the plug");
  }

  @Test
  void isNotRepeatedWithoutALease() {
    Fence fence = fenced();
    progress(fence, FAILED);
    alice.mayAct = false;

    assertThat(Stage.of(Fence.class, alice.pass(Duration.ofMinutes(2)))).isEmpty();
  }

  @Test
  void secondFenceOfTheSameNodeIsRecordedAgain() {
    Fence fence = fenced();
    alice.plan = Plan.EMPTY;
    progress(fence, OFF);
    alice.commit(new LedgerEntry.NodeLost(Samples.EPOCH, BOB, new Incarnation(2), "not heard"));
    alice.plan =
        Samples.plan(
            new PlannedAction.Fence(BOB, FenceMode.OFF, Reason.of("lost", "bob is lost again")));
    List<ControllerEffect> effects =
        alice.commit(
            new LedgerEntry.NodeLost(Samples.EPOCH, BOB, new Incarnation(2), "still not heard"));

    assertThat(Stage.of(Fence.class, effects))
        .singleElement()
        .extracting(Fence::incarnation)
        .isEqualTo(new Incarnation(2));
    assertThat(Stage.entries(alice.all))
        .filteredOn(LedgerEntry.FenceOrdered.class::isInstance)
        .hasSize(2);
  }
}
