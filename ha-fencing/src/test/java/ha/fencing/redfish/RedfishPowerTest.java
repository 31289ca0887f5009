package ha.fencing.redfish;

import static ha.fencing.TestTime.await;
import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.TestTime;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.Rig;
import ha.fencing.redfish.sim.RedfishQuirk;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only readings of Off after a power-off command confirm a fence. */
class RedfishPowerTest extends RedfishFixture {
  /** These take longer than the two seconds for which an unconfirmed Off must last. */
  private static final int POLLS = 15;

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "NOT_READY",
        "UNLICENSED_SYSTEMS",
        "NO_FORCE_OFF",
        "SECOND_SYSTEM",
        "SECOND_PAGE",
        "READ_ONLY",
        "IGNORES_COMMANDS",
        "BUSY_FOR_COMMANDS"
      })
  void aPowerCycleWorksDespite(RedfishQuirk quirk) {
    enable(quirk);
    FenceDevice device = device();
    assertResult(check(device), Cause.ON_CONFIRMED, "power on");
    assertThat(bmc.commands()).isEmpty();
    assertResult(off(device, LONG), Cause.OFF_CONFIRMED, "confirmed");
    assertThat(power.isOn()).isFalse();
    assertResult(device.on(Rig.TARGET, Deadline.after(LONG)), Cause.ON_CONFIRMED, "confirmed");
    assertThat(power.isOn()).isTrue();
    assertThat(bmc.commands()).containsOnly("ForceOff", "On").containsOnlyOnce("ForceOff");
    await().until(() -> bmc.openSessions() == 0);
  }

  @ParameterizedTest
  @EnumSource(names = {"ANSWERS_WITH_TASK", "CONFLICT_WHEN_OFF", "INVALID_FOR_STATE"})
  void aNodeThatIsOffStillGetsTheCommand(RedfishQuirk quirk) {
    enable(quirk);
    power.powerOff();
    assertResult(off(device(), LONG), Cause.ALREADY_OFF, "already off");
    assertThat(bmc.commands()).containsExactly("ForceOff");
  }

  @ParameterizedTest
  @CsvSource({"DROPS_RESPONSE, TIMEOUT", "BUSY_FOR_COMMANDS, BUSY", "READ_ONLY, PRIVILEGE"})
  void offWithoutADeliveredCommandIsNoProof(RedfishQuirk quirk, Cause cause) {
    enable(quirk);
    power.powerOff();
    AtomicInteger readings = new AtomicInteger();
    bmc.behavior.systemFilter =
        json -> {
          readings.incrementAndGet();
          return json;
        };
    // A deadline that passed during a command would change the cause.
    Deadline deadline = TestTime.expiringWhen(() -> readings.get() >= POLLS);
    assertThat(device().off(Rig.TARGET, deadline).cause()).isEqualTo(cause);
  }

  @ParameterizedTest
  @EnumSource(names = {"ANSWERS_WITH_TASK", "OPENBMC_EARLY_OFF"})
  void aSlowPowerOffIsAwaitedAndMeasured(RedfishQuirk quirk) {
    enable(quirk);
    bmc.behavior.powerOffDelay = Duration.ofSeconds(2);
    bmc.behavior.responseTime = Duration.ofMillis(50);
    FenceResult result = off(device(), LONG);
    assertThat(power.isOn()).isFalse();
    assertThat(result.latency().orElseThrow()).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    assertThat(bmc.commands()).containsExactly("ForceOff");
  }

  @Test
  void theCheckRecognizesOpenBmcWithAnotherManagerId() {
    enable(RedfishQuirk.OPENBMC_EARLY_OFF, RedfishQuirk.RENAMED_MANAGER);
    bmc.behavior.powerOffDelay = Duration.ofSeconds(2);
    FenceDevice device = device();
    assertResult(check(device), Cause.ON_CONFIRMED, "power on");
    assertResult(off(device, LONG), Cause.OFF_CONFIRMED, "confirmed");
    assertThat(power.isOn()).isFalse();
  }

  @Test
  void anAcceptedCommandIsNoProof() {
    enable(RedfishQuirk.IGNORES_COMMANDS);
    AtomicBoolean readBack = new AtomicBoolean();
    bmc.behavior.systemFilter =
        json -> {
          readBack.set(!bmc.commands().isEmpty());
          return json;
        };
    // A fixed number of requests could take so long that the command is due again.
    Deadline earliest = Deadline.after(Duration.ofSeconds(3));
    Deadline deadline = TestTime.expiringWhen(() -> readBack.get() && earliest.passed());
    assertResult(device().off(Rig.TARGET, deadline), Cause.STILL_ON, "still On");
    assertThat(bmc.commands()).containsExactly("ForceOff");
  }

  @ParameterizedTest(name = "readings {0} to {1}, settle {2}")
  @CsvSource({"1, 1, 0s", "1, 3, 0s", "2, 3, 0s", "1, 5, 2s"})
  void falseReadingsConfirmNothing(int first, int last, String settle) {
    AtomicInteger readings = new AtomicInteger();
    bmc.behavior.powerOffDelay = Duration.ofMillis(1500);
    bmc.behavior.systemFilter =
        json -> {
          int number = readings.incrementAndGet();
          return (number >= first && number <= last) ? withState(json, "\"Off\"") : json;
        };
    assertThat(off(device("settle", settle), LONG).off()).isTrue();
    assertThat(power.isOn()).isFalse();
  }

  private static String withState(String json, String value) {
    return json.replaceFirst("\"PowerState\":\"\\w+\"", "\"PowerState\":" + value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "\"Paused\"", "\"Standby\"", "not JSON"})
  void noOtherStateCountsAsOff(String value) {
    AtomicInteger wrong = new AtomicInteger(4);
    bmc.behavior.systemFilter =
        json -> (power.isOn() || wrong.getAndDecrement() <= 0) ? json : withState(json, value);
    assertThat(off(device(), LONG).off()).isTrue();
    assertThat(wrong).as("three real readings follow the wrong ones").hasValue(-3);
  }

  @Test
  void nothingIsSwitchedIfTheStateCannotBeRead() {
    bmc.behavior.systemFilter = _ -> "";
    assertResult(
        device().off(Rig.TARGET, afterRequests(POLLS)), Cause.UNREACHABLE, "no valid power state");
    assertThat(bmc.commands()).isEmpty();
  }

  @Test
  void permissionIsQueriedBetweenTheHandshakeAndTheCommand() {
    AtomicInteger waiting = new AtomicInteger();
    FenceResult result =
        device()
            .off(
                Rig.TARGET,
                Deadline.after(LONG),
                () -> {
                  waiting.set(bmc.connections() - bmc.requests());
                  return false;
                });
    assertThat(result).isEqualTo(FenceResult.unwanted());
    assertThat(waiting).hasValue(1);
    assertThat(bmc.commands()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "REQUIRES_IF_MATCH, 0, CANCELLED",
    "REDIRECTS, 0, CANCELLED",
    "BUSY_FOR_COMMANDS, 1, CANCELLED",
    "DROPS_RESPONSE, 1, TIMEOUT"
  })
  void everyRepetitionNeedsPermission(RedfishQuirk quirk, int commands, Cause cause) {
    enable(quirk, RedfishQuirk.IGNORES_COMMANDS);
    AtomicInteger queries = new AtomicInteger();
    Deadline deadline =
        cause == Cause.TIMEOUT
            ? TestTime.expiringWhen(() -> queries.get() > 3)
            : Deadline.after(LONG);
    assertThat(device().off(Rig.TARGET, deadline, () -> queries.incrementAndGet() == 1).cause())
        .isEqualTo(cause);
    assertThat(bmc.commands()).hasSize(commands);
  }

  @Test
  void aRefusedCommandIsRepeated() {
    power.powerOff();
    enable(RedfishQuirk.INVALID_FOR_STATE);
    assertThat(device().on(Rig.TARGET, Deadline.after(LONG)).success()).isTrue();
    assertResult(off(device(), LONG), Cause.OFF_CONFIRMED, "confirmed");
    assertThat(bmc.commands()).containsExactly("On", "ForceOff", "ForceOff");
  }

  @Test
  void aFailureAfterTheCommandReportsThatItMayStillAct() {
    FenceResult result =
        device()
            .off(
                Rig.TARGET,
                Deadline.after(LONG),
                () -> {
                  bmc.renewCertificate();
                  return true;
                });
    assertResult(result, Cause.FAILED, "the power-off command was sent");
  }

  @Test
  void aHangingControllerEndsAtTheDeadline() {
    bmc.behavior.responseTime = LONG;
    Deadline generous = Deadline.after(Duration.ofSeconds(9));
    assertThat(off(device(), Duration.ofSeconds(1)).cause()).isEqualTo(Cause.UNREACHABLE);
    assertThat(generous.passed()).isFalse();
  }

  @Test
  void theWarmUpCompletesAFence() {
    assertResult(RedfishWarmUp.run(), Cause.OFF_CONFIRMED, "confirmed");
  }
}
