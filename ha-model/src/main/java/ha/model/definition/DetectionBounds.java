package ha.model.definition;

import java.time.Duration;

/**
 * The bounds of the adaptive failure detection timeout.
 *
 * @param patience how long heartbeats must be steady before each decrease
 * @param written false if these are the defaults, used when no timing is configured
 */
public record DetectionBounds(Duration least, Duration most, Duration patience, boolean written) {
  /** The defaults. At the maximum, the lease still fits a watchdog's default margin. */
  public static final DetectionBounds USUAL =
      new DetectionBounds(Duration.ofMillis(600), Duration.ofSeconds(5), Duration.ofDays(1), false);

  /** The lease for an adaptive failure detection timeout. */
  public static Duration leaseOf(Duration detection) {
    return Duration.ofMillis(detection.toMillis() * 4 / 5);
  }

  /** Whether the timeout can adapt. */
  public boolean leaveChoice() {
    return least.compareTo(most) < 0;
  }

  /** The time within the bounds that is nearest to {@code time}. */
  public Duration clamp(Duration time) {
    return time.compareTo(least) < 0 ? least : time.compareTo(most) > 0 ? most : time;
  }
}
