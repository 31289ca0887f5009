package ha.membership.links;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts a packet for each recipient and sends the same bytes over all of its links. Calls from
 * different threads are serialized, and never block on the network.
 */
final class Sender {
  private static final Logger LOG = LoggerFactory.getLogger(Sender.class);

  private final OutgoingSession session;
  private final byte[] sealed = new byte[PacketFormat.MAX_LENGTH];
  private final byte[] piece = new byte[PacketFormat.MAX_BODY];
  private final ByteBuffer packet = ByteBuffer.allocateDirect(PacketFormat.MAX_LENGTH);
  private final Runnable portClosed;

  /** {@code portClosed} is called when a peer's host reports that the peer's port is closed. */
  Sender(LinksConfig config, Runnable portClosed) {
    this.session =
        new OutgoingSession(
            config.keys().sealing(),
            PacketFormat.clusterTag(config.cluster()),
            PacketFormat.nodeTag(config.self()),
            newCipher());
    this.portClosed = portClosed;
  }

  static Cipher newCipher() {
    try {
      return Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has AES/GCM", e);
    }
  }

  /** The ID of the current outgoing session. */
  Salt salt() {
    return session.salt();
  }

  boolean isOurs(Salt salt) {
    return session.isOurs(salt);
  }

  synchronized void renew(KeyRing.Key with) {
    session.renew(with);
  }

  /** Starts a new session with the same cluster key. */
  synchronized void renew() {
    session.renew();
  }

  /** Sends over all links to the peers, and fragments the packet where it exceeds the path MTU. */
  synchronized void send(byte type, byte[] body, int offset, int length, Collection<Peer> peers) {
    if (length > PacketFormat.MAX_BODY) {
      LOG.warn("dropped a packet of {} bytes; the maximum is {}", length, PacketFormat.MAX_BODY);
      return;
    }
    for (Peer peer : peers) {
      PairSecret pair = peer.pair();
      seal(pair, type, body, offset, length);
      long counter = session.lastCounter();
      List<PeerLink> narrow = new ArrayList<>();
      for (PeerLink path : peer.paths) {
        if (packet.limit() <= path.state.carries()
            || type == PacketFormat.HELLO
            || type == PacketFormat.KEY_ANNOUNCEMENT) {
          sendOn(peer, path);
        } else {
          narrow.add(path);
        }
      }
      for (PeerLink path : narrow) {
        sendPieces(pair, counter, type, ByteBuffer.wrap(body, offset, length), path);
      }
    }
  }

  private void sendPieces(
      @Nullable PairSecret pair, long counter, byte type, ByteBuffer body, PeerLink path) {
    int room = path.state.carries() - PacketFormat.MIN_LENGTH;
    for (int begin = 0; begin <= body.remaining(); begin += room - PacketFragments.HEADER) {
      int length = PacketFragments.cut(counter, type, body, begin, room, piece);
      seal(pair, PacketFormat.FRAGMENT, piece, 0, length);
      path.send(packet);
    }
  }

  void send(byte type, byte[] body, Peer peer) {
    send(type, body, 0, body.length, List.of(peer));
  }

  /** Sends over one path only. */
  synchronized void send(byte type, byte[] body, Peer peer, PeerLink path) {
    seal(peer.pair(), type, body, 0, body.length);
    sendOn(peer, path);
  }

  /** Sends to an address other than a configured link address. */
  synchronized void send(
      @Nullable PairSecret pair,
      byte type,
      byte[] body,
      @Nullable DatagramChannel from,
      InetSocketAddress to) {
    if (from == null) {
      return;
    }
    try {
      seal(pair, type, body, 0, body.length);
      from.send(packet, to);
    } catch (IOException e) {
      // The other side will retry.
    }
  }

  private void seal(@Nullable PairSecret pair, byte type, byte[] body, int offset, int length) {
    int sealedLength =
        session.seal(
            type == PacketFormat.KEY_ANNOUNCEMENT ? null : pair,
            type,
            body,
            offset,
            length,
            sealed);
    packet.clear();
    packet.put(sealed, 0, sealedLength).flip();
  }

  private void sendOn(Peer peer, PeerLink path) {
    if (path.send(packet)) {
      peer.unreachable(path);
      portClosed.run();
    }
  }
}
