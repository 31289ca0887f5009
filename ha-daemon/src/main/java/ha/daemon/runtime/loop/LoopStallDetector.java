package ha.daemon.runtime.loop;

import ha.core.controller.event.CoreEvent;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects stalls of the main loop. A stalled node sends no heartbeats, so its log should explain
 * why the others may declare it lost. Not thread-safe.
 */
final class LoopStallDetector {
  /** Limits the rate of warnings on an overloaded host. */
  private static final Duration BETWEEN_REMARKS = Duration.ofSeconds(10);

  private long longestNanos;
  private String longest = "nothing";
  private long latestNanos;
  private String duringLatest = "";
  private long silentUntilNanos;

  /** Records the duration of a step, including the dispatch of its effects. */
  void stepped(CoreEvent event, long beganNanos, long endedNanos) {
    long took = endedNanos - beganNanos;
    if (took > longestNanos) {
      longestNanos = took;
      longest = event.name();
    }
  }

  /**
   * Records a tick.
   *
   * @param dueNanos the time at which it was due
   * @param tick the tick interval
   * @return a warning if it was late by more than a heartbeat interval
   */
  Optional<String> ticked(long dueNanos, long nowNanos, Duration tick) {
    long late = nowNanos - dueNanos;
    if (late > latestNanos) {
      latestNanos = late;
      duringLatest =
          "the longest processing step during that time took %d ms (%s)"
              .formatted(Duration.ofNanos(longestNanos).toMillis(), longest);
    }
    longestNanos = 0;
    boolean remarkable = latestNanos > 2 * tick.toNanos() && nowNanos - silentUntilNanos >= 0;
    if (!remarkable) {
      return Optional.empty();
    }
    String remark =
        "this daemon was stalled for %d ms and sent no heartbeats; %s"
            .formatted(Duration.ofNanos(latestNanos).plus(tick).toMillis(), duringLatest);
    silentUntilNanos = nowNanos + BETWEEN_REMARKS.toNanos();
    latestNanos = 0;
    return Optional.of(remark);
  }
}
