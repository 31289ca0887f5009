package ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.FenceOutcome.Ending;
import ha.fencing.VirtualFencer.Mood;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the order and timing of fencing events, in virtual time. */
class FenceMachineTest {
  private static final Duration NONE = Duration.ZERO;
  private static final Duration LONG = Duration.ofMinutes(3);

  private final VirtualFencer fencer = new VirtualFencer();

  @Test
  void nodeIsPoweredOnAfterThePowerOffIsConfirmed() {
    fencer.request(1, 7, FenceMode.REBOOT, "one");
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.1 order one",
            "0.2 one off",
            "0.2 off [1] life 7",
            "0.3 one on",
            "0.3 end [1] CONFIRMED DONE");
  }

  @Test
  void withdrawalDuringTheDelaySendsNoCommand() {
    fencer.request(1, 7, FenceMode.REBOOT, Duration.ofSeconds(10), Turns.ANY_TIME, "one");
    fencer.pass(Duration.ofSeconds(5));
    assertThat(fencer.withdraw(1, 7)).isTrue();
    fencer.pass(LONG);
    assertThat(fencer.news()).containsExactly("5.0 end [1] CANCELLED NOT_ASKED");
  }

  /** The power-off completes, and also ends the incarnation that was reachable before it. */
  @Test
  void lateWithdrawalPowersTheNodeOnAgain() {
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofMillis(150));
    assertThat(fencer.withdraw(1, 8)).isFalse();
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.1 order one",
            "0.2 one off",
            "0.5 off [1] life 8",
            "0.6 one on",
            "0.6 end [1] CONFIRMED DONE");
  }

  /** A node that rejoined earlier would lose power as a member. */
  @Test
  void fenceDoesNotEndWhileAPowerOffMayStillTakeEffect() {
    fencer.mood("one", Mood.LATE);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.withdraw(1, 8);
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.1 order one",
            "4.1 one off",
            "7.2 off [1] life 8",
            "7.3 one on",
            "7.3 end [1] CONFIRMED DONE");
  }

  @Test
  void newRequestMeanwhileRepeatsThePowerOff() {
    fencer.mood("one", Mood.LYING);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.withdraw(1, 7);
    fencer.pass(Duration.ofSeconds(3));
    assertThat(fencer.news()).containsExactly("0.1 order one");
    fencer.mood("one", Mood.WELL);
    fencer.request(2, 7, FenceMode.OFF, "one");
    fencer.pass(LONG);
    assertThat(fencer.end(2).ending()).isEqualTo(Ending.CONFIRMED);
    assertThat(fencer.isOn("one")).isFalse();
  }

  /** The link flaps while the device does not answer. */
  @Test
  void requestWithdrawnInTimeIsNotSuperseded() {
    fencer.mood("one", Mood.SILENT);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(1));
    assertThat(fencer.withdraw(1, 7)).isTrue();
    assertThat(fencer.withdraw(1, 7)).isFalse();
    fencer.request(2, 7, FenceMode.OFF, "one");
    fencer.mood("one", Mood.WELL);
    fencer.pass(LONG);
    assertThat(fencer.news())
        .startsWith("1.0 end [1] CANCELLED NOT_ASKED", "1.1 order one")
        .endsWith("1.2 end [2] CONFIRMED NOT_ASKED");
  }

  /** The second request inherits the first one's power-off, and its pending power-on. */
  @Test
  void supersedingFenceInheritsThePendingPowerOn() {
    fencer.mood("one", Mood.LATE);
    fencer.request(1, 7, FenceMode.REBOOT, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.request(2, 8, FenceMode.REBOOT, "one");
    fencer.withdraw(2, 8);
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.1 order one",
            "2.1 end [1] SUPERSEDED NOT_ASKED",
            "4.1 one off",
            "7.3 one on",
            "12.2 end [2] CANCELLED NOT_ASKED");
  }

  @Test
  void earlierIncarnationIsNotFencedForALaterOne() {
    fencer.request(1, 8, FenceMode.REBOOT, "one");
    fencer.pass(LONG);
    fencer.news();
    fencer.request(2, 7, FenceMode.REBOOT, "one");
    fencer.pass(LONG);
    assertThat(fencer.news()).containsExactly("180.0 end [2] STALE NOT_ASKED");
  }

  @Test
  void mergedRequestsUseTheShorterDelayAndStayOff() {
    fencer.request(1, 7, FenceMode.REBOOT, Duration.ofSeconds(10), Turns.ANY_TIME, "one");
    fencer.request(2, 7, FenceMode.OFF, "one");
    fencer.request(3, 7, FenceMode.OFF, "one");
    assertThat(fencer.withdraw(3, 7)).isTrue();
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.0 end [3] CANCELLED NOT_ASKED",
            "0.2 order one",
            "0.3 one off",
            "0.3 off [1, 2] life 7",
            "0.3 end [1, 2] CONFIRMED NOT_ASKED");
  }

  /** Both power supplies must be off at the same time, which a final reading verifies. */
  @Test
  void theNextLevelIsTriedWhenOneFails() {
    fencer.mood("one", Mood.SILENT);
    fencer.request(1, 7, FenceMode.OFF, "one", "two three");
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "5.1 order two",
            "5.1 order three",
            "5.2 two off",
            "5.2 three off",
            "5.5 off [1] life 7",
            "5.5 end [1] CONFIRMED NOT_ASKED");
  }

  @Test
  void ineffectivePowerOffsBackOffAndAreLimitedToTenPerHour() {
    fencer.mood("one", Mood.LYING);
    askEachMinute(1, 60);
    assertThat(fencer.news())
        .filteredOn(line -> line.contains("order"))
        .extracting(line -> (int) Double.parseDouble(line.split(" ")[0]))
        .containsExactly(0, 3, 9, 18, 60, 120, 240, 540, 1200, 2700);
    assertThat(fencer.end(30).summary())
        .as("why it failed is told until the next order")
        .contains("still-on", "the next power-off is allowed in 16 min");

    askEachMinute(61, 120);
    assertThat(fencer.news()).filteredOn(line -> line.contains("order")).hasSizeBetween(6, 10);
  }

  @Test
  void aDeviceThatFailsForTwoMinutesFencesSoonAfter() {
    fencer.mood("one", Mood.LYING);
    askEachMinute(1, 2);
    fencer.mood("one", Mood.WELL);
    askEachMinute(3, 5);
    assertThat(fencer.isOn("one")).isFalse();
  }

  @Test
  void failedCommandsDelayNeitherTheNextLevelNorTheFenceOfALaterIncarnation() {
    fencer.mood("one", Mood.LYING);
    askEachMinute(1, 10);
    fencer.request(11, 8, FenceMode.OFF, "one", "two");
    fencer.pass(Duration.ofSeconds(3));
    assertThat(fencer.end(11).ending()).isEqualTo(Ending.CONFIRMED);
  }

  @Test
  void fencesThatWorkedDoNotLengthenThePauseAfterOneThatFails() {
    for (int incarnation = 1; incarnation <= 7; incarnation++) {
      fencer.request(incarnation, incarnation, FenceMode.REBOOT, "one");
      fencer.pass(Duration.ofMinutes(1));
    }
    fencer.mood("one", Mood.FAILING);
    fencer.request(8, 8, FenceMode.OFF, "one");
    fencer.pass(Duration.ofMillis(300));
    fencer.mood("one", Mood.WELL);
    fencer.pass(Duration.ofSeconds(3));
    assertThat(fencer.isOn("one")).isFalse();
  }

  /** The turn in between belongs to the other node. */
  @Test
  void retryAfterABackoffWaitsForItsTurn() {
    fencer.mood("one", Mood.FAILING);
    fencer.request(1, 7, FenceMode.OFF, NONE, Turns.of(0, Duration.ofSeconds(2), NONE), "one");
    fencer.pass(Duration.ofSeconds(7));
    assertThat(fencer.news()).containsExactly("0.1 order one", "6.0 order one");
  }

  /** A leader retries at least this often. */
  private void askEachMinute(int first, int last) {
    for (int number = first; number <= last; number++) {
      fencer.request(number, 7, FenceMode.OFF, "one");
      fencer.pass(Duration.ofMinutes(1));
    }
  }

  /** Accounts are locked after some logins with a wrong password. */
  @Test
  void permanentFailureIsRetriedRarely() {
    fencer.mood("one", Mood.REFUSING);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(LONG);
    assertThat(fencer.end(1).ending()).isEqualTo(Ending.FAILED);
    assertThat(fencer.end(1).attempts()).hasSize(4);
  }

  /** The peer's device may have recovered at the same moment. */
  @Test
  void fenceWaitsForItsTurnAfterADeviceTimeout() {
    Turns turns = Turns.of(0, Duration.ofSeconds(3), NONE);
    fencer.mood("one", Mood.SILENT);
    fencer.request(1, 7, FenceMode.OFF, NONE, turns, "one");
    fencer.pass(Duration.ofSeconds(6));
    fencer.mood("one", Mood.WELL);
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("18.0 order one", "18.1 one off");
  }

  @Test
  void nodeThatIsKnownToBeOffIsLeftAlone() {
    fencer.mood("one", Mood.LYING);
    fencer.request(1, 7, FenceMode.REBOOT, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.step(new FenceEvent.Aborted(1, "ann says so"));
    fencer.pass(LONG);
    assertThat(fencer.news()).containsExactly("0.1 order one", "1.0 end [1] BROKEN_OFF NOT_ASKED");
  }

  /** The node must be known to be healthy before it regains disk access. */
  @Test
  void unfencingIsLeftToTheNode() {
    fencer.request(1, 7, FenceMode.REBOOT, "one fabric");
    fencer.pass(LONG);
    assertThat(fencer.isOn("one")).isTrue();
    assertThat(fencer.isOn("fabric")).isFalse();
    assertThat(fencer.end(1).on()).isEqualTo(FenceOutcome.OnPhase.DONE);
  }

  @Test
  void fenceThatSentNoCommandEndsWithTheDaemon() {
    fencer.request(1, 7, FenceMode.REBOOT, Duration.ofSeconds(3), Turns.ANY_TIME, "one");
    fencer.step(new FenceEvent.Closed());
    fencer.pass(LONG);
    assertThat(fencer.news()).containsExactly("0.0 end [1] CANCELLED NOT_ASKED");
  }
}
