package ha.daemon.alert;

import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** When a recipient is tried next: ever later while it fails, and seldom in a storm. */
final class DeliverySchedule {
  /** What belongs together, as a loss and its fencing do, comes in one message. */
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
   * @param messages many alerts go in one message, for people to read
   */
  DeliverySchedule(boolean messages) {
    this.messages = messages;
  }

  /** Asked while something waits. */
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

  /** The recipient was reached: what waits need not any longer. */
  void works() {
    notBefore = Optional.empty();
    retry = FIRST_RETRY;
  }

  /** A pause that the recipient asked for replaces the growing one. */
  void failed(MonoTime now, Optional<Duration> retryAfter) {
    if (retryAfter.isPresent()) {
      notBefore = Optional.of(now.plus(Durations.min(retryAfter.get(), MAX_RETRY_AFTER)));
    } else {
      notBefore = Optional.of(now.plus(retry));
      retry = Durations.min(retry.multipliedBy(2), LONGEST_PAUSE);
    }
  }
}
