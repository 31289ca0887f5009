package ha.agents.ip;

import ha.agents.command.Pause;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends announcements: the first immediately, the others in the background. Thread-safe. */
final class Announcer {
  private static final Logger LOG = LoggerFactory.getLogger(Announcer.class);
  private static final Duration BETWEEN = Duration.ofMillis(300);

  /** The active series for each address. A new series or a stop cancels it. */
  private final Map<InetAddress, AtomicBoolean> inFlight = new ConcurrentHashMap<>();

  private final Duration followUp;

  /**
   * @param followUp the delay of one more announcement after a series, for a switch port that was
   *     not forwarding yet
   */
  Announcer(Duration followUp) {
    this.followUp = followUp;
  }

  /** Announces once, without affecting an active series. */
  static void once(Announcement announcement, int interfaceIndex) throws IOException {
    try (PacketSocket socket = PacketSocket.open(announcement.protocol(), interfaceIndex)) {
      send(socket, announcement);
    }
  }

  /**
   * Sends a series of {@code times} announcements, and the follow-up.
   *
   * @throws IOException if the first announcement cannot be sent
   */
  void announce(Announcement announcement, int interfaceIndex, int times) throws IOException {
    end(announcement.address());
    AtomicBoolean wanted = new AtomicBoolean(true);
    inFlight.put(announcement.address(), wanted);
    // Open the socket on the caller's thread, which is in the right network namespace.
    PacketSocket socket = PacketSocket.open(announcement.protocol(), interfaceIndex);
    try {
      send(socket, announcement);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    Thread.ofVirtual()
        .name("announce " + announcement.address().getHostAddress())
        .start(() -> repeat(socket, announcement, times - 1, wanted));
  }

  /** Cancels the remaining announcements of an address. */
  void end(InetAddress address) {
    AtomicBoolean wanted = inFlight.remove(address);
    if (wanted != null) {
      wanted.set(false);
    }
  }

  private void repeat(
      PacketSocket socket, Announcement announcement, int times, AtomicBoolean wanted) {
    try (socket) {
      for (int i = 0; i <= times; i++) {
        Pause.of(i < times ? BETWEEN : followUp);
        if (!wanted.get()) {
          return;
        }
        send(socket, announcement);
      }
    } catch (IOException e) {
      LOG.warn(
          "Address {} can no longer be announced: {}",
          announcement.address().getHostAddress(),
          e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void send(PacketSocket socket, Announcement announcement) throws IOException {
    for (byte[] packet : announcement.packets()) {
      socket.send(packet, announcement.to());
    }
  }
}
