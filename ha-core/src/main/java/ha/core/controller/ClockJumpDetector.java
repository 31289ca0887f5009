package ha.core.controller;

import ha.core.controller.state.Now;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Detects that the system clock was set, by comparing it with the monotonic clock. */
final class ClockJumpDetector {
  /** Larger than a leap second, and than any correction that NTP makes between two ticks. */
  private static final Duration MIN_STEP = Duration.ofSeconds(2);

  private @Nullable Now previous;

  /** The step since the last call; negative if the clock was set back. */
  Optional<Duration> since(Now now) {
    Now before = previous;
    previous = now;
    if (before == null) {
      return Optional.empty();
    }
    Duration step =
        Duration.between(before.wall(), now.wall()).minus(now.mono().since(before.mono()));
    return step.abs().compareTo(MIN_STEP) < 0 ? Optional.empty() : Optional.of(step);
  }
}
