package ha.fencing;

import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.device.FenceDevice;
import ha.fencing.redfish.RedfishFixture;
import ha.fencing.redfish.sim.RedfishQuirk;
import ha.model.Incarnation;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Complete fences over Redfish. */
class RedfishFencerTest extends RedfishFixture {
  private final FencerClock clock = new FencerClock(FencerSettings.DEFAULT);
  private final Fencer fencer = clock.fencer;
  private final FenceSpy spy = new FenceSpy();

  @AfterEach
  void stop() {
    fencer.close();
  }

  private FenceHandle fence(FenceMode mode, FenceDevice device) {
    return fencer.fence(FenceSpy.request(7, mode, Duration.ZERO, LONG, List.of(device)), spy);
  }

  @Test
  void aRebootEndsWithThePowerOn() {
    enable(RedfishQuirk.REFUSES_EARLY_POWER_ON);
    fence(FenceMode.REBOOT, device());
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(bmc.commands()).containsExactly("ForceOff", "On", "On");
    assertThat(power.isOn()).isTrue();
  }

  @Test
  void aCommandThatActsAfterTheTimeoutIsNoticed() {
    Duration timeout = Duration.ofSeconds(4);
    bmc.behavior.powerOffDelay = timeout;
    fence(FenceMode.OFF, clock.afterLogin(device(), timeout, timeout));
    assertThat(spy.end().confirmed()).isTrue();
    assertThat(power.isOn()).isFalse();
  }

  @Test
  void aFenceThatIsCanceledDuringASlowLoginSendsNothing() {
    bmc.behavior.responseTime = Duration.ofSeconds(1);
    int before = bmc.requests();
    FenceHandle handle = fence(FenceMode.REBOOT, device());
    await().until(() -> bmc.requests() > before);
    handle.cancel(new Incarnation(8));
    bmc.behavior.responseTime = Duration.ZERO;
    assertThat(spy.end().ending()).isEqualTo(FenceOutcome.Ending.CANCELLED);
    await().during(Duration.ofSeconds(2)).until(() -> bmc.commands().isEmpty());
  }
}
