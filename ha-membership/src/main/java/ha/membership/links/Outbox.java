package ha.membership.links;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The send queue for one process. It splits messages into parts and limits the parts in flight, so
 * that a dead peer or a large message cannot exhaust memory or flood the receiver. JGroups delivers
 * the parts. If JGroups loses its connection state, unacknowledged parts are resent.
 */
final class Outbox {
  private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);
  private static final int MAX_BYTES_IN_FLIGHT = 128 << 10;
  private static final int MAX_PARTS_IN_FLIGHT = 512;
  private static final int MAX_MESSAGES = 20_000;
  private static final long STALL_NANOS = Duration.ofMillis(1500).toNanos();
  private static final long MAX_STALL_NANOS = Duration.ofSeconds(12).toNanos();

  private final String peer;
  private final Consumer<byte[]> out;
  private final IntSupplier epochs;
  private final long limit;
  private final Deque<byte[]> waiting = new ArrayDeque<>();

  /** Urgent messages, which may overtake those in {@link #waiting}. */
  private final Deque<byte[]> between = new ArrayDeque<>();

  private boolean lastWasBetween;

  /** Unacknowledged frames. The latest has the number {@code next - 1}. */
  private final Deque<byte[]> inFlight = new ArrayDeque<>();

  private long waitingBytes;
  private int bytesInFlight;
  private byte @Nullable [] current;
  private int currentOffset;
  private int epoch;
  private long next;
  private long progressNanos;
  private long stallNanos = STALL_NANOS;

  /**
   * Creates the queue for one process.
   *
   * @param epochs returns a greater number at each call
   * @param limit the maximum number of queued bytes
   */
  Outbox(String peer, Consumer<byte[]> out, IntSupplier epochs, long limit) {
    this.peer = peer;
    this.out = out;
    this.epochs = epochs;
    this.limit = limit;
    this.epoch = epochs.getAsInt();
  }

  /** Queues a message. Returns false if the queue is full. */
  synchronized boolean offer(byte[] message, long nowNanos) {
    return offer(message, waiting, nowNanos);
  }

  /** Like {@link #offer}, but uses the urgent queue, which alternates with the ordinary one. */
  synchronized boolean offerBetween(byte[] message, long nowNanos) {
    return offer(message, between, nowNanos);
  }

  private boolean offer(byte[] message, Deque<byte[]> queue, long nowNanos) {
    if (waitingBytes + message.length > limit || queue.size() >= MAX_MESSAGES) {
      return false;
    }
    queue.addLast(message);
    waitingBytes += message.length;
    if (inFlight.isEmpty()) {
      progressNanos = nowNanos;
    }
    pump();
    return true;
  }

  /** Handles an acknowledgment from the peer. */
  synchronized void taken(StreamFrame.Ack taken, long nowNanos) {
    if (taken.epoch() != epoch) {
      return;
    }
    long base = next - inFlight.size();
    if (taken.next() < base) {
      LOG.info("node {} has dropped this connection; opening a new one", peer);
      restart(false);
    } else if (taken.next() > base) {
      progressNanos = nowNanos;
      stallNanos = STALL_NANOS;
      for (long number = base; number < Math.min(taken.next(), next); number++) {
        bytesInFlight -= inFlight.removeFirst().length;
      }
    }
    pump();
  }

  /** Resends the frames in flight if their acknowledgment is overdue. */
  synchronized void resendIfStalled(long nowNanos) {
    if (inFlight.isEmpty() || nowNanos - progressNanos < stallNanos) {
      return;
    }
    LOG.debug("sending {} parts to node {} again", inFlight.size(), peer);
    progressNanos = nowNanos;
    stallNanos = Math.min(2 * stallNanos, MAX_STALL_NANOS);
    inFlight.forEach(out);
  }

  /** Drops everything; returns how many bytes that was. */
  synchronized long drop() {
    long dropped = waitingBytes + bytesInFlight;
    if (dropped > 0 || !inFlight.isEmpty()) {
      restart(true);
    }
    return dropped;
  }

  /** Whether the peer has acknowledged every message. */
  synchronized boolean isEmpty() {
    return waitingBytes == 0 && inFlight.isEmpty();
  }

  /** The total size of the messages that are not yet completely sent. */
  synchronized long backlog() {
    return waitingBytes;
  }

  private void restart(boolean dropWaiting) {
    epoch = epochs.getAsInt();
    next = 0;
    inFlight.clear();
    bytesInFlight = 0;
    if (current != null) {
      waitingBytes -= current.length;
      current = null;
    }
    if (dropWaiting) {
      waiting.clear();
      between.clear();
      waitingBytes = 0;
    }
  }

  /** Alternates between the two queues, so that neither can starve the other. */
  private byte @Nullable [] takeTurns() {
    lastWasBetween = waiting.isEmpty() || (!lastWasBetween && !between.isEmpty());
    return (lastWasBetween ? between : waiting).pollFirst();
  }

  private void pump() {
    while (bytesInFlight < MAX_BYTES_IN_FLIGHT && inFlight.size() < MAX_PARTS_IN_FLIGHT) {
      if (current == null) {
        current = takeTurns();
        currentOffset = 0;
      }
      byte[] message = current;
      if (message == null) {
        return;
      }
      int length = Math.min(StreamFrame.PART, message.length - currentOffset);
      int total = currentOffset == 0 ? message.length : StreamFrame.LATER;
      byte[] frame = StreamFrame.part(epoch, next, total, message, currentOffset, length);
      next++;
      currentOffset += length;
      if (currentOffset == message.length) {
        current = null;
        waitingBytes -= message.length;
      }
      inFlight.addLast(frame);
      bytesInFlight += frame.length;
      out.accept(frame);
    }
  }
}
