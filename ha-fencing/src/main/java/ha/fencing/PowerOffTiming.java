package ha.fencing;

import ha.model.MonoTime;
import ha.model.Turns;
import java.time.Duration;
import java.util.Optional;

/** When a fence logs in to its devices, and when it may send the power-off. */
final class PowerOffTiming {
  private static final Duration LOGIN = Duration.ofSeconds(8);
  private static final Duration SLOW_READING = Duration.ofMillis(1500);

  private final MergedRequests requests;

  /** After all levels have failed, the next pass waits until this time. */
  private MonoTime resumeAt;

  /** Until this time, a power-off does not wait for this node's turn. */
  private MonoTime graceEnd;

  private MonoTime readingStartedAt;

  /** The device is too slow to log in during a turn that must not be missed. */
  private boolean logsInEarly;

  PowerOffTiming(MergedRequests requests, MonoTime now) {
    this.requests = requests;
    this.resumeAt = now;
    this.graceEnd = now;
    this.readingStartedAt = now;
  }

  void readingStarted(MonoTime now) {
    readingStartedAt = now;
  }

  /** Further readings of "off" confirm the fence sooner than its turn would. */
  void readingEnded(boolean off, MonoTime now) {
    boolean slow = !now.before(readingStartedAt.plus(SLOW_READING));
    logsInEarly = requests.hasOneRound() && !off && (logsInEarly || slow);
  }

  /** When the readings end and the power-off call starts. */
  MonoTime loginAt() {
    return requests.delayEnd().plus(logsInEarly ? LOGIN.negated() : Duration.ZERO).max(resumeAt);
  }

  void loginStarted() {
    graceEnd = requests.delayEnd().plus(requests.grace());
  }

  /** The first time at or after {@code now} at which the power-off may be sent. */
  MonoTime sendAt(MonoTime now) {
    MonoTime earliest = logsInEarly ? now.max(requests.delayEnd()) : now;
    return earliest.before(graceEnd) ? earliest : requests.inTurn(earliest);
  }

  /** When a level that has not completed its login must leave the turn to another level. */
  Optional<MonoTime> yieldAt(MonoTime now, FenceLevels levels) {
    Optional<MonoTime> inTurn =
        Optional.of(sendAt(now).plus(Turns.PROMPT))
            .filter(at -> requests.takeTurns() && requests.inTurn(at).equals(at));
    if (!requests.hasOneRound() || !levels.areSeveral()) {
      return inTurn.filter(_ -> levels.sharesTurn());
    }
    MonoTime limit = now.plus(LOGIN);
    return Optional.of(inTurn.filter(_ -> levels.hasNext()).map(limit::min).orElse(limit));
  }

  /** Whether to log in again later, because a waiting call could time out during the last turn. */
  boolean isTooEarly(MonoTime now) {
    return requests.hasOneRound()
        && !now.before(requests.delayEnd())
        && now.plus(LOGIN).before(sendAt(now));
  }

  /** The call starts before the turn, so that a slow login does not miss it again and again. */
  void retry(MonoTime earliest, MonoTime now) {
    // A second early login to a silent device could block the whole turn.
    MonoTime from = logsInEarly && now.before(requests.delayEnd()) ? requests.delayEnd() : earliest;
    resumeAt = requests.inTurn(from).plus(LOGIN.negated()).max(from).min(requests.deadline());
  }
}
