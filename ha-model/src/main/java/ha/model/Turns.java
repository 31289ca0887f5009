package ha.model;

import java.time.Duration;

/**
 * When one of two nodes that have lost each other may order the other off, if it did not get
 * through at once. Delays alone tell apart only who begins at a known moment: where both devices
 * are out of reach at first, both may come back at one moment, and each node would switch the other
 * off. So each has turns, which come again and again and never meet those of the other.
 *
 * @param first from the request until one of the node's turns begins; negative if it began before
 * @param length of a turn; zero means at any time
 */
public record Turns(Duration first, Duration length) {
  /** Nobody else may be about to fence the one that fences. */
  public static final Turns ANY_TIME = new Turns(Duration.ZERO, Duration.ZERO);

  /**
   * A device that answers within this is only slow, and those of both nodes equally: the delay has
   * told them apart already, and nobody should wait for a turn.
   */
  public static final Duration PROMPT = Duration.ofSeconds(2);

  /** A device may carry out an order so much later, whatever it answered. */
  public static final Duration LATENESS = Duration.ofSeconds(10);

  /** A whole round must fit into the timeout of a device. */
  private static final Duration LONGEST = Duration.ofSeconds(3);

  /** A node's rank is 0, 1 or 2, and the ranks of two nodes differ. */
  private static final int RANKS = 3;

  /** Those of a rank, some time after the two have lost each other. */
  public static Turns of(int rank, Duration fenceDelay, Duration sinceLost) {
    Duration length = Durations.min(fenceDelay, LONGEST);
    return new Turns(length.multipliedBy(rank).minus(sinceLost), length);
  }

  /**
   * How long to wait, some time after the request; zero in the first half of a turn. In the second
   * half it is too late: an order takes its time, and the two did not lose each other in the same
   * instant.
   */
  public Duration until(Duration sinceRequest) {
    if (length.isZero()) {
      return Duration.ZERO;
    }
    long round = length.toNanos() * RANKS;
    long into = Math.floorMod(sinceRequest.minus(first).toNanos(), round);
    return into < length.toNanos() / 2 ? Duration.ZERO : Duration.ofNanos(round - into);
  }
}
