package ha.agents.hardware;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Tracks error counters. Old errors that do not recur are no sign of an imminent failure. */
final class ErrorGrowth {
  private static final Duration WINDOW = Duration.ofHours(24);

  private record CounterIncrease(MonoTime at, long from) {}

  private final MonoClock clock;
  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, Deque<CounterIncrease>> increases = new HashMap<>();

  ErrorGrowth(MonoClock clock) {
    this.clock = clock;
  }

  /** Records a counter's value, and returns the increase observed in the last 24 hours. */
  long observe(String counter, long count) {
    MonoTime now = clock.now();
    long previous = counts.getOrDefault(counter, count);
    counts.put(counter, count);
    Deque<CounterIncrease> recent = increases.computeIfAbsent(counter, _ -> new ArrayDeque<>());
    if (count > previous) {
      recent.add(new CounterIncrease(now, previous));
    }
    recent.removeIf(old -> old.from() >= count || now.since(old.at()).compareTo(WINDOW) > 0);
    return recent.isEmpty() ? 0 : count - recent.getFirst().from();
  }
}
