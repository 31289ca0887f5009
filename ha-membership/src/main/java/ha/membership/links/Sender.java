package ha.membership.links;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Seals a datagram for each addressee and sends the same bytes over all its lanes. Any thread may
 * call; one at a time is served, and none waits for the network.
 */
final class Sender {
  private final ReentrantLock lock = new ReentrantLock();
  private final OutgoingSession session;
  private final byte[] sealed = new byte[Datagram.LONGEST];
  private final byte[] piece = new byte[Datagram.LONGEST_BODY];
  private final ByteBuffer packet = ByteBuffer.allocateDirect(Datagram.LONGEST);
  private final Runnable portClosed;

  /** {@code portClosed} is called when a peer's host said that the peer's port is closed. */
  Sender(LinksConfig config, Runnable portClosed) {
    this.session =
        new OutgoingSession(
            config.keys().sealing(),
            Datagram.clusterTag(config.cluster()),
            Datagram.nodeTag(config.self()),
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

  /** Our session; it changes when a new one begins. */
  Salt salt() {
    return session.salt();
  }

  boolean isOurs(Salt salt) {
    return session.isOurs(salt);
  }

  void renew(KeyRing.Key with) {
    lock.lock();
    try {
      session.renew(with);
    } finally {
      lock.unlock();
    }
  }

  /** Sends to every lane of the peers; in pieces where a lane does not carry it as it is. */
  void send(byte type, byte[] body, int offset, int length, Collection<Peer> peers) {
    boolean closed = false;
    lock.lock();
    try {
      for (Peer peer : peers) {
        Pair pair = peer.pair();
        seal(pair, type, body, offset, length);
        long counter = session.lastCounter();
        List<PeerLink> narrow = new ArrayList<>();
        for (PeerLink lane : peer.lanes) {
          if (packet.limit() <= lane.passage.carries()
              || type == Datagram.HELLO
              || type == Datagram.CARD) {
            closed |= sendOn(peer, lane);
          } else {
            narrow.add(lane);
          }
        }
        for (PeerLink lane : narrow) {
          sendPieces(pair, counter, type, ByteBuffer.wrap(body, offset, length), lane);
        }
      }
    } finally {
      lock.unlock();
    }
    if (closed) {
      portClosed.run();
    }
  }

  private void sendPieces(
      @Nullable Pair pair, long counter, byte type, ByteBuffer body, PeerLink lane) {
    int room = lane.passage.carries() - Datagram.SHORTEST;
    for (int begin = 0; begin <= body.remaining(); begin += room - Pieces.HEADER) {
      int length = Pieces.cut(counter, type, body, begin, room, piece);
      seal(pair, Datagram.PIECE, piece, 0, length);
      lane.send(packet);
    }
  }

  void send(byte type, byte[] body, Peer peer) {
    send(type, body, 0, body.length, List.of(peer));
  }

  /** Sends over one lane only. */
  void send(byte type, byte[] body, Peer peer, PeerLink lane) {
    boolean closed;
    lock.lock();
    try {
      seal(peer.pair(), type, body, 0, body.length);
      closed = sendOn(peer, lane);
    } finally {
      lock.unlock();
    }
    if (closed) {
      portClosed.run();
    }
  }

  /** Sends to an address that is no configured peer's. */
  void send(
      @Nullable Pair pair,
      byte type,
      byte[] body,
      @Nullable DatagramChannel from,
      InetSocketAddress to) {
    if (from == null) {
      return;
    }
    lock.lock();
    try {
      seal(pair, type, body, 0, body.length);
      packet.rewind();
      from.send(packet, to);
    } catch (IOException e) {
      // whoever it was, he asks again
    } finally {
      lock.unlock();
    }
  }

  private void seal(@Nullable Pair pair, byte type, byte[] body, int offset, int length) {
    int sealedLength =
        session.seal(type == Datagram.CARD ? null : pair, type, body, offset, length, sealed);
    packet.clear();
    packet.put(sealed, 0, sealedLength).flip();
  }

  private boolean sendOn(Peer peer, PeerLink lane) {
    boolean closed = lane.send(packet);
    if (closed) {
      peer.unreachable(lane);
    }
    return closed;
  }
}
