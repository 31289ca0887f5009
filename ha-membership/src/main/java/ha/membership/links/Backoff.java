package ha.membership.links;

import java.time.Duration;

/**
 * When to repeat what did not get through: at once, and then after twice as long each time, until
 * there is progress. Pure.
 */
final class Backoff {
  private static final long SHORTEST_NANOS = Duration.ofMillis(100).toNanos();

  private final long longestNanos;
  private long place = -1;
  private long pauseNanos;
  private long lastNanos;

  Backoff(Duration longest) {
    longestNanos = longest.toNanos();
  }

  /**
   * Whether it is time to repeat something.
   *
   * @param reached place up to which all got through; one that differs is progress
   */
  boolean allows(long reached, long nowNanos) {
    if (reached != place) {
      place = reached;
      pauseNanos = 0;
    } else if (nowNanos - lastNanos < pauseNanos) {
      return false;
    }
    lastNanos = nowNanos;
    pauseNanos = Math.clamp(2 * pauseNanos, SHORTEST_NANOS, longestNanos);
    return true;
  }

  /** Whether what was just allowed is repeated for the first time since there was progress. */
  boolean isFirst() {
    return pauseNanos == SHORTEST_NANOS;
  }
}
