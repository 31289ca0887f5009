package ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.FenceDevice;
import ha.fencing.ipmi.IpmiDevice;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.plan.PlannedAction.FenceMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the power-on of a fenced node whose BMC has become unreachable. */
class PowerOnAfterFenceTest {
  private static final Duration NONE = Duration.ZERO;
  private static final Duration LONG = Duration.ofSeconds(30);

  private final Fencer fencer = new Fencer(FencerSettings.DEFAULT, (node, attempt) -> {});
  private final Rig rig;
  private final FenceDevice one;

  PowerOnAfterFenceTest(@TempDir Path directory) {
    rig = new Rig(directory);
    one =
        new IpmiDevice(
            new DeviceId("one"),
            rig.settings("admin").withTimes(Duration.ofSeconds(1), Duration.ofSeconds(3), NONE));
  }

  @AfterEach
  void stop() {
    fencer.close();
    rig.close();
  }

  @Test
  void failedOnPhaseIsReportedAndNotFatal() {
    FenceSpy spy = losingItsBmcWhenOff(Duration.ofSeconds(5));
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(spy.end().on()).isEqualTo(OnPhase.FAILED);
  }

  /** The BMC is unreachable for longer than the timeout of one attempt. */
  @Test
  void switchingOnIsRepeatedForAsLongAsTheFenceMayLast() {
    FenceSpy spy = losingItsBmcWhenOff(LONG);
    spy.off.join();
    await().during(Duration.ofSeconds(4)).until(() -> !spy.finished.isDone());
    rig.faults(BmcFaults.NONE);
    assertThat(spy.end().on()).isEqualTo(OnPhase.DONE);
    assertThat(rig.power.isOn()).isTrue();
  }

  /** A node that had rejoined by then would lose power as a member. */
  @Test
  void deviceActionAfterTheDeadlineIsNoticed() {
    rig.faults(BmcFaults.of(f -> f.powerDropDelay = Duration.ofSeconds(4)));
    FenceSpy spy = new FenceSpy();
    Duration tooShort = Duration.ofMillis(3500);
    fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, tooShort, List.of(one)), spy);
    assertThat(spy.end().confirmed()).isTrue();
    int offs = rig.power.offs();
    await().during(Duration.ofSeconds(4)).until(() -> rig.power.isOn() && rig.power.offs() == offs);
  }

  /** This applies even if the BMC ignored the first command. */
  @Test
  void anOrderThatWasWithdrawnTooLateIsNotRepeated() {
    rig.faults(BmcFaults.lyingOne());
    FenceSpy spy = new FenceSpy();
    FenceHandle handle =
        fencer.fence(FenceSpy.request(7, FenceMode.REBOOT, NONE, LONG, List.of(one)), spy);
    await().until(() -> rig.bmc.powerCommands() == 1);
    handle.cancel(new Incarnation(8));

    assertThat(spy.end().ending()).isEqualTo(Ending.CANCELLED);
    rig.faults(BmcFaults.NONE);
    await().during(Duration.ofSeconds(1)).until(() -> rig.power.offs() == 0);
  }

  private FenceSpy losingItsBmcWhenOff(Duration timeout) {
    FenceSpy spy = new FenceSpy();
    fencer.fence(
        FenceSpy.request(7, FenceMode.REBOOT, NONE, timeout, List.of(one)),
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
