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
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * One link to one peer. Sends from a connected socket of its own, because only such a socket is
 * told that the peer's port is closed; never blocks, because a blocking send stalls for seconds on
 * a dead link and holds up the good ones.
 */
final class PeerLink {
  private static final int SEND_BUFFER = 1 << 20;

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

  /** Sends without waiting; returns whether the peer's host said that its port is closed. */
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
        // tells of an earlier datagram; this one was not sent
        closed = true;
      } catch (ClosedChannelException e) {
        channel = null;
        break;
      } catch (IOException e) {
        // may be news of an earlier one as well, such as that a router wants shorter packets
      }
    }
    return closed;
  }

  /**
   * Reads one datagram that came to the sending socket: an answer of somebody who does not know our
   * link, or nothing but the news that the peer's port is closed.
   *
   * @return whether there was one
   * @throws PortUnreachableException if the peer's host said that the port is closed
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

  /** Something authentic and new came over this link. Returns whether the link was down before. */
  boolean heard(long nowNanos) {
    received.increment();
    heardNanos = nowNanos;
    everHeard = true;
    heardInSession = true;
    boolean was = up;
    up = true;
    return !was;
  }

  /** A new session of the peer begins; the link still has to prove itself for it. */
  void begin() {
    heardInSession = false;
    state.begin();
  }

  /** Whether the present session was ever heard here, so that a closed port tells something. */
  boolean heardInSession() {
    return heardInSession;
  }

  /** Returns the time since the peer was last heard here, or zero if it never was. */
  long silenceNanos(long nowNanos) {
    return everHeard ? nowNanos - heardNanos : 0;
  }

  /** Whether the link was up and now counts as down. */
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

  /** What came of the peer over this link. */
  LinkReport.Entry receipt() {
    return new LinkReport.Entry(received.sum(), state.longest());
  }

  /** Whether anything went over it since it was last looked after. */
  boolean hasSentMeanwhile() {
    return sent.sum() > sentWhenLookedAfter;
  }

  void lookedAfter() {
    sentWhenLookedAfter = sent.sum();
  }

  /** The peer says what came of ours. */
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
        state.isNarrow() ? OptionalInt.of(state.carries() + headers()) : OptionalInt.empty(),
        state.lostPercent());
  }

  /** Of IP and UDP. */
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
      // nothing is lost with it
    }
  }
}
