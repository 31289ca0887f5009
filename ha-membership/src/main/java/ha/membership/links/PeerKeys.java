package ha.membership.links;

import ha.membership.links.PacketErrorLog.Cause;
import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps peer names to node keys. No packet can override a pinned key. For any other peer, the key
 * that it presents is accepted , unless another process is connected under that name. Owned by the
 * wire's thread.
 */
final class PeerKeys {
  /** How long a mismatch is reported. Disconnected peers announce keys five times per second. */
  private static final long LASTS_NANOS = Duration.ofSeconds(5).toNanos();

  private final Wire wire;
  private final NodeName self;
  private final PrivateNodeKey own;
  private final long silenceNanos;
  private final PacketErrorLog complaints = new PacketErrorLog();
  private final Map<NodeName, Seen> troubles = new ConcurrentHashMap<>();
  private Map<NodeName, NodeKey> known;

  private record Seen(KeyMismatch trouble, long nanos) {}

  PeerKeys(Wire wire, LinksConfig config) {
    this.wire = wire;
    this.self = config.self();
    this.own = config.nodeKey();
    this.known = config.known();
    this.silenceNanos = config.tuning().linkTimeout().toNanos();
  }

  /** Pins the node keys. These peers are accepted only with the given keys. */
  void know(Map<NodeName, NodeKey> keys) {
    known = keys;
    wire.peers().values().forEach(this::recognise);
  }

  /** Applies the peer's pinned key, if it has one. */
  void recognise(Peer peer) {
    NodeKey key = known.get(peer.name);
    if (key != null && !peer.key().equals(Optional.of(key))) {
      use(peer, PairSecret.of(own, key).orElse(null));
    }
  }

  private void use(Peer peer, @Nullable PairSecret pair) {
    wire.receiver().forget(peer);
    peer.pairedBy(pair);
    troubles.remove(peer.name);
  }

  /** The secret shared with the peer whose name has this hash. */
  @Nullable PairSecret pairOf(int tag) {
    for (Peer peer : wire.peers().values()) {
      if (peer.tag == tag) {
        return peer.pair();
      }
    }
    return null;
  }

  /** Builds the key announcement that precedes a hello. */
  KeyAnnouncement cardFor(Peer peer, String cluster, PeerIdentity process) {
    Salt none = Salt.NONE;
    return new KeyAnnouncement(
        own.shown(), peer.key(), new Hello(cluster, process, true, none, none, none, none));
  }

  /**
   * Checks the key that a process presents under the peer's name.
   *
   * @return whether it is accepted as the peer's key
   */
  boolean takes(Peer peer, NodeKey shown, InetSocketAddress from, long now) {
    boolean isKnown = known.containsKey(peer.name);
    if (peer.key().equals(Optional.of(shown))) {
      return true;
    }
    boolean heard = isHeard(peer, now);
    if (!isKnown && !heard) {
      use(peer, PairSecret.of(own, shown).orElse(null));
      return peer.key().equals(Optional.of(shown));
    }
    if (isKnown) {
      troubles.put(peer.name, new Seen(new KeyMismatch.Refused(from, shown, heard), now));
      String but = "its node key " + shown + " does not match the recorded key of that node";
      var sentence = Cause.NODE_KEY.sentence(from, peer.name, but);
      complaints.log(Cause.NODE_KEY, peer.links.getFirst().getAddress(), now, sentence);
    }
    return false;
  }

  /** Whether the sender expects the key that this node actually has. */
  boolean isWelcome(Peer peer, KeyAnnouncement card, long now) {
    boolean welcome = card.expected().equals(Optional.of(own.shown()));
    if (!welcome && card.expected().isPresent() && !isHeard(peer, now)) {
      troubles.put(peer.name, new Seen(new KeyMismatch.RefusedByPeer(self, own.shown()), now));
    }
    return welcome;
  }

  boolean isHeard(Peer peer, long now) {
    return peer.session() != null && !peer.isSilent(now, silenceNanos);
  }

  /** Clears the peer's key mismatch after a successful handshake. */
  void proven(Peer peer) {
    troubles.remove(peer.name);
  }

  /** The current key mismatches, by peer. Any thread may call this. */
  SortedMap<NodeName, KeyMismatch> troubles(long now) {
    SortedMap<NodeName, KeyMismatch> present = new TreeMap<>();
    troubles.forEach((name, seen) -> {
      if (now - seen.nanos < LASTS_NANOS) {
        present.put(name, seen.trouble);
      }
    });
    return present;
  }
}
