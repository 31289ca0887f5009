package ha.daemon.http;

import ha.api.RequestLimits;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the memory for request bodies. Large requests wait in FIFO order, and small ones never
 * wait. Thread-safe.
 */
final class RequestMemory {
  /** Bodies up to this size are not counted. */
  static final int NOTHING_BYTES = RequestLimits.SMALL_BYTES;

  private final Deque<Waiter> outside = new ArrayDeque<>();
  private long freeBytes;

  private record Waiter(long bytes, Runnable enter) {}

  RequestMemory(long bytes) {
    freeBytes = bytes;
  }

  /** Runs {@code then} when memory is available, on this thread or the one that frees it. */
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

  /** Frees the bytes that were passed to {@link #enter}. */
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
