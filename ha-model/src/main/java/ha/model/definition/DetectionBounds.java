package ha.model.definition;

import java.time.Duration;

/**
 * Between which times a cluster chooses its detection.
 *
 * @param patience how long it has to be quiet for each step down
 * @param written whether the definitions say any of this; else they name no time at all
 */
public record DetectionBounds(Duration least, Duration most, Duration patience, boolean written) {
  /** Of definitions that name no time. With the most, the lease fits a watchdog's usual margin. */
  public static final DetectionBounds USUAL =
      new DetectionBounds(Duration.ofMillis(600), Duration.ofSeconds(5), Duration.ofDays(1), false);

  /** The lease that goes with a detection which the cluster has chosen. */
  public static Duration leaseOf(Duration detection) {
    return Duration.ofMillis(detection.toMillis() * 4 / 5);
  }

  /** Whether there is anything to choose. */
  public boolean leaveChoice() {
    return least.compareTo(most) < 0;
  }

  /** The time within the bounds that is nearest to {@code time}. */
  public Duration clamp(Duration time) {
    return time.compareTo(least) < 0 ? least : time.compareTo(most) > 0 ? most : time;
  }
}
