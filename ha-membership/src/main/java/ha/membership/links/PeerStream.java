package ha.membership.links;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The message stream to and from one process. A restarted peer gets a new stream. */
final class PeerStream {
  private static final Logger LOG = LoggerFactory.getLogger(PeerStream.class);

  /** Messages are resent only if a packet from the peer arrived within this time. */
  private static final long ALIVE_NANOS = Duration.ofSeconds(1).toNanos();

  final PeerIdentity process;
  final Outbox outbox;
  private final Inbox inbox;
  private final long forgetNanos;

  PeerStream(
      PeerIdentity process,
      Consumer<byte[]> out,
      Consumer<byte[]> deliver,
      IntSupplier epochs,
      LinksTuning tuning) {
    this.process = process;
    outbox = new Outbox(process.name().value(), out, epochs, tuning.queueBytes());
    inbox = new Inbox(out, deliver);
    forgetNanos = tuning.forget().toNanos();
  }

  void received(StreamFrame frame) {
    switch (frame) {
      case StreamFrame.Part part -> inbox.take(part);
      case StreamFrame.Ack taken -> outbox.taken(taken, System.nanoTime());
    }
  }

  /**
   * Sends pending acknowledgments, and resends parts that JGroups has lost.
   *
   * @param delivering whether JGroups is still retransmitting, in which case resending is useless
   * @return true if the queue was dropped because the peer was unreachable for too long
   */
  boolean tick(long nowNanos, long heardNanos, boolean delivering) {
    inbox.tick();
    long silence = nowNanos - heardNanos;
    if (silence < ALIVE_NANOS) {
      if (!delivering) {
        outbox.resendIfStalled(nowNanos);
      }
      return false;
    }
    if (silence < forgetNanos) {
      return false;
    }
    long dropped = outbox.drop();
    if (dropped > 0) {
      LOG.info(
          "node {} was unreachable for {} s; {} bytes of messages to it were dropped",
          process.name(),
          silence / 1_000_000_000L,
          dropped);
    }
    return dropped > 0;
  }
}
