package ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.FenceOutcome.Ending;
import ha.fencing.VirtualFencer.Mood;
import ha.model.Incarnation;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests which evidence a fence accepts as proof that a node is off. Runs in virtual time. */
class PowerProofTest {
  private static final Duration DELAY = Duration.ofSeconds(15);
  private static final Duration LONG = Duration.ofMinutes(3);

  private final VirtualFencer fencer = new VirtualFencer();

  private void fenceWithRankOne(FenceMode mode) {
    fencer.request(1, 7, mode, DELAY, Turns.of(1, DELAY, Duration.ZERO), "one");
  }

  @Test
  void falseReadingsForASecondDoNotEndTheDelay() {
    fencer.misread(Duration.ofSeconds(1));
    fenceWithRankOne(FenceMode.OFF);
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("15.1 order one", "15.2 one off", "15.2 off [1] life 7");
  }

  @Test
  void settleAppliesToReadingsDuringTheDelay() {
    fencer.settle(Duration.ofSeconds(30));
    fencer.misread(Duration.ofSeconds(14));
    fenceWithRankOne(FenceMode.OFF);
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("15.1 order one");
  }

  @Test
  void sustainedOffEndsTheDelayButThePowerOffIsStillSent() {
    fencer.misread(LONG);
    fenceWithRankOne(FenceMode.OFF);
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("2.6 order one", "2.7 one off", "2.7 off [1] life 7");
  }

  @Test
  void powerOnWaitsForAPowerOffWhoseEffectWasNotSeen() {
    fencer.losePower("one");
    fencer.request(1, 7, FenceMode.REBOOT, "one");
    fencer.pass(LONG);
    assertThat(fencer.news())
        .containsExactly(
            "0.1 order one", "0.2 off [1] life 7", "12.2 one on", "12.2 end [1] CONFIRMED DONE");
  }

  @Test
  void aFalseReadingAfterAFailedPowerOffConfirmsNothing() {
    fencer.mood("one", Mood.LYING);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.withdraw(1, 7);
    fencer.misread(Duration.ofSeconds(3));
    fencer.pass(LONG);
    assertThat(fencer.end(1).ending()).isEqualTo(Ending.CANCELLED);
  }

  @Test
  void aFalseReadingDoesNotConfirmTwoSuppliesAsOff() {
    fencer.request(1, 7, FenceMode.OFF, "one two");
    fencer.pass(LONG);
    assertThat(fencer.end(1).attempts())
        .filteredOn(attempt -> attempt.step() == FenceAttempt.Step.VERIFY)
        .hasSize(6);
  }

  @Test
  void powerIsReadWhileTheLimitPausesPowerOffs() {
    fencer.mood("one", Mood.LYING);
    for (int number = 1; number <= 22; number++) {
      fencer.request(number, 7, FenceMode.OFF, "one");
      fencer.pass(Duration.ofMinutes(1));
    }
    assertThat(fencer.end(22).ending()).isEqualTo(Ending.LIMITED);
    fencer.losePower("one");
    fencer.request(23, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(3));
    assertThat(fencer.end(23).ending()).isEqualTo(Ending.CONFIRMED);
  }

  /** The node and its BMC had no power; the BMC is back long before this node's next turn. */
  @Test
  void powerIsReadBetweenTurns() {
    fencer.mood("one", Mood.SILENT);
    fencer.losePower("one");
    fencer.request(1, 7, FenceMode.OFF, Duration.ZERO, Turns.of(0, DELAY, Duration.ZERO), "one");
    fencer.pass(Duration.ofSeconds(10));
    fencer.mood("one", Mood.WELL);
    fencer.pass(Duration.ofSeconds(6));
    assertThat(fencer.end(1).ending()).isEqualTo(Ending.CONFIRMED);
  }

  @Test
  void aDeviceWhoseLoginOutlastsTheWindowIsServedInTheNextTurn() {
    fencer.login(Duration.ofSeconds(4));
    fencer.request(1, 7, FenceMode.OFF, Duration.ZERO, Turns.of(0, DELAY, Duration.ZERO), "one");
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("45.0 order one", "45.1 one off");
  }

  @Test
  void aSlowLoginDoesNotMissTheOnlyTurn() {
    fencer.login(Duration.ofSeconds(4));
    fencer.request(
        1, 7, FenceMode.OFF, DELAY, Turns.of(1, DELAY, Duration.ZERO).withOneRound(), "one");
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("15.0 order one", "15.1 one off");
  }

