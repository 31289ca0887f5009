package ha.daemon.http;

import ha.api.RequestLimits;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Memory for what clients send. Whoever finds none has to wait outside, in order; who brings next
 * to nothing never does. Thread-safe.
 */
final class RequestMemory {
  /** What every call may bring. */
  static final int NOTHING_BYTES = RequestLimits.SMALL_BYTES;

  private final Deque<Waiter> outside = new ArrayDeque<>();
  private long freeBytes;

  private record Waiter(long bytes, Runnable enter) {}

  RequestMemory(long bytes) {
    freeBytes = bytes;
  }

  /** Runs {@code then} once there is room, here or on the thread of whoever leaves. */
  void enter(long bytes, Runnable then) {
    if (bytes > NOTHING_BYTES) {
      synchronized (this) {
        if (!outside.isEmpty() || bytes > freeBytes) {
          outside.add(new Waiter(bytes, then));
          return;
        }
        freeBytes -= bytes;
      }
    }
    then.run();
  }

  /** As many bytes as it came with. */
  void leave(long bytes) {
    if (bytes <= NOTHING_BYTES) {
      return;
    }
    Deque<Waiter> next = new ArrayDeque<>();
    synchronized (this) {
      freeBytes += bytes;
      while (!outside.isEmpty() && outside.getFirst().bytes() <= freeBytes) {
        Waiter waiter = outside.remove();
        freeBytes -= waiter.bytes();
        next.add(waiter);
      }
    }
    next.forEach(waiter -> waiter.enter().run());
  }
}
