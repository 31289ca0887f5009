package ha.membership.links;

import ha.model.NodeName;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * One link to one peer. It sends from its own connected socket, because only connected sockets
 * receive "port unreachable" errors. The socket is nonblocking, because a blocking send on a dead
 * link would delay the working links for seconds.
 */
final class PeerLink {
  private static final int SEND_BUFFER = 1 << 20;

  /** The largest common jumbo frame. A loopback interface would get probes of 64 KiB. */
  private static final int MAX_PROBED_MTU = 9216;

  final NodeName peer;
  final int link;
  final InetSocketAddress local;
  final InetSocketAddress remote;
  final PathState state;
  private final LongAdder received = new LongAdder();
  private final LongAdder sent = new LongAdder();
  private volatile @Nullable DatagramChannel channel;
  private long sentWhenLookedAfter;
  private volatile boolean up;
  private volatile long heardNanos;
  private volatile boolean everHeard;
  private volatile boolean heardInSession;
  private long pingId;

  PeerLink(
      NodeName peer, int link, InetSocketAddress local, InetSocketAddress remote, PathState state) {
    this.peer = peer;
    this.link = link;
    this.local = local;
    this.remote = remote;
    this.state = state;
  }

  /** Opens the socket unless it is open. Fails quietly while the link's address is missing. */
  void ensureOpen(Selector selector, Object attachment) {
    if (channel != null) {
      return;
    }
    DatagramChannel opened = null;
    try {
      opened = DatagramChannel.open();
      opened.configureBlocking(false);
      opened.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER);
      opened.bind(new InetSocketAddress(local.getAddress(), 0));
      opened.connect(remote);
      opened.register(selector, SelectionKey.OP_READ, attachment);
      channel = opened;
    } catch (IOException e) {
      close(opened);
    }
  }

  /** Sends without waiting; returns whether the peer's host reported that its port is closed. */
  boolean send(ByteBuffer datagram) {
    DatagramChannel open = channel;
    boolean closed = false;
    for (int attempt = 0; open != null && attempt < 2; attempt++) {
      try {
        if (open.write(datagram.rewind()) > 0) {
          sent.increment();
        }
        break;
      } catch (PortUnreachableException e) {
        // The error refers to an earlier packet. This packet was not sent, so retry.
        closed = true;
      } catch (ClosedChannelException e) {
        channel = null;
        break;
      } catch (IOException e) {
        // This may also refer to an earlier packet, for example "fragmentation needed".
      }
    }
    return closed;
  }

  /**
   * Reads one packet from the sending socket. A process replies there if it does not know or cannot
   * reach this node's listening address.
   *
   * @return whether a packet was read
   * @throws PortUnreachableException if the peer's host reported that the port is closed
   */
  boolean receive(ByteBuffer into) throws PortUnreachableException {
    DatagramChannel open = channel;
    try {
      return open != null && open.read(into.clear()) > 0;
    } catch (PortUnreachableException e) {
      throw e;
    } catch (IOException e) {
      return false;
    }
  }

  /** Records a new authenticated packet. Returns true if the link was down. */
  boolean heard(long nowNanos) {
    received.increment();
    heardNanos = nowNanos;
    everHeard = true;
    heardInSession = true;
    boolean was = up;
    up = true;
    return !was;
  }

  /** Resets the link for a new session of the peer. */
  void begin() {
    heardInSession = false;
    state.begin();
  }

  /** Whether the current session has used this link. Only then is a closed port significant. */
  boolean heardInSession() {
    return heardInSession;
  }

  /** The time since the peer's last packet on this link, or zero if there was none. */
  long silenceNanos(long nowNanos) {
    return everHeard ? nowNanos - heardNanos : 0;
  }

  /** Marks the link as down if it has timed out. Returns true on that transition. */
  boolean expired(long nowNanos, long timeoutNanos) {
    if (up && nowNanos - heardNanos > timeoutNanos) {
      up = false;
      return true;
    }
    return false;
  }

  void pinged(long id) {
    pingId = id;
  }

  void ponged(long id, long nowNanos) {
    if (id == 0 || id != pingId) {
      return;
    }
    pingId = 0;
    state.reached(nowNanos);
  }

  boolean dropsLargePackets() {
    return up && state.dropsLargePackets();
  }

  void setInterfaceMtu(int mtu) {
    state.setOwnInterface(Math.max(0, Math.min(mtu, MAX_PROBED_MTU) - headers()));
  }

  /** Builds the report of packets received on this link. */
  LinkReport.Entry receipt() {
    return new LinkReport.Entry(received.sum(), state.longest(), state.ownInterface());
  }

  /** Whether a packet was sent since the last call of {@link #lookedAfter}. */
  boolean hasSentMeanwhile() {
    return sent.sum() > sentWhenLookedAfter;
  }

  void lookedAfter() {
    sentWhenLookedAfter = sent.sum();
  }

  /** Handles the peer's report of received packets. */
  void told(LinkReport.Entry entry, long nowNanos) {
    state.told(entry, sent.sum(), nowNanos);
  }

  LinkStatus status(long nowNanos) {
    return new LinkStatus(
        peer,
        link,
        remote,
        up,
        everHeard
            ? Optional.of(Duration.ofNanos(Math.max(0, nowNanos - heardNanos)))
            : Optional.empty(),
        sent.sum(),
        state.way(nowNanos),
        state.reducedMtu().stream().map(payload -> payload + headers()).findFirst(),
        state.lostPercent());
  }

  /** The size of the IP and UDP headers. */
  private int headers() {
    return (remote.getAddress() instanceof Inet6Address ? 40 : 20) + 8;
  }

  void close() {
    close(channel);
    channel = null;
  }

  static void close(@Nullable DatagramChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // A failed close of a UDP socket loses no data.
    }
  }
}