  @Test
  void aFailedEarlyLoginDoesNotCostTheOnlyTurn() {
    fencer.mood("one", Mood.SILENT);
    fencer.request(
        1, 7, FenceMode.OFF, DELAY, Turns.of(1, DELAY, Duration.ZERO).withOneRound(), "one");
    fencer.pass(Duration.ofSeconds(14));
    fencer.mood("one", Mood.WELL);
    fencer.pass(Duration.ofSeconds(4));
    assertThat(fencer.isOn("one")).isFalse();
  }

  @Test
  void aSlowLoginOfRankZeroUsesTheSpareTurn() {
    fencer.login(Duration.ofSeconds(4));
    Turns turns = Turns.of(0, DELAY, Duration.ZERO).withOneRound().withSpareTurn();
    fencer.request(1, 7, FenceMode.OFF, Duration.ZERO, turns, "one");
    fencer.pass(LONG);
    assertThat(fencer.news()).startsWith("30.0 order one", "30.1 one off");
  }

  /** The term ended after the power-off had left. That is no reason to power the node on. */
  @Test
  void aNodeThatIsToStayOffStaysOffWhenTheFenceIsWithdrawnTooLate() {
    fencer.mood("one", Mood.LATE);
    fencer.request(1, 7, FenceMode.OFF, "one");
    fencer.pass(Duration.ofSeconds(1));
    fencer.step(new FenceEvent.Withdrawn(1, Incarnation.UNKNOWN));
    fencer.pass(LONG);
    assertThat(fencer.end(1).ending()).isEqualTo(Ending.CONFIRMED);
    assertThat(fencer.isOn("one")).isFalse();
  }

  /** The node was reset, and its new daemon became reachable while the device was still waiting. */
  @Test
  void aWatchdogConfirmsNoLaterIncarnation() {
    fencer.request(1, 7, FenceMode.REBOOT, "watchdog");
    fencer.pass(Duration.ofMillis(150));
    fencer.withdraw(1, 8);
    fencer.pass(LONG);
    assertThat(fencer.end(1).ending()).isEqualTo(Ending.CONFIRMED);
    assertThat(fencer.end(1).incarnation()).isEqualTo(new Incarnation(7));
  }

  /** The BMC cut the power but could not confirm it, so the watchdog level ended the fence. */
  @Test
  void thePowerDevicePowersOnWhatAWatchdogHasConfirmed() {
    fencer.mood("one", Mood.SILENT);
    fencer.losePower("one");
    fencer.request(1, 7, FenceMode.REBOOT, "one", "watchdog");
    fencer.pass(Duration.ofSeconds(8));
    assertThat(fencer.news()).anyMatch(line -> line.contains("off [1]"));
    fencer.mood("one", Mood.WELL);
    fencer.pass(LONG);
    assertThat(fencer.isOn("one")).isTrue();
  }

  @Test
  void aWatchdogDoesNotReportAPowerOnThatThePowerDeviceCouldNotDo() {
    fencer.mood("one", Mood.SILENT);
    fencer.request(1, 7, FenceMode.REBOOT, "one", "watchdog");
    fencer.pass(LONG);
    assertThat(fencer.end(1).on()).isEqualTo(FenceOutcome.OnPhase.FAILED);
    fencer.request(2, 7, FenceMode.ON, "one", "watchdog");
    fencer.pass(LONG);
    assertThat(fencer.end(2).ending()).isNotEqualTo(Ending.CONFIRMED);
  }

  @Test
  void powerOnForALaterIncarnationDoesNotMakeAFenceStale() {
    fencer.request(1, 8, FenceMode.ON, "one");
    fencer.pass(LONG);
    fencer.request(2, 7, FenceMode.OFF, "one");
    fencer.pass(LONG);
    assertThat(fencer.end(2).ending()).isEqualTo(Ending.CONFIRMED);
  }

  @Test
  void cancelledFenceOfALaterIncarnationDoesNotMakeAFenceStale() {
    fencer.request(1, 8, FenceMode.OFF, DELAY, Turns.ANY_TIME, "one");
    fencer.withdraw(1, 8);
    fencer.pass(LONG);
    fencer.request(2, 7, FenceMode.OFF, "one");
    fencer.pass(LONG);
    assertThat(fencer.end(2).ending()).isEqualTo(Ending.CONFIRMED);
  }
}
