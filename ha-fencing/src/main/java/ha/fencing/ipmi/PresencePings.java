package ha.fencing.ipmi;

import ha.fencing.ipmi.wire.RmcpPacket;
import java.time.Duration;
import java.util.BitSet;
import java.util.OptionalLong;

/** Tracks presence pings, which show whether the BMC is responsive. Not thread-safe. */
final class PresencePings {
  private static final int TAGS = 255; // Tag 255 means that no reply is expected.

  private final BitSet ofMessage = new BitSet(TAGS);
  private int latest;
  private boolean works;
  private boolean answered;
  private OptionalLong listeningSince = OptionalLong.empty();

  /** Resets the timer for a new exchange. */
  void newExchange() {
    listeningSince = OptionalLong.empty();
  }

  /** Starts a new message, for which replies to earlier pings are ignored. */
  void newMessage() {
    ofMessage.clear();
    answered = false;
  }

  /** The next ping. */
  byte[] next() {
    latest = (latest + 1) % TAGS;
    ofMessage.set(latest);
    return RmcpPacket.ping(latest);
  }

  /** A ping was answered. */
  void heard(int tag) {
    works = true;
    if (ofMessage.get(tag)) {
      answered = true;
      if (listeningSince.isEmpty()) {
        listeningSince = OptionalLong.of(System.nanoTime());
      }
    }
  }

  /** Whether the BMC has answered any ping. */
  boolean works() {
    return works;
  }

  /** Whether the BMC answered a ping that was sent after the latest message. */
  boolean answered() {
    return answered;
  }

  /**
   * How long the BMC has been responsive without answering the exchange started at {@code from}.
   */
  Duration silence(long from) {
    long since = works ? listeningSince.orElseGet(System::nanoTime) : from;
    return Duration.ofNanos(System.nanoTime() - since);
  }
}
