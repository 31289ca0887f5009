package ha.fencing;

import ha.model.MonoTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** How often a node was switched off lately; the end of every endless fencing. */
final class PowerOffLimit {
  private final int limit;
  private final Duration window;
  private final Deque<MonoTime> spent = new ArrayDeque<>();

  PowerOffLimit(int limit, Duration window) {
    this.limit = limit;
    this.window = window;
  }

  /** How long nothing may be switched off; empty if it may be now. */
  Optional<Duration> exhausted(MonoTime now) {
    while (!spent.isEmpty() && now.since(spent.getFirst()).compareTo(window) >= 0) {
      spent.removeFirst();
    }
    return spent.size() < limit || spent.isEmpty()
        ? Optional.empty()
        : Optional.of(window.minus(now.since(spent.getFirst())));
  }

  /** A command to switch off may have been sent. */
  void spend(MonoTime now) {
    spent.addLast(now);
  }
}
