package ha.daemon.alert;

import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Schedules deliveries to a recipient, with backoff after failures and a rate limit. */
final class DeliverySchedule {
  /** The delay that batches related alerts, such as a node loss and its fencing. */
  private static final Duration GATHERING = Duration.ofSeconds(2);

  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
  private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(10);
  private static final int BURST = 10;
  private static final Duration STORM = Duration.ofMinutes(15);

  private final boolean messages;
  private final Deque<MonoTime> sent = new ArrayDeque<>();
  private Optional<MonoTime> notBefore = Optional.empty();
  private Duration retry = FIRST_RETRY;

  /**
   * @param messages whether alerts are batched into human-readable messages
   */
  DeliverySchedule(boolean messages) {
    this.messages = messages;
  }

  /** Call this only while alerts are pending. */
  boolean isDue(MonoTime now) {
    if (notBefore.isEmpty()) {
      MonoTime gathered = messages ? now.plus(GATHERING) : now;
      boolean storm = messages && sent.size() == BURST && now.before(sent.getFirst().plus(STORM));
      notBefore = Optional.of(storm ? gathered.max(sent.getLast().plus(LONGEST_PAUSE)) : gathered);
    }
    return !now.before(notBefore.get());
  }

  void delivered(MonoTime now) {
    sent.add(now);
    if (sent.size() > BURST) {
      sent.removeFirst();
    }
    works();
  }

  /** Resets the backoff after the recipient was reached. */
  void works() {
    notBefore = Optional.empty();
    retry = FIRST_RETRY;
  }

  /** A delay that the recipient requested replaces the backoff. */
  void failed(MonoTime now, Optional<Duration> retryAfter) {
    if (retryAfter.isPresent()) {
      notBefore = Optional.of(now.plus(Durations.min(retryAfter.get(), MAX_RETRY_AFTER)));
    } else {
      notBefore = Optional.of(now.plus(retry));
      retry = Durations.min(retry.multipliedBy(2), LONGEST_PAUSE);
    }
  }
}
