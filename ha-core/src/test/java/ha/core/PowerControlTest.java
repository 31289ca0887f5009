package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.api.replica.PeerFencing;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.core.controller.state.Now;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OwedPower;
import ha.model.ledger.Position;
import ha.model.ledger.StaysOff;
import ha.model.plan.PlannedAction.FenceMode;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which node fences, how often, and whether the fenced node is powered on again. */
final class PowerControlTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final NodeName DAVE = new NodeName("dave");
  private static final Incarnation INCARNATION = new Incarnation(1);
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration A_WHILE = Duration.ofSeconds(4);

  private static Bus cluster(NodeName... nodes) {
    StringBuilder yaml = new StringBuilder("cluster: {name: test}\nnodes:\n");
    for (int i = 0; i < nodes.length; i++) {
      yaml.append("  %s: {links: [10.0.0.%d], fence: [pdu]}\n".formatted(nodes[i], i + 1));
    }
    yaml.append("fence-devices: {pdu: {agent: fence_apc}}\nresources: {web: {agent: dummy}}\n");
    Bus bus = new Bus(yaml.toString(), List.of(nodes));
    bus.decider = Scheduler::decide;
    bus.pass(A_WHILE);
    assertThat(bus.leader()).isEqualTo(ALICE);
    return bus;
  }

  private static void order(Bus bus, Order order) {
    order(bus, order, A_WHILE);
  }

  private static void order(Bus bus, Order order, Duration wait) {
    bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    bus.pass(wait);
  }

  private static void report(Bus bus, FenceProgress progress) {
    bus.step(ALICE, new CoreEvent.FenceProgressed(bus.fenced.getFirst().request(), progress));
    bus.pass(A_WHILE);
  }

  private static void checked(Bus bus, NodeName by, NodeName target, boolean good) {
    var check = new FenceCheckResult(by, new DeviceId("pdu"), target, good, NOW, "checked");
    bus.step(by, new CoreEvent.AttributeSet(check.attribute(), Optional.of(check.value())));
    bus.pass(Duration.ofSeconds(1));
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "REBOOT"})
  void theSurvivorOfTwoDoesNotRepeatTheFenceThatItRanAsLeader(FenceMode mode) {
    Bus bus = cluster(ALICE, BOB);
    order(bus, new Order.FenceOrder(BOB, mode, "a test"));
    bus.silent.add(BOB);
    report(
        bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, mode == FenceMode.REBOOT));
    assertThat(bus.fenced)
        .filteredOn(fence -> fence.node().equals(BOB))
        .extracting(CoreEffect.Fence::mode)
        .containsExactly(mode);
    assertThat(bus.leader()).isEqualTo(ALICE);
  }

  /** The leader loses its quorum before the device has confirmed, and fences again as survivor. */
  @Test
  void aNodeThatIsToStayOffIsNotRebootedByTheSurvivorOfTwo() {
    Bus bus = cluster(ALICE, BOB);
    order(bus, new Order.FenceOrder(BOB, FenceMode.OFF, "new disks"));
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    assertThat(bus.fenced)
        .filteredOn(fence -> fence.node().equals(BOB))
        .hasSize(2)
        .allMatch(fence -> fence.mode() == FenceMode.OFF);
  }

  @Test
  void anEarlierPowerOnByTheNextLeaderDoesNotCountForALaterFence() {
    Bus bus = cluster(ALICE, BOB, CAROL, DAVE, new NodeName("erin"));
    bus.core(BOB)
        .controller()
        .step(
            new ControllerEvent.PowerEnded(CAROL, Optional.empty()),
            new Now(new MonoTime(A_WHILE.toNanos()), NOW, true, false));
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, true));

    bus.silent.add(ALICE);
    bus.pass(A_WHILE);

    assertThat(bus.core(BOB).controller().isLeading()).isTrue();
    assertThat(bus.fenced)
        .filteredOn(fence -> fence.node().equals(CAROL))
        .extracting(CoreEffect.Fence::mode)
        .containsExactly(FenceMode.REBOOT, FenceMode.ON);
  }

  @Test
  void aFenceThatIsConfirmedBetweenTwoTermsIsNotRepeated() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, true));
    bus.silent.remove(BOB);
    bus.pass(A_WHILE);
    ClusterRecord record = bus.core(ALICE).controller().record();
    assertThat(OwedPower.isOwed(record, CAROL)).isTrue();

    report(bus, new FenceProgress.OnEnded(true, "on"));
    assertThat(OwedPower.isOwed(bus.core(ALICE).controller().record(), CAROL)).isFalse();
    assertThat(bus.fenced).hasSize(1);
  }

  @Test
  void aConfirmationStopsThePowerOnOfANodeThatIsFencedAlready() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, true));
    assertThat(bus.brokenOff).isEmpty();

    order(bus, new Order.FenceConfirmOrder(CAROL, "I am working on it"));
    assertThat(bus.brokenOff).containsExactly(bus.fenced.getFirst().request());
    report(bus, new FenceProgress.OnEnded(false, "broken off"));
    assertThat(bus.fenced).hasSize(1);
  }

  @Test
  void aFencedNodeThatIsBootingGetsThePowerOffThatAnAdministratorRequests() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, true));
    report(bus, new FenceProgress.OnEnded(true, "on"));

    order(bus, new Order.FenceOrder(CAROL, FenceMode.OFF, "it is in a reboot loop"));
    bus.fenced.removeFirst();
    assertThat(bus.fenced).extracting(CoreEffect.Fence::mode).containsExactly(FenceMode.OFF);
    report(bus, new FenceProgress.OffConfirmed("pdu", "off", INCARNATION, false));
    report(bus, new FenceProgress.OnEnded(false, "it stays off"));
    assertThat(bus.fenced).hasSize(1);
    assertThat(bus.core(ALICE).controller().record().overrides()).isEmpty();
  }

  @Test
  void aLostNodeStaysOffAfterTheRequestHasExpired() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    order(bus, new Order.FenceOrder(ALICE, FenceMode.OFF, "smoke"), Duration.ZERO);
    bus.stepClock(Duration.ofHours(1));
    bus.pass(A_WHILE);
    assertThat(bus.fenced).extracting(CoreEffect.Fence::mode).containsExactly(FenceMode.OFF);
  }

  @Test
  void theClusterIsNotSettledUntilACancelledFenceHasEnded() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    order(bus, new Order.FenceOrder(BOB, FenceMode.REBOOT, "x"));
    bus.stepClock(Duration.ofHours(1));
    order(bus, new Order.CleanupOrder(Optional.empty(), Optional.empty(), ""));
    assertThat(bus.calledOff).containsExactly(bus.fenced.getFirst().request());
    assertThat(bus.core(ALICE).controller().isSettled()).isFalse();
    report(bus, new FenceProgress.Withdrawn("nothing was sent"));
    assertThat(bus.core(ALICE).controller().isSettled()).isTrue();
  }

  /** The device has confirmed the fence, and the survivor's term is not open yet. */
  @Test
  void aConfirmationJustBeforeTheSurvivorLeadsKeepsItsPeerOff() {
    Bus bus = cluster(ALICE, BOB);
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    long request =
        bus.fenced.stream().filter(f -> f.node().equals(BOB)).findFirst().orElseThrow().request();
    Incarnation incarnation = bus.core(ALICE).controller().record().node(BOB).incarnation();
    var off = new FenceProgress.OffConfirmed("pdu", "off", incarnation, true);
    bus.step(ALICE, new CoreEvent.FenceProgressed(request, off));
    order(bus, new Order.FenceConfirmOrder(BOB, "I am working on it"));
    assertThat(bus.brokenOff).contains(request);
    assertThat(StaysOff.byAdministrator(bus.core(ALICE).controller().record(), BOB)).isTrue();
  }

  /** A fence that is canceled too late would power its node on again. */
  @Test
  void aConfirmationStopsAFenceThatWasCanceled() {
    Bus bus = cluster(ALICE, BOB);
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    long request =
        bus.fenced.stream().filter(f -> f.node().equals(BOB)).findFirst().orElseThrow().request();
    bus.silent.clear();
    bus.pass(Duration.ofSeconds(1));
    assertThat(bus.calledOff).contains(request);
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    bus.brokenOff.clear();

    order(bus, new Order.FenceConfirmOrder(BOB, "I am working on it"));

    assertThat(bus.brokenOff).contains(request);
  }

  @Test
  void aLaterRequestForARebootDoesNotReplaceOneToStayOff() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    order(bus, new Order.FenceOrder(BOB, FenceMode.OFF, "smoke"));
    order(bus, new Order.FenceOrder(BOB, FenceMode.REBOOT, "it hangs"));
    assertThat(StaysOff.isRequested(bus.core(ALICE).controller().record(), BOB)).isTrue();
  }

  @Test
  void aRequestToStayOffThatExpiredUnexecutedAppliesToALaterFence() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    order(bus, new Order.FenceOrder(BOB, FenceMode.OFF, "smoke"));
    bus.stepClock(Duration.ofHours(1));
    order(bus, new Order.CleanupOrder(Optional.empty(), Optional.empty(), ""));
    report(bus, new FenceProgress.Withdrawn("nothing was sent"));
    assertThat(bus.core(ALICE).controller().record().overrides()).isEmpty();
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    assertThat(bus.fenced).hasSize(2);
    assertThat(bus.fenced.getLast().mode()).isEqualTo(FenceMode.OFF);
    ClusterRecord record = bus.core(ALICE).controller().record();
    Incarnation next = new Incarnation(Long.MAX_VALUE);
    var rebooted = new LedgerEntry.NodeLeft(NOW, BOB, next);
    assertThat(StaysOff.isRequested(record.apply(record.position(), rebooted), BOB)).isFalse();
  }

  @Test
  void aDaemonDoesNotExitWhileItsPowerOffIsPending() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    bus.silent.remove(CAROL);
    bus.step(ALICE, new CoreEvent.LeaveRequested());
    bus.pass(Duration.ofSeconds(30));
    assertThat(bus.left).isEmpty();
    report(bus, new FenceProgress.Withdrawn("nothing was sent"));
    bus.pass(A_WHILE);
    assertThat(bus.left).containsExactly(ALICE);
  }

  @Test
  void aLeaderThatNobodyCanFenceRefusesTheRequest() {
    Bus bus = cluster(ALICE);
    Order order = new Order.FenceOrder(ALICE, FenceMode.REBOOT, "x");
    long call = bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    assertThat(bus.answers(call).getFirst().body()).contains("no other node can fence alice");
    assertThat(bus.core(ALICE).controller().record().overrides()).isEmpty();
  }

  /** Alice's power-off for bob is still with the BMC when bob leads with carol. */
  @Test
  void aNodeThatWasJustExcludedDelaysItsOwnPowerOffs() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    bus.silent.remove(BOB);
    bus.silent.add(ALICE);
    bus.pass(A_WHILE);
    assertThat(bus.core(BOB).controller().isLeading()).isTrue();
    assertThat(bus.fenced)
        .filteredOn(fence -> fence.node().equals(ALICE))
        .singleElement()
        .matches(fence -> fence.delay().compareTo(Turns.LATENESS.minus(A_WHILE)) > 0);
  }

  @Test
  void aRestartedDaemonDoesNotPowerOnANodeThatAnAdministratorHasConfirmedOff() {
    ClusterRecord record =
        ClusterRecord.EMPTY.apply(
            Position.START,
            new LedgerEntry.FenceConfirmed(NOW, BOB, INCARNATION, "", "root@alice", "x"));
    List<CoreEffect> out = new ArrayList<>();
    var restore = new AgreementEffect.RestorePeer(BOB, INCARNATION, List.of());
    assertThat(
            new OpenFences(() -> true)
                .restore(restore, new PeerFencing(Optional.empty(), record, NOW), out))
        .contains(new AgreementEvent.PowerRestored(BOB, false));
    assertThat(out).isEmpty();
  }

  /** A new daemon has no memory of the earlier fences; only the cluster state has. */
  @ParameterizedTest(name = "{0} power-offs {1} min ago: {2}")
  @CsvSource({"8, 5, REBOOT", "9, 5, OFF", "9, 61, REBOOT"})
  void theTenthPowerOffInAnHourIsFinal(int earlier, int minutes, FenceMode expected) {
    ClusterRecord record = ClusterRecord.EMPTY;
    Instant then = NOW.minus(Duration.ofMinutes(minutes));
    for (int incarnation = 1; incarnation <= earlier; incarnation++) {
      var off =
          new LedgerEntry.FenceConfirmed(
              then, BOB, new Incarnation(incarnation), "pdu", "cluster", FenceFact.SWITCHED);
      record = record.apply(Position.START, off);
    }
    List<CoreEffect> out = new ArrayList<>();
    new OpenFences(() -> true)
        .begin(
            new AgreementEffect.FencePeer(
                BOB, new Incarnation(99), Duration.ZERO, Turns.ANY_TIME, "lost"),
            new PeerFencing(Optional.empty(), record, NOW),
            out);
    assertThat(((CoreEffect.Fence) out.getLast()).mode()).isEqualTo(expected);
  }

  @Test
  void theMemberThatReachesTheDeviceTakesOverAndFences() {
    Bus bus = cluster(ALICE, BOB, CAROL, DAVE);
    checked(bus, BOB, DAVE, false);
    checked(bus, CAROL, DAVE, true);
    bus.silent.add(DAVE);
    bus.pass(A_WHILE);
    assertThat(bus.leader()).isEqualTo(ALICE);

    checked(bus, ALICE, DAVE, false);
    assertThat(bus.leader()).isEqualTo(CAROL);
    assertThat(bus.said).anyMatch(line -> line.startsWith("carol: fencing dave"));
  }

  @Test
  void afterAFailedAttemptAMemberWithoutACheckResultGetsItsTurn() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.Failed("pdu", "no answer"));
    assertThat(bus.leader()).isEqualTo(BOB);
  }

  @Test
  void theLeaderStaysIfNoMemberReachesTheDevice() {
    Bus bus = cluster(ALICE, BOB, CAROL);
    checked(bus, ALICE, CAROL, false);
    checked(bus, BOB, CAROL, false);
    bus.silent.add(CAROL);
    bus.pass(A_WHILE);
    report(bus, new FenceProgress.Failed("pdu", "no answer"));
    assertThat(bus.leader()).isEqualTo(ALICE);
  }
}
