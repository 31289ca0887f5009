package ha.membership.links;

import java.time.Duration;

/**
 * Exponential backoff for retransmissions. The first retry is immediate, and the delay doubles
 * until there is progress. The caller supplies the time.
 */
final class Backoff {
  private static final long MIN_NANOS = Duration.ofMillis(100).toNanos();

  private final long longestNanos;
  private long place = -1;
  private long pauseNanos;
  private long lastNanos;

  Backoff(Duration longest) {
    longestNanos = longest.toNanos();
  }

  /**
   * Whether a retry is due. If so, the retry is recorded.
   *
   * @param reached the position up to which all data was delivered; a change resets the backoff
   */
  boolean allows(long reached, long nowNanos) {
    if (reached != place) {
      place = reached;
      pauseNanos = 0;
    } else if (nowNanos - lastNanos < pauseNanos) {
      return false;
    }
    lastNanos = nowNanos;
    pauseNanos = Math.clamp(2 * pauseNanos, MIN_NANOS, longestNanos);
    return true;
  }

  /** Whether the last allowed retry was the first one since the last progress. */
  boolean isFirst() {
    return pauseNanos == MIN_NANOS;
  }
}
