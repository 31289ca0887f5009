package ha.fencing;

import ha.model.Turns;
import java.time.Duration;

/**
 * The limits and intervals of the fencer.
 *
 * @param offsPerWindow the maximum number of power-offs per node within {@code window}
 * @param firstBackOff the wait between passes over the levels; doubles up to {@code lastBackOff}
 * @param lastingBackOff the wait if every failure needs an administrator, so that repeated logins
 *     do not lock an account
 * @param watchInterval the interval between power readings during a delay
 * @param readTimeout the timeout of one power reading
 * @param sustained how long readings must report off before a fence acts on them
 * @param lateness how long after receiving a command a device may still execute it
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
