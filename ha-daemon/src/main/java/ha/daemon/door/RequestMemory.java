package ha.daemon.door;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Memory for what clients send. Whoever finds none has to wait outside, in order; who brings next
 * to nothing never does. Thread-safe.
 */
final class RequestMemory {
  /** What every call may bring. */
  static final int NOTHING_BYTES = 16 << 10;

  private final Deque<Guest> outside = new ArrayDeque<>();
  private long freeBytes;

  private record Guest(long bytes, Runnable enter) {}

  RequestMemory(long bytes) {
    freeBytes = bytes;
  }

  /** Runs {@code then} once there is room, here or on the thread of whoever leaves. */
  void enter(long bytes, Runnable then) {
    if (bytes > NOTHING_BYTES) {
      synchronized (this) {
        if (!outside.isEmpty() || bytes > freeBytes) {
          outside.add(new Guest(bytes, then));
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
    Deque<Guest> next = new ArrayDeque<>();
    synchronized (this) {
      freeBytes += bytes;
      while (!outside.isEmpty() && outside.getFirst().bytes() <= freeBytes) {
        Guest guest = outside.remove();
        freeBytes -= guest.bytes();
        next.add(guest);
      }
    }
    next.forEach(guest -> guest.enter().run());
  }
}
