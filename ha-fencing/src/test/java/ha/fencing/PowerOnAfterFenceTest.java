package ha.fencing;

import static ha.fencing.TestTime.LONG;
import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.model.Incarnation;
import ha.model.plan.PlannedAction.FenceMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the power-on of a fenced node whose BMC has become unreachable. */
class PowerOnAfterFenceTest {
  private static final Duration NONE = Duration.ZERO;

  private final FencerClock clock = new FencerClock(FencerSettings.DEFAULT);
  private final Fencer fencer = clock.fencer;
  private final AtomicInteger powerOns = new AtomicInteger();

  private final Rig rig;
  private final FenceDevice one;

  PowerOnAfterFenceTest(@TempDir Path directory) {
    rig = new Rig(directory);
    one = rig.device();
  }

  @AfterEach
  void stop() {
    fencer.close();
    rig.close();
  }

  @Test
  void failedOnPhaseIsReportedAndNotFatal() {
    FenceSpy spy = losingItsBmcWhenOff(Integer.MAX_VALUE);
    await().until(() -> powerOns.get() > 0);
    clock.skip(LONG);
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(spy.end().on()).isEqualTo(OnPhase.FAILED);
  }

  /** The BMC is unreachable for longer than the timeout of one attempt. */
  @Test
  void switchingOnIsRepeatedForAsLongAsTheFenceMayLast() {
    FenceSpy spy = losingItsBmcWhenOff(1);
    await().until(() -> powerOns.get() > 1);
    assertThat(spy.finished).isNotDone();

    rig.faults(BmcFaults.NONE);
    assertThat(spy.end().on()).isEqualTo(OnPhase.DONE);
    assertThat(rig.power.isOn()).isTrue();
  }

  /** A node that had rejoined by then would lose power as a member. */
  @Test
  void deviceActionAfterTheDeadlineIsNoticed() {
    rig.faults(BmcFaults.of(f -> f.powerDropDelay = Duration.ofSeconds(4)));
    FenceSpy spy = new FenceSpy();
    FenceDevice late = clock.afterLogin(one, Duration.ofSeconds(3), Duration.ofMillis(3500));
    fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(late)), spy);
    assertThat(spy.end().confirmed()).isTrue();
    int offs = rig.power.offs();
    await().during(Duration.ofSeconds(4)).until(() -> rig.power.isOn() && rig.power.offs() == offs);
  }

  /** This applies even if the BMC ignored the first command. */
  @Test
  void anOrderThatWasWithdrawnTooLateIsNotRepeated() {
    rig.faults(BmcFaults.lyingOne());
    AtomicBoolean canceled = new AtomicBoolean();
    FenceDevice lying =
        FencerClock.withDeadline(one, "off", () -> Rig.endingPollsWhen(canceled::get));
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(lying)), spy);
    await().until(() -> rig.bmc.powerCommands() == 1);
    handle.cancel(new Incarnation(8));
    canceled.set(true);

    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
    rig.faults(BmcFaults.NONE);
    await().during(Duration.ofSeconds(1)).until(() -> rig.power.offs() == 0);
  }

  private FenceSpy losingItsBmcWhenOff(int shortAttempts) {
    FenceDevice device =
        FencerClock.withDeadline(
            one,
            "on",
            () ->
                Deadline.after(
                    powerOns.incrementAndGet() <= shortAttempts ? Duration.ofMillis(100) : LONG));
    FenceSpy spy = new FenceSpy();
    fencer.fence(
        FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(device)),
        new FenceProgress() {
          @Override
          public void offConfirmed(FenceOutcome soFar) {
            rig.faults(BmcFaults.deadOne());
            spy.offConfirmed(soFar);
          }

          @Override
          public void finished(FenceOutcome outcome) {
            spy.finished(outcome);
          }
        });
    return spy;
  }
}
