package ha.agents.command;

import ha.model.Durations;
import java.time.Duration;

/** Sleeps between polls, with exponential backoff. */
public final class Pause {
  private static final Duration FIRST = Duration.ofMillis(20);
  private static final Duration LONGEST = Duration.ofMillis(500);

  private Duration next = FIRST;

  public static void of(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  /** Sleeps for the next backoff interval, but no longer than {@code left}. */
  public void rest(Duration left) throws InterruptedException {
    Duration now = Durations.min(next(), left);
    if (now.isPositive()) {
      Thread.sleep(now);
    }
  }

  /** The length of the next pause, for a caller that does its own waiting. */
  Duration next() {
    Duration current = next;
    next = Durations.min(next.multipliedBy(3).dividedBy(2), LONGEST);
    return current;
  }
}
