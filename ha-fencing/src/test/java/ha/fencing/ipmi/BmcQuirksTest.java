package ha.fencing.ipmi;

import static ha.fencing.TestTime.LONG;
import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.BmcFaults.Reply;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.IpmiCodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests BMCs that deviate from the IPMI specification. */
class BmcQuirksTest {

  private final Rig rig;

  BmcQuirksTest(@TempDir Path directory) {
    rig = new Rig(directory);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  private FenceResult on() {
    return rig.device().on(Rig.TARGET, Deadline.after(LONG));
  }

  /** Otherwise, a temporarily busy BMC would exhaust the node's hourly power-off limit. */
  @Test
  void unreadablePowerStateDoesNotCountAsAPowerOff() {
    rig.faults(BmcFaults.answering(Reply.POWER_STATE, IpmiCodes.UNSPECIFIED));
    FenceResult result = rig.off();
    assertThat(result.cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(result.cause().mayHaveActed()).isFalse();
    assertThat(result.detail()).contains("no power command was sent", "0xff");
    assertThat(rig.bmc.powerCommands()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        IpmiCodes.NOT_IN_THIS_STATE,
        IpmiCodes.OK,
        IpmiCodes.UNSPECIFIED,
        IpmiCodes.NODE_BUSY
      })
  void powerUpThatIsRefusedOrForgottenIsRepeated(int code) {
    rig.power.powerOff();
    rig.bmc.refuseUps(1, code);
    assertThat(on().cause()).isEqualTo(Cause.ON_CONFIRMED);
    assertThat(rig.power.isOn()).isTrue();
  }

  @Test
  void powerOnSurvivesATemporarilyUnreadablePowerState() {
    rig.power.powerOff();
    rig.faults(BmcFaults.answering(Reply.POWER_STATE, IpmiCodes.UNSPECIFIED));
    Thread.ofVirtual().start(() -> wellAfter(Duration.ofMillis(700)));
    assertThat(on().cause()).isEqualTo(Cause.ON_CONFIRMED);
  }

  /** The next attempt would repeat the command, which restarts the countdown of some BMCs. */
  @Test
  void powerOffSurvivesATemporarilyUnreadablePowerState() {
    rig.faults(BmcFaults.of(f -> f.powerDropDelay = Duration.ofSeconds(1)));
    Thread.ofVirtual()
        .start(() -> {
          await().until(() -> rig.bmc.powerCommands() == 1);
          rig.faults(BmcFaults.answering(Reply.POWER_STATE, IpmiCodes.UNSPECIFIED));
          wellAfter(Duration.ofMillis(1500));
        });
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  private void wellAfter(Duration time) {
    await().pollDelay(time).until(() -> true);
    rig.faults(BmcFaults.NONE);
  }

  /** The BMC shares the host's network port, whose link resets. */
  @Test
  void waitsForABmcThatIsUnreachableAfterThePowerOff() {
    rig.faults(BmcFaults.of(f -> f.silentAfterOff = Duration.ofSeconds(3)));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.power.offs()).isEqualTo(1);
  }

  /** A power-on waits longer for a silent BMC than a power-off, which delays a takeover. */
  @Test
  void powerOnWaitsForAnUnreachableBmc() {
    rig.power.powerOff();
    rig.faults(BmcFaults.deadOne());
    Thread.ofVirtual().start(() -> wellAfter(Duration.ofSeconds(3)));
    IpmiSettings settings =
        rig.settings("admin").withTimes(Duration.ofSeconds(1), LONG, Duration.ZERO);
    assertThat(rig.device(settings).on(Rig.TARGET, Deadline.after(LONG)).cause())
        .isEqualTo(Cause.ON_CONFIRMED);
  }

  @ParameterizedTest
  @EnumSource(CipherSuitePolicy.class)
  void wrongChecksumsInASessionDoNotMatter(CipherSuitePolicy suite) {
    rig.faults(BmcFaults.of(f -> f.badChecksums = true));
    assertThat(
            rig.device(rig.settings("admin").with(suite))
                .off(Rig.TARGET, Deadline.after(LONG))
                .cause())
        .isEqualTo(Cause.OFF_CONFIRMED);
  }

  /** A repeated command would restart the BMC's countdown, so the power would never go off. */
  @ParameterizedTest
  @ValueSource(ints = {IpmiCodes.COMMAND_TIMEOUT, IpmiCodes.NO_RESPONSE, IpmiCodes.INITIALIZING})
  void powerDownThatTheBmcTimedOutOnIsNotRepeatedSoon(int code) {
    rig.faults(
        BmcFaults.of(f -> {
          f.powerDropDelay = Duration.ofSeconds(2);
          f.restartDrop = true;
          f.codes = Map.of(Reply.POWER_DOWN, code);
        }));
    assertThat(rig.off().cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(rig.bmc.powerCommands()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x01, 0x02, 0x09, 0x0a, 0x0d, 0x0f, 0x10, 0x11, 0x12, 0x7f})
  void suite3IsTriedAfterAnyRefusalOf17(int status) {
    rig.faults(
        BmcFaults.of(f -> {
          f.suites = Set.of(CipherSuite.SUITE_3);
          f.codes = Map.of(Reply.SUITE_REFUSED, status);
        }));
    FenceResult result = rig.off();
    assertThat(result.cause()).isEqualTo(Cause.OFF_CONFIRMED);
    assertThat(result.detail()).contains("suite 3");
  }

  @ParameterizedTest
  @ValueSource(ints = {IpmiCodes.PRIVILEGE_NOT_AVAILABLE, IpmiCodes.PRIVILEGE_EXCEEDS_LIMIT})
  void insufficientPrivilegeIsRecognizedByAnyOfItsCodes(int code) {
    rig.faults(BmcFaults.answering(Reply.PRIVILEGE_REFUSED, code));
    assertThat(rig.off().cause()).isEqualTo(Cause.PRIVILEGE);
  }
}
