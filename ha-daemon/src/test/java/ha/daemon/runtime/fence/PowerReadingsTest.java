package ha.daemon.runtime.fence;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.identity.DeviceFault;
import ha.core.identity.PowerLevel;
import ha.daemon.runtime.config.ConfigLoader;
import ha.fencing.Fencer;
import ha.fencing.FencerSettings;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.membership.agreement.AgreementEvent.PeerPowerChecked.Power;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PowerReadingsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Duration AMPLE = Duration.ofMinutes(1);

  /** A device that only reports the power state. */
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
      return power == PowerState.UNKNOWN
          ? FenceResult.failed(Cause.BUSY, "no session is free")
          : FenceResult.read(power, "");
    }

    @Override
    public FenceResult monitor(Target target, Deadline deadline) {
      return status(target, deadline);
    }
  }

  private final Outlet left = new Outlet("left");
  private final Outlet right = new Outlet("right");
  private final List<FenceDevice> level = List.of(left, right);
  private BooleanSupplier speaks = () -> true;
  @AutoClose private final Fencer fencer = new Fencer(FencerSettings.DEFAULT, (_, _) -> {});
  private final FenceCheckRounds rounds =
      new FenceCheckRounds(
          ALICE, (_, _) -> {}, _ -> Optional.empty(), () -> Instant.EPOCH, _ -> {});
  private final DeviceIdentities identities =
      new DeviceIdentities(ALICE, Optional.empty(), rounds, _ -> {});
  private PowerReadings readings =
      new PowerReadings(fencer, _ -> speaks.getAsBoolean(), identities)
          .of(defined("fence_apc", "pdu-1"), Map.of());

  private Definitions defined(String agent, String address) {
    String yaml =
        """
        cluster: {name: test}
        nodes: {bob: {links: [127.0.0.2], fence: [[left, right]]}}
        fence-devices:
          left: {agent: %s, ip: %s, plug: '1'}
          right: {agent: %1$s, ip: %2$s, plug: '2'}
        """
            .formatted(agent, address);
    return ConfigLoader.recorded(yaml).orElseThrow();
  }

  private List<Cause> check() {
    return readings.check(BOB, List.of(level)).stream().map(one -> one.result().cause()).toList();
  }

  private void both(PowerState power) {
    left.power = power;
    right.power = power;
  }

  private boolean isOff(Duration within) {
    return readings.isOff(new Target(BOB, new Incarnation(1)), level, Duration.ZERO, within);
  }

  private boolean isBelieved() {
    return !readings.believed(BOB, List.of(level)).isEmpty();
  }

  @Test
  void deviceWithoutAPowerStateCountsAsRefusingAndNotAsDead() {
    assertThat(readings.power(BOB, List.of(level))).isEqualTo(Power.ON);
    both(PowerState.UNKNOWN);
    assertThat(readings.power(BOB, List.of(level))).isEqualTo(Power.REFUSED);
  }

  @Test
  void aDeviceThatReportsOffWhileThisNodeRunsIsNotItsBmc() {
    check();
    PowerLevel suspect = PowerLevel.all(defined("fence_apc", "pdu-1")).getFirst();
    DeviceFault fault = DeviceFault.of(DeviceFault.Kind.STOPPED_SENDER, ALICE);
    identities.store().update(suspect, evidence -> evidence.failed(fault));
    check();
    assertThat(isBelieved()).isFalse();

    speaks = () -> false;
    both(PowerState.OFF);
    check();
    assertThat(isBelieved()).isTrue();
  }

  @Test
  void aNodeIsOffWhenAllItsSuppliesAre() {
    check();
    assertThat(isOff(AMPLE)).isFalse();
    left.power = PowerState.OFF;
    assertThat(check()).containsExactly(Cause.ALREADY_OFF, Cause.ON_CONFIRMED);
    assertThat(isOff(AMPLE)).isFalse();
    right.power = PowerState.OFF;
    assertThat(isOff(AMPLE)).isTrue();
  }

  @Test
  void deviceIsNotQueriedIfTooLittleTimeRemains() {
    check();
    both(PowerState.OFF);
    assertThat(isOff(Duration.ofNanos(1))).isFalse();
  }

  @Test
  void offReadingIsIgnoredIfTheDeviceNeverReportedOn() {
    both(PowerState.OFF);
    speaks = () -> false;
    assertThat(check()).containsOnly(Cause.ALREADY_OFF);
    assertThat(isOff(AMPLE)).isFalse();
    assertThat(isBelieved()).isTrue();
  }

  @Test
  void deviceThatReportsARunningNodeOffIsDistrustedUntilItReportsOn() {
    check();
    both(PowerState.OFF);
    assertThat(check()).containsOnly(Cause.BAD_CONFIGURATION);
    assertThat(isOff(AMPLE)).isFalse();

    speaks = () -> false;
    assertThat(check()).containsOnly(Cause.BAD_CONFIGURATION);
    assertThat(isBelieved()).isFalse();

    both(PowerState.ON);
    assertThat(check()).containsOnly(Cause.ON_CONFIRMED);
    assertThat(isBelieved()).isTrue();
  }

  @Test
  void changedLevelIsTrustedOnceAllItsSuppliesReportOn() {
    both(PowerState.OFF);
    check();
    readings = readings.of(defined("fence_apc", "pdu-1"), Map.of());
    assertThat(isBelieved()).isFalse();
    readings = readings.of(defined("fence_apc", "pdu-2"), Map.of());
    left.power = PowerState.ON;
    check();
    assertThat(isBelieved()).isFalse();
    right.power = PowerState.ON;
    check();
    assertThat(isBelieved()).isTrue();
  }

  @Test
  void fenceDummyMayReportARunningNodeOff() {
    readings = readings.of(defined("fence_dummy", "none"), Map.of());
    both(PowerState.OFF);
    assertThat(check()).containsOnly(Cause.ALREADY_OFF);
  }

  @Test
  void powerOnDuringTheCheckIsNotADeviceFault() {
    assertThat(checkWhileOffBecomes(PowerState.ON)).containsOnly(Cause.ON_CONFIRMED);
  }

  @Test
  void checkFailsIfASuspiciousOffReadingCannotBeVerified() {
    assertThat(checkWhileOffBecomes(PowerState.UNKNOWN)).containsOnly(Cause.BUSY);
    assertThat(isBelieved()).isTrue();
  }

  private List<Cause> checkWhileOffBecomes(PowerState power) {
    both(PowerState.OFF);
    speaks =
        () -> {
          both(power);
          return true;
        };
    return check();
  }

  @Test
  void fabricFenceDoesNotProveThatTheNodeIsOff() {
    readings = readings.of(defined("fence_scsi", "san, unfence: 'true'"), Map.of());
    right.unfences = true;
    check();
    both(PowerState.OFF);
    assertThat(check()).containsOnly(Cause.ALREADY_OFF);
    assertThat(isOff(AMPLE)).isFalse();
  }
}
