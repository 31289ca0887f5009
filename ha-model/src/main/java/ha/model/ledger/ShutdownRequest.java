package ha.model.ledger;

import java.time.Duration;

/**
 * The settings of a cluster shutdown.
 *
 * @param deadline each node counts it on its own clock, from when it learns of the request
 * @param powerOff whether the servers are powered off after their daemons have stopped
 */
public record ShutdownRequest(Duration deadline, boolean powerOff) {
  public static final Duration MIN_DEADLINE = Duration.ofMinutes(1);
  public static final Duration MAX_DEADLINE = Duration.ofHours(1);

  /** How long guests may take. The rest is for destroying them and stopping their storage. */
  public Duration guestTimeout() {
    return Duration.ofSeconds(deadline.toSeconds() * 2 / 3);
  }
}
