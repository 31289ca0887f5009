package ha.daemon.runtime.messaging;

import ha.agents.ip.HostAddress;
import ha.model.Durations;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node's address on a link on which a peer has fallen silent. If another host, such
 * as a clone of this node, has taken over the peer's ARP entry, that restores the link before the
 * failure detection timeout expires. Owned by the loop's thread.
 */
final class AddressDefense {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  /** A link carries a packet at least twice a second, however long the heartbeat interval is. */
  private static final Duration MAX_THRESHOLD = Duration.ofMillis(750);

  private final List<InetSocketAddress> own;
  private final BiFunction<Integer, Duration, Duration> silence;
  private final Consumer<InetAddress> announce;

  /**
   * For each link, how long a peer had been unresponsive at the last announcement. Zero if all
   * peers respond.
   */
  private final Duration[] announcedAt;

  private boolean started;

  /**
   * @param silence see {@link ha.membership.links.Links#silence}
   * @param announce must not block
   */
  AddressDefense(
      List<InetSocketAddress> own,
      BiFunction<Integer, Duration, Duration> silence,
      Consumer<InetAddress> announce) {
    this.own = own;
    this.silence = silence;
    this.announce = announce;
    this.announcedAt = new Duration[own.size()];
    Arrays.fill(announcedAt, Duration.ZERO);
  }

  /** Call this only after the node has joined the cluster, which a clone never does. */
  void tick(Duration heartbeat) {
    Duration threshold = Durations.min(heartbeat.multipliedBy(5).dividedBy(2), MAX_THRESHOLD);
    for (int link = 0; link < own.size(); link++) {
      Duration silent = silence.apply(link, threshold);
      // The pauses double, because switches may disable a port that sends many ARP packets.
      boolean due =
          silent.compareTo(announcedAt[link]) < 0
              || silent.compareTo(announcedAt[link].multipliedBy(2)) >= 0;
      if (due) {
        announcedAt[link] = silent;
      }
      // The first announcement also loads the code, which takes too long in an emergency.
      if (!started || (due && silent.isPositive())) {
        announce.accept(own.get(link).getAddress());
      }
    }
    started = true;
  }

  /** Sends an announcement. A failure is normal on a link that is down. */
  static void send(InetAddress address) {
    try {
      HostAddress.announce(address);
    } catch (IOException e) {
      LOG.debug("cannot announce {}: {}", address.getHostAddress(), e.getMessage());
    }
  }
}
