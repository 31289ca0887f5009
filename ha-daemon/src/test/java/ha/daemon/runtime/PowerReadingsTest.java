package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.Fencer;
import ha.fencing.FencerSettings;
import ha.fencing.NodeCheck;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class PowerReadingsTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Duration AMPLE = Duration.ofMinutes(1);

  /** Is only ever read. */
  private static final class Outlet implements FenceDevice {
    private final DeviceId id;
    private volatile PowerState power = PowerState.ON;
    private boolean unfences;

    Outlet(String name) {
      id = new DeviceId(name);
    }

    @Override
    public DeviceId id() {
      return id;
    }

    @Override
    public boolean unfences() {
      return unfences;
    }

    @Override
    public Duration timeout() {
      return AMPLE;
    }

    @Override
    public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
      throw new AssertionError("switched off");
    }

    @Override
    public FenceResult on(Target target, Deadline deadline) {
      throw new AssertionError("switched on");
    }

    @Override
    public FenceResult status(Target target, Deadline deadline) {
      return FenceResult.read(power, "");
    }

    @Override
    public FenceResult monitor(Target target, Deadline deadline) {
      return status(target, deadline);
    }
  }

  private final Outlet left = new Outlet("left");
  private final Outlet right = new Outlet("right");
  private List<List<FenceDevice>> levels = List.of(List.of(left, right));
  private BooleanSupplier speaks = () -> true;
  private final PowerReadings readings = new PowerReadings(_ -> speaks.getAsBoolean());

  private List<Cause> check() {
    try (Fencer fencer = new Fencer(FencerSettings.DEFAULT, (_, _) -> {})) {
      NodeCheck found = fencer.check(BOB, levels, Deadline.after(AMPLE));
      return readings.judged(BOB, levels, found.devices()).stream()
          .map(one -> one.result().cause())
          .toList();
    }
  }

  private boolean isOffWithoutPower() {
    left.power = PowerState.OFF;
    right.power = PowerState.OFF;
    return isOff();
  }

  private boolean isOff() {
    return readings.isOff(new Target(BOB, new Incarnation(1)), levels, AMPLE);
  }

  @Test
  void aNodeIsOffWhenAllItsSuppliesAre() {
    check();
    assertThat(isOff()).isFalse();
    left.power = PowerState.OFF;
    assertThat(isOff()).isFalse();
    assertThat(isOffWithoutPower()).isTrue();
  }

  @Test
  void devicesThatNeverReadItAsOnAreNotBelieved() {
    assertThat(isOffWithoutPower()).isFalse();
    speaks = () -> false;
    assertThat(check()).containsOnly(Cause.ALREADY_OFF);
    assertThat(isOff()).isFalse();
  }

  @Test
  void norAreThoseOfNewDefinitions() {
    check();
    levels = List.of(List.of(left));
    assertThat(isOffWithoutPower()).isFalse();
  }

  @Test
  void aDeviceThatCallsALivingNodeOffFailsAndIsNotBelievedAnyMore() {
    check();
    right.power = PowerState.OFF;
    assertThat(check()).containsExactly(Cause.ON_CONFIRMED, Cause.BAD_CONFIGURATION);
    assertThat(isOffWithoutPower()).isFalse();
  }

  @Test
  void aNodeThatIsSwitchedOnDuringTheCheckIsNoFaultOfItsDevice() {
    right.power = PowerState.OFF;
    speaks =
        () -> {
          right.power = PowerState.ON;
          return true;
        };
    assertThat(check()).containsExactly(Cause.ON_CONFIRMED, Cause.ALREADY_OFF);
  }

  @Test
  void aNodeThatIsCutOffFromItsDisksMayWellLive() {
    right.unfences = true;
    check();
    assertThat(isOffWithoutPower()).isFalse();
    left.power = PowerState.ON;
    assertThat(check()).containsExactly(Cause.ON_CONFIRMED, Cause.ALREADY_OFF);
  }
}
