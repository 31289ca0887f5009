package ha.fencing;

import static ha.fencing.TestTime.LONG;
import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.BmcFaults.Reply;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.plan.PlannedAction.FenceMode;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fencer over simulated BMCs: levels, delays, merging, the second phase. */
class FencerTest extends FencerFixture {
  FencerTest(@TempDir Path directory) throws IOException {
    super(directory);
  }

  /** The BMC has accepted the command, but its later report of "off" must be ignored. */
  @Test
  void runningAttemptIsAbortedImmediately() {
    first.faults(BmcFaults.lyingOne());

    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one)), spy);
    await().until(() -> first.bmc.powerCommands() == 1);
    assertThat(handle.cancel(Incarnation.UNKNOWN)).isFalse();

    handle.abort("ann says that bob is off");

    FenceOutcome end = spy.end();
    assertThat(end.took()).as("before the device times out").isLessThan(LONG.dividedBy(2));
    assertThat(end.ending()).isEqualTo(Ending.BROKEN_OFF);
    assertThat(end.summary()).contains("ann says that bob is off");
    assertThat(end.attempts().getLast().result().detail()).contains("interrupted");
    first.power.powerOff();
    assertThat(spy.off).isNotDone();
    // The BMC is available immediately, and the node's next incarnation can be fenced.
    first.faults(BmcFaults.NONE);
    first.power.powerOn();
    assertThat(
            fence(FenceSpy.request(8, FenceMode.OFF, NONE, LONG, List.of(one))).end().confirmed())
        .isTrue();
  }

  @Test
  void rebootConfirmsOffBeforeItSwitchesOn() {
    FenceSpy spy = fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one)));
    FenceOutcome off = spy.off.join();
    assertThat(off.on()).isEqualTo(OnPhase.PENDING);
    assertThat(off.confirmedBy()).containsExactly(one.id());
    FenceOutcome end = spy.end();
    assertThat(end.confirmed()).isTrue();
    assertThat(end.on()).isEqualTo(OnPhase.DONE);
    assertThat(first.power.offs()).isEqualTo(1);
    assertThat(first.power.ons()).isEqualTo(1);
  }

  /** A fabric device restores disk access only after the node has rejoined. */
  @Test
  void deviceThatTheNodeSwitchesOnItselfStaysOff() {
    FenceDevice fabric =
        (FenceDevice)
            Proxy.newProxyInstance(
                FenceDevice.class.getClassLoader(),
                new Class<?>[] {FenceDevice.class},
                (proxy, method, arguments) ->
                    method.getName().equals("unfences") ? true : method.invoke(two, arguments));
    FenceOutcome end =
        fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one, fabric))).end();
    assertThat(end.confirmed()).isTrue();
    assertThat(first.power.isOn()).isTrue();
    assertThat(second.power.isOn()).isFalse();
  }

  @Test
  void offStaysOff() {
    FenceOutcome end = fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(one))).end();
    assertThat(end.confirmed()).isTrue();
    assertThat(end.on()).isEqualTo(OnPhase.NOT_ASKED);
    assertThat(first.power.isOn()).isFalse();
  }

  @Test
  void onSwitchesOn() {
    first.power.powerOff();
    FenceSpy spy = fence(FenceSpy.request(7, FenceMode.ON, NONE, LONG, List.of(one)));
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(spy.off).isNotDone();
    assertThat(first.power.isOn()).isTrue();
  }

  /** The BMC of a node that must be powered on may not be reachable yet. */
  @Test
  void onIsTriedUntilTheDeadline() {
    first.power.powerOff();
    first.faults(BmcFaults.deadOne());
    FenceSpy spy = fence(FenceSpy.request(7, FenceMode.ON, NONE, LONG, List.of(one)));
    await().during(Duration.ofMillis(1300)).until(() -> !spy.finished.isDone());
    first.faults(BmcFaults.NONE);
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(first.power.isOn()).isTrue();
  }

  @Test
  void severalSuppliesAreAllOffThenAllOn() {
    FenceSpy spy = fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one, two)));
    FenceOutcome off = spy.off.join();
    assertThat(off.confirmedBy()).containsExactly(one.id(), two.id());
    assertThat(off.attempts()).extracting(FenceAttempt::step).contains(Step.VERIFY);
    assertThat(spy.end().on()).isEqualTo(OnPhase.DONE);
    assertThat(first.power.offs() + second.power.offs()).isEqualTo(2);
    assertThat(first.power.isOn() && second.power.isOn()).isTrue();
  }

  @Test
  void oneSupplyOfTwoIsNotEnough() {
    second.faults(BmcFaults.lyingOne());
    FenceDevice lying = FencerClock.withDeadline(two, "off", second::afterSomePolls);
    FenceOutcome end =
        timeOutAfter(2, FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(one, lying)));
    assertThat(end.confirmed()).isFalse();
    assertThat(end.confirmedBy()).isEmpty();
  }

  @Test
  void nextLevelIsTriedAfterAFailure() {
    FenceDevice dead = disconnectFirst();
    FenceOutcome end =
        fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(dead), List.of(two))).end();
    assertThat(end.confirmedBy()).containsExactly(two.id());
    assertThat(end.attempts())
        .extracting(a -> a.result().cause())
        .containsExactly(Cause.UNREACHABLE, Cause.OFF_CONFIRMED);
  }

  @Test
  void aBmcThatComesBackIsTriedAgainUntilTheDeadline() {
    FenceDevice dead = disconnectFirst();
    FenceSpy spy = fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(dead)));
    await().until(() -> clock.attempts.get() > 0);
    assertThat(spy.finished).isNotDone();
    first.faults(BmcFaults.NONE);
    assertThat(spy.end().confirmed()).isTrue();
  }

  @Test
  void failureSaysWhyPerDevice() {
    first.faults(BmcFaults.of(f -> f.wrongPassword = true));
    Deadline backOffs = Deadline.after(Duration.ofMillis(4 * 300));
    FenceOutcome end =
        timeOutAfter(5, FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(one)));
    assertThat(end.ending()).isEqualTo(Ending.FAILED);
    assertThat(end.summary())
        .startsWith("bob ")
        .contains("one: " + end.attempts().getLast().result().detail());
    assertThat(backOffs.passed()).as("no account is to be locked by repeated logins").isTrue();
    assertThat(end.attempts()).anyMatch(a -> a.result().cause() == Cause.BAD_PASSWORD);
  }

  /** Failed readings do not count toward the power-off limit, so a later fence still works. */
  @Test
  void onlyPowerCommandsCountAsOffs() {
    first.faults(BmcFaults.answering(Reply.POWER_STATE, IpmiCodes.UNSPECIFIED));
    FenceRequest request = FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(one));
    FenceOutcome end = timeOutAfter(4, request);
    assertThat(end.ending()).isEqualTo(Ending.FAILED);
    assertThat(end.attempts()).hasSizeGreaterThan(3);
    first.faults(BmcFaults.NONE);
    assertThat(fence(request).end().confirmed()).isTrue();
  }

  @Test
  void alreadyOffEndsTheDelay() {
    first.power.powerOff();
    FenceOutcome end = fence(FenceSpy.request(7, FenceMode.OFF, DELAY, LONG, List.of(one))).end();
    assertThat(end.confirmed()).isTrue();
    assertThat(end.took()).isLessThan(DELAY.dividedBy(2));
    assertThat(end.summary()).contains(FenceFact.OFF_BEFORE);
    assertThat(first.bmc.powerCommands()).as("the readings may be false").isEqualTo(1);
  }

  @Test
  void nothingIsSwitchedDuringTheDelayAndItCanBeCancelled() {
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(7, FenceMode.OFF, DELAY, LONG, List.of(one)), spy);
    await().during(Duration.ofMillis(300)).until(() -> first.bmc.powerCommands() == 0);
    assertThat(handle.cancel(Incarnation.UNKNOWN)).isTrue();
    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
    assertThat(spy.off).isNotDone();
    assertThat(handle.cancel(Incarnation.UNKNOWN)).isFalse();
    assertThat(first.power.isOn()).isTrue();
  }

  @Test
  void afterTheDelayCancelComesTooLate() {
    first.faults(BmcFaults.lyingOne());
    AtomicBoolean canceled = new AtomicBoolean();
    FenceDevice lying =
        FencerClock.withDeadline(one, "off", () -> Rig.endingPollsWhen(canceled::get));
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(
            FenceSpy.request(7, FenceMode.OFF, Duration.ofMillis(100), LONG, List.of(lying)), spy);
    await().until(() -> first.bmc.powerCommands() == 1);
    assertThat(handle.cancel(Incarnation.UNKNOWN)).isFalse();
    canceled.set(true);
    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
  }

  /** The node returned while its BMC was unreachable, and must not be fenced later. */
  @Test
  void cancelDuringAttemptsThatReachNothingEndsThem() {
    FenceDevice dead = disconnectFirst();
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(dead)), spy);
    await().pollDelay(Duration.ofMillis(500)).until(() -> true);
    handle.cancel(Incarnation.UNKNOWN);

    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
    first.faults(BmcFaults.NONE);
    await().during(Duration.ofSeconds(1)).until(() -> first.power.offs() == 0);
  }

  /** The link flaps while the BMC is unreachable. The second loss needs its own result. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void newRequestIsServedHoweverOftenTheFirstWasWithdrawn(int times) {
    FenceDevice dead = disconnectFirst();
    FenceRequest request = FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(dead));
    FenceSpy once = new FenceSpy();
    FenceHandle handle = fencer.fence(request, once);
    await().pollDelay(Duration.ofMillis(300)).until(() -> true);
    for (int i = 0; i < times; i++) {
      assertThat(handle.cancel(Incarnation.UNKNOWN)).isEqualTo(i == 0);
    }
    FenceSpy again = fence(request);
    assertThat(once.end().ending()).isEqualTo(Ending.CANCELLED);
    first.faults(BmcFaults.NONE);

    assertThat(again.end().confirmed()).isTrue();
  }

  /** A switch restarts: the BMC is unreachable, and the node is lost and returns twice. */
  @Test
  void returnedNodeIsNotPoweredOffWhenItsBmcAnswersAgain() {
    FenceDevice dead = disconnectFirst();
    FenceRequest request = FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(dead));
    FenceSpy once = new FenceSpy();
    FenceHandle handle = fencer.fence(request, once);
    await().pollDelay(Duration.ofMillis(300)).until(() -> true);
    handle.cancel(Incarnation.UNKNOWN);
    FenceSpy twice = new FenceSpy();
    FenceHandle again = fencer.fence(request, twice);
    again.cancel(Incarnation.UNKNOWN);
    first.faults(BmcFaults.NONE);

    assertThat(once.end().ending()).isEqualTo(Ending.CANCELLED);
    assertThat(twice.end().ending()).isEqualTo(Ending.CANCELLED);
    await().during(Duration.ofSeconds(1)).until(() -> first.power.offs() == 0);
  }

  @Test
  void sameIncarnationIsMergedAndTheShorterDelayHolds() {
    FenceSpy patient = fence(FenceSpy.request(7, FenceMode.REBOOT, DELAY, LONG, List.of(one)));
    FenceSpy hasty = fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(one)));
    assertThat(hasty.end().confirmed()).isTrue();
    assertThat(patient.end().confirmed()).isTrue();
    // OFF takes precedence, so that a caller who requested it never finds the node on.
    assertThat(patient.end().mode()).isEqualTo(FenceMode.OFF);
    assertThat(first.power.offs()).isEqualTo(1);
    assertThat(first.power.isOn()).isFalse();
  }

  @Test
  void oneOfTwoMergedRequestsIsWithdrawnAlone() {
    FenceSpy spy = new FenceSpy();
    FenceRequest request =
        FenceSpy.request(7, FenceMode.OFF, DELAY, DELAY.plus(LONG), List.of(one));
    fencer.fence(request, spy);
    FenceSpy other = new FenceSpy();
    FenceHandle handle = fencer.fence(request, other);
    assertThat(handle.cancel(Incarnation.UNKNOWN)).isTrue();
    assertThat(other.end().ending()).isEqualTo(Ending.CANCELLED);
    clock.skip(DELAY);
    assertThat(spy.end().confirmed()).isTrue();
  }

  @Test
  void laterIncarnationTakesOverAndIsConfirmedSeparately() {
    first.faults(BmcFaults.lyingOne());
    FenceSpy old = fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one)));
    await().until(() -> first.bmc.powerCommands() == 1);
    FenceSpy young = fence(FenceSpy.request(8, FenceMode.OFF, NONE, LONG, List.of(one)));
    completePowerOff();
    assertThat(young.end().confirmed()).isTrue();
    assertThat(young.end().incarnation().number()).isEqualTo(8);
    assertThat(old.end().incarnation().number()).isEqualTo(7);
    assertThat(first.power.ons()).isZero();
  }

  @Test
  void earlierIncarnationIsRefused() {
    assertThat(
            fence(FenceSpy.request(8, FenceMode.REBOOT, NONE, LONG, List.of(one)))
                .end()
                .confirmed())
        .isTrue();
    FenceOutcome stale =
        fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one))).end();
    assertThat(stale.ending()).isEqualTo(Ending.STALE);
    assertThat(first.power.offs()).isEqualTo(1);
  }

  /** The node returned after the power-off was sent. It is powered off and then on again. */
  @ParameterizedTest
  @EnumSource(
      value = FenceMode.class,
      names = {"OFF", "REBOOT"})
  void returnedNodeThatIsPoweredOffIsPoweredOnAgain(FenceMode mode) {
    first.faults(BmcFaults.lyingOne());
    FenceSpy spy = new FenceSpy();
    FenceHandle handle = fencer.fence(FenceSpy.request(7, mode, NONE, LONG, List.of(one)), spy);
    await().until(() -> first.bmc.powerCommands() == 1);
    assertThat(handle.cancel(new Incarnation(8))).isFalse();
    completePowerOff();

    FenceOutcome end = spy.end();
    assertThat(end.confirmed()).isTrue();
    assertThat(end.incarnation()).as("the life that was heard before").hasToString("8");
    assertThat(end.on()).isEqualTo(OnPhase.DONE);
    assertThat(first.power.isOn()).isTrue();
  }

  /** A superseding request inherits the pending power-on. */
  @Test
  void nextRequestPowersOnAfterASupersededOne() {
    first.faults(BmcFaults.lyingOne());
    fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one)));
    await().until(() -> first.bmc.powerCommands() == 1);
    FenceSpy next = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(8, FenceMode.REBOOT, NONE, LONG, List.of(one)), next);
    handle.cancel(new Incarnation(8));
    completePowerOff();

    assertThat(next.end().ending()).isEqualTo(Ending.CANCELLED);
    assertThat(first.power.offs()).isEqualTo(1);
    assertThat(first.power.isOn()).isTrue();
  }

  @Test
  void offsPerHourAreLimited() {
    for (int i = 1; i <= 3; i++) {
      FenceRequest request = FenceSpy.request(i, FenceMode.REBOOT, NONE, LONG, List.of(one));
      assertThat(fence(request).end().confirmed()).isTrue();
    }
    FenceOutcome end = fence(FenceSpy.request(4, FenceMode.REBOOT, NONE, LONG, List.of(one))).end();
    assertThat(end.ending()).isEqualTo(Ending.LIMITED);
    assertThat(first.power.offs()).isEqualTo(3);
  }

  /** The peer's device may have recovered at the same moment. */
  @Test
  void fenceWaitsForItsTurnIfTheDeviceDidNotAnswerAtFirst() {
    first.faults(BmcFaults.deadOne());
    Duration hour = Duration.ofHours(1);
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(
            new FenceRequest(
                new NodeName("bob"),
                new Incarnation(7),
                FenceMode.REBOOT,
                List.of(List.of(one)),
                NONE,
                new Turns(hour, hour, hour, Turns.PROMPT),
                LONG,
                "a test"),
            spy);
    await().during(Turns.PROMPT).until(() -> first.power.offs() == 0);
    first.faults(BmcFaults.NONE);
    await().during(Duration.ofSeconds(1)).until(() -> first.bmc.powerCommands() == 0);

    assertThat(handle.cancel(new Incarnation(7))).isTrue();
    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
    assertThat(first.power.offs()).isZero();
  }

  @Test
  void noDeviceMeansNoFence() {
    FenceOutcome end = fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of())).end();
    assertThat(end.ending()).isEqualTo(Ending.FAILED);
    assertThat(end.summary()).contains("no fence device");
  }

  @Test
  void oneSlowTargetDoesNotHoldUpAnother() {
    FenceDevice dead = disconnectFirst();
    FenceSpy slow = fence(FenceSpy.request(7, FenceMode.OFF, NONE, LONG, List.of(dead)));
    FenceSpy quick = new FenceSpy();
    fencer.fence(
        new FenceRequest(
            new NodeName("carol"),
            Rig.TARGET.incarnation(),
            FenceMode.OFF,
            List.of(List.of(two)),
            NONE,
            Turns.ANY_TIME,
            LONG,
            "a test"),
        quick);
    assertThat(quick.end().confirmed()).isTrue();
    assertThat(slow.finished).isNotDone();
    first.faults(BmcFaults.NONE);
    assertThat(slow.end().confirmed()).isTrue();
  }

  @Test
  void checkChangesNothing() {
    List<List<FenceDevice>> levels = List.of(List.of(one), List.of(two));
    NodeDeviceChecks check = fencer.check(new NodeName("bob"), levels, Deadline.after(LONG));
    assertThat(check.allWork()).isTrue();
    second.faults(BmcFaults.of(f -> f.wrongPassword = true));
    NodeDeviceChecks worse = fencer.check(new NodeName("bob"), levels, Deadline.after(LONG));
    assertThat(worse.allWork()).isFalse();
    assertThat(first.bmc.powerCommands() + second.bmc.powerCommands()).isZero();
  }
}
