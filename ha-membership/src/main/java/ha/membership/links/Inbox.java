package ha.membership.links;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reassembles the message parts from one process and acknowledges them. */
final class Inbox {
  private static final int PARTS_PER_ACK = 32;
  private static final int BYTES_PER_ACK = 32 << 10;

  private final ReentrantLock lock = new ReentrantLock();
  private final Consumer<byte[]> out;
  private final Consumer<byte[]> deliver;
  private int epoch;
  private long next;
  private byte @Nullable [] message;
  private int filled;
  private int partsUntold;
  private int bytesUntold;
  private boolean repeat;

  Inbox(Consumer<byte[]> out, Consumer<byte[]> deliver) {
    this.out = out;
    this.deliver = deliver;
  }

  void take(StreamFrame.Part part) {
    lock.lock();
    try {
      consider(part);
    } finally {
      lock.unlock();
    }
  }

  private void consider(StreamFrame.Part part) {
    if (part.epoch() < epoch) {
      return;
    }
    if (part.epoch() > epoch) {
      epoch = part.epoch();
      next = 0;
      message = null;
    }
    if (part.number() != next) {
      // A duplicate or a gap. Report the expected part number at the next tick.
      repeat = true;
      return;
    }
    next++;
    partsUntold++;
    bytesUntold += part.payload().remaining();
    add(part);
    if (partsUntold >= PARTS_PER_ACK || bytesUntold >= BYTES_PER_ACK) {
      tell();
    }
  }

  /** Sends a pending acknowledgment. Does not block if a message is being delivered. */
  void tick() {
    if (!lock.tryLock()) {
      return;
    }
    try {
      if (partsUntold > 0 || repeat) {
        tell();
      }
    } finally {
      lock.unlock();
    }
  }

  private void tell() {
    partsUntold = 0;
    bytesUntold = 0;
    repeat = false;
    out.accept(StreamFrame.ack(epoch, next));
  }

  private void add(StreamFrame.Part part) {
    if (part.total() != StreamFrame.LATER) {
      message = new byte[part.total()];
      filled = 0;
    }
    byte[] filling = message;
    int length = part.payload().remaining();
    if (filling == null || filled + length > filling.length) {
      message = null;
      return;
    }
    part.payload().get(filling, filled, length);
    filled += length;
    if (filled == filling.length) {
      message = null;
      deliver.accept(filling);
    }
  }
}
