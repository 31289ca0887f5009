package ha.daemon.alert;

import ha.model.MonoTime;
import java.time.Duration;

/**
 * Decides when a server verifies a recipient without a message: after each rehearsal, and once a
 * day. Not thread-safe.
 */
final class VerificationSchedule {
  private static final Duration INTERVAL = Duration.ofDays(1);

  /** Also the first delay, because the network may be incomplete after a boot. */
  private static final Duration RETRY = Duration.ofMinutes(10);

  /** Frequent failed logins can lock the account. */
  private static final Duration WHILE_FAILING = Duration.ofHours(1);

  private MonoTime due;
  private boolean suspect;
  private boolean running;

  VerificationSchedule(MonoTime now) {
    due = now.plus(RETRY);
  }

  /** The owner expects the result of a rehearsal now, so its first failure is reported. */
  void rehearsed(MonoTime now) {
    due = now;
    suspect = true;
  }

  /** True if a verification is due. Call {@link #ended} after it. */
  boolean begin(MonoTime now) {
    boolean begins = !running && !now.before(due);
    running |= begins;
    return begins;
  }

  /** Returns whether a failure is confirmed. */
  boolean ended(boolean passed, MonoTime now) {
    boolean confirmed = !passed && suspect;
    due = now.plus(passed ? INTERVAL : confirmed ? WHILE_FAILING : RETRY);
    suspect = !passed;
    running = false;
    return confirmed;
  }
}
