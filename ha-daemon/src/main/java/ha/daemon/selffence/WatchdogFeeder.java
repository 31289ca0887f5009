package ha.daemon.selffence;

import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether to feed the watchdog, and warns before a reset. The decision depends on the
 * node's lease, not the daemon's health. A node that loses its lease has one watchdog timeout to
 * stop its resources.
 */
final class WatchdogFeeder {
  private static final int[] WARNINGS = {30, 60, 90};

  private final Duration countdown;
  private MonoTime fed;
  private int warned;

  /**
   * @param began when the watchdog was armed
   */
  WatchdogFeeder(Duration countdown, MonoTime began) {
    this.countdown = countdown;
    this.fed = began;
  }

  /** Whether to feed the watchdog, and an optional log message. */
  record Verdict(boolean feed, Optional<String> sentence) {}

  /**
   * @param resetReason why the node must be reset; empty if it need not be
   * @param spared the reason to log if a pending reset is canceled
   */
  Verdict at(MonoTime now, Optional<String> resetReason, String spared) {
    if (resetReason.isEmpty()) {
      boolean starved = warned > 0;
      fed = now;
      warned = 0;
      return new Verdict(
          true, starved ? Optional.of("the watchdog is fed again: " + spared) : Optional.empty());
    }
    Duration hungry = now.since(fed);
    Optional<String> sentence = Optional.empty();
    while (warned < WARNINGS.length && hungry.compareTo(part(WARNINGS[warned])) >= 0) {
      warned++;
      sentence =
          Optional.of(
              resetReason.get()
                  + ": the watchdog resets this node in "
                  + seconds(countdown.minus(hungry))
                  + " s");
    }
    return new Verdict(false, sentence);
  }

  private Duration part(int percent) {
    return countdown.multipliedBy(percent).dividedBy(100);
  }

  private static String seconds(Duration duration) {
    return String.valueOf(Math.max(0, Math.round(duration.toMillis() / 1000.0)));
  }
}
