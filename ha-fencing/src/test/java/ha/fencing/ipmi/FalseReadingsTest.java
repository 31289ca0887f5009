package ha.fencing.ipmi;

import static ha.fencing.TestTime.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.Fencer;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.PowerState;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.model.DeviceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A BMC that takes a while to cut the power, and reports off for a running host. */
class FalseReadingsTest {

  private final MemoryPower power = new MemoryPower(true);
  private final AtomicInteger readings = new AtomicInteger();
  private final SimulatedBmc bmc;
  private final Path password;
  private volatile IntPredicate isFalse = _ -> false;

  FalseReadingsTest(@TempDir Path directory) {
    password = Rig.secret(directory, "password", Rig.PASSWORD);
    PowerSwitch misreading =
        new PowerSwitch() {
          @Override
          public void powerOff() {
            power.powerOff();
          }

          @Override
          public void powerOn() {
            power.powerOn();
          }

          @Override
          public boolean isOn() {
            return !isFalse.test(readings.incrementAndGet()) && power.isOn();
          }
        };
    bmc = SimulatedBmc.of(misreading, BmcUser.administrator("admin", Rig.PASSWORD)).start();
    bmc.faults(BmcFaults.of(f -> f.powerDropDelay = Duration.ofSeconds(2)));
  }

  @AfterEach
  void stop() {
    bmc.close();
  }

  private IpmiDevice device(Duration settle) {
    IpmiSettings settings = IpmiSettings.of("127.0.0.1", bmc.port(), "admin", password);
    return new IpmiDevice(new DeviceId("bmc"), settings.withTimes(LONG, LONG, settle));
  }

  @ParameterizedTest(name = "reading {0}")
  @ValueSource(ints = {1, 2})
  void oneFalseReadingConfirmsNothing(int number) {
    isFalse = reading -> reading == number;
    assertThat(device(Duration.ZERO).off(Rig.TARGET, Deadline.after(LONG)).cause())
        .isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(power.isOn()).isFalse();
  }

  @Test
  void settleAppliesToANodeThatSeemsOffAlready() {
    isFalse = reading -> reading <= 3;
    assertThat(device(Duration.ofSeconds(3)).off(Rig.TARGET, Deadline.after(LONG)).off()).isTrue();
    assertThat(power.isOn()).isFalse();
  }

  @Test
  void twoFalseReadingsAreNotSustained() {
    isFalse = reading -> reading <= 2;
    assertThat(
            Fencer.readSustained(
                    Rig.TARGET, List.of(device(Duration.ZERO)), Duration.ZERO, Deadline.after(LONG))
                .power())
        .isEqualTo(PowerState.ON);
  }
}
