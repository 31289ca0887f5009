package ha.model;

import java.time.Duration;
import java.time.Instant;

/** Recognizes the times that a wrong clock has recorded. */
public final class WallClock {
  /** A smaller difference between two servers' clocks delays nothing for long. */
  private static final Duration TOLERANCE = Duration.ofHours(1);

  private WallClock() {}

  /** True if the clock was ahead when it recorded this past event, or is behind now. */
  public static boolean isInFuture(Instant event, Instant now) {
    return event.isAfter(now.plus(TOLERANCE));
  }
}
