package ha.simulation.time;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The event queue, ordered by virtual time and then by insertion. */
public final class Timeline {
  private final PriorityQueue<Entry> queue =
      new PriorityQueue<>(
          Comparator.comparingLong(Entry::atNanos).thenComparingLong(Entry::sequence));
  private long nowNanos;
  private long sequence;

  private record Entry(long atNanos, long sequence, Runnable what) {}

  /** Time since the simulation began. */
  public long nowNanos() {
    return nowNanos;
  }

  /** Time since the simulation began. */
  public Duration now() {
    return Duration.ofNanos(nowNanos);
  }

  /** The number of events scheduled so far. */
  public long sequence() {
    return sequence;
  }

  /** Does {@code what} after {@code delay}. */
  public void after(Duration delay, Runnable what) {
    at(nowNanos + Math.max(0, delay.toNanos()), what);
  }

  /** Schedules {@code what} for that time, or immediately if the time has passed. */
  public void at(long atNanos, Runnable what) {
    queue.add(new Entry(Math.max(nowNanos, atNanos), sequence++, what));
  }

  /** Runs the next event unless it is after {@code untilNanos}. Returns whether one ran. */
  public boolean advance(long untilNanos) {
    Entry next = queue.peek();
    if (next == null || next.atNanos() > untilNanos) {
      nowNanos = Math.max(nowNanos, untilNanos);
      return false;
    }
    queue.remove();
    nowNanos = next.atNanos();
    next.what().run();
    return true;
  }
}
