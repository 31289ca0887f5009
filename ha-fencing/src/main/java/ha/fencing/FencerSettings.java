package ha.fencing;

import ha.model.Turns;
import java.time.Duration;

/**
 * Limits of the fencer.
 *
 * @param offsPerWindow how often a node may be switched off within {@code window}
 * @param firstBackOff wait between two passes over the levels; doubles up to {@code lastBackOff}
 * @param lastingBackOff the same where every device refused for a reason that only a person can
 *     mend, so that no account is locked by repeated logins
 * @param watchInterval between two readings during a delay
 * @param readTimeout of one reading during a delay or for verification
 * @param sustained how long readings must say off before a fence acts on them
 * @param lateness how long after an order a device may still carry it out
 */
public record FencerSettings(
    int offsPerWindow,
    Duration window,
    Duration firstBackOff,
    Duration lastBackOff,
    Duration lastingBackOff,
    Duration watchInterval,
    Duration readTimeout,
    Duration sustained,
    Duration lateness) {
  /** The limits that the manual states. */
  public static final FencerSettings DEFAULT =
      new FencerSettings(
          10,
          Duration.ofHours(1),
          Duration.ofMillis(500),
          Duration.ofSeconds(5),
          Duration.ofSeconds(15),
          Duration.ofMillis(500),
          Duration.ofSeconds(2),
          Duration.ofSeconds(2),
          Turns.LATENESS);
}
