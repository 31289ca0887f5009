package ha.membership.links;

import ha.membership.links.LinkStatus.Direction;
import ha.model.NodeName;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A configured peer, with its links, authenticated session and handshake state. */
final class Peer {
  private static final long CHALLENGE_NANOS = 10_000_000_000L;

  final NodeName name;
  final int tag;
  final List<InetSocketAddress> links;
  final List<PeerLink> paths;
  final ClosedPortDetector gone = new ClosedPortDetector();
  private volatile @Nullable PeerIdentity identity;
  private volatile @Nullable PairSecret pair;
  private volatile long heardNanos = System.nanoTime();
  private @Nullable IncomingSession session;
  private Salt challenge = Salt.NONE;
  private long challengedNanos;

  /** The newest challenge of the peer to us, and the session it came in. */
  private Salt theirChallenge = Salt.NONE;

  private Salt theirSession = Salt.NONE;

  /** The local session that the peer reports as accepted. */
  private Salt knownToPeer = Salt.NONE;

  /** Whether the peer has acknowledged a packet since {@link #hasStoppedAcknowledging} was true. */
  private boolean acknowledging;

  /** Whether the process was reported as gone and has sent nothing since. */
  boolean reportedGone;

  /** The process that was last reported as gone, until its successor is reported. */
  @Nullable PeerIdentity goneProcess;

  /** {@code longest} is the maximum size of an unfragmented packet. */
  Peer(NodeName name, List<InetSocketAddress> own, List<InetSocketAddress> links, int longest) {
    this.name = name;
    this.tag = PacketFormat.nodeTag(name);
    this.links = links;
    long now = System.nanoTime();
    List<PeerLink> made = new ArrayList<>();
    for (int i = 0; i < Math.min(own.size(), links.size()); i++) {
      made.add(new PeerLink(name, i, own.get(i), links.get(i), new PathState(longest, now)));
    }
    paths = List.copyOf(made);
  }

  /** The peer's last authenticated process; null if there is none. */
  @Nullable PeerIdentity identity() {
    return identity;
  }

  /** The secret shared with the peer; null while its node key is unknown. */
  @Nullable PairSecret pair() {
    return pair;
  }

  Optional<NodeKey> key() {
    return Optional.ofNullable(pair).map(with -> with.theirs);
  }

  /** The node key with which the peer has authenticated. */
  Optional<NodeKey> provenKey() {
    PairSecret with = pair;
    // pairedBy clears the identity first, so it cannot belong to an earlier pair secret.
    return identity == null ? Optional.empty() : Optional.ofNullable(with).map(p -> p.theirs);
  }

  /** Changes the peer's key and invalidates its authentication. */
  void pairedBy(@Nullable PairSecret next) {
    identity = null;
    session = null;
    knownToPeer = Salt.NONE;
    pair = next;
  }

  /** When the last packet arrived. Initially the time at which this peer was added. */
  long heardNanos() {
    return heardNanos;
  }

  /** The authenticated session, or null. This and the methods below are for the wire's thread. */
  @Nullable IncomingSession session() {
    return session;
  }

  void begin(IncomingSession proven, PeerIdentity who, long nowNanos) {
    session = proven;
    identity = who;
    challenge = Salt.NONE;
    paths.forEach(PeerLink::begin);
    heard(nowNanos);
  }

  /** The peer must repeat the handshake. */
  void endSession() {
    session = null;
  }

  /** Records a "port unreachable" reply on this link. */
  void unreachable(PeerLink path) {
    if (path.heardInSession()) {
      gone.unreachable(System.nanoTime());
    }
  }

  void heard(long nowNanos) {
    heardNanos = nowNanos;
    gone.heard();
    reportedGone = false;
  }

  /** The challenge for the peer. It is regenerated after use or expiry. */
  Salt challenge(long nowNanos) {
    if (challenge.equals(Salt.NONE) || nowNanos - challengedNanos > CHALLENGE_NANOS) {
      challenge = Salt.draw();
      challengedNanos = nowNanos;
    }
    return challenge;
  }

  boolean answers(Hello hello, Salt ownSession, long nowNanos) {
    return !challenge.equals(Salt.NONE)
        && nowNanos - challengedNanos <= CHALLENGE_NANOS
        && hello.echo().equals(challenge)
        && hello.echoOf().equals(ownSession);
  }

  void challengedBy(Hello hello, Salt theirs) {
    theirChallenge = hello.challenge();
    theirSession = theirs;
    knownToPeer = hello.known();
  }

  /** Whether the handshake is complete in both directions. */
  boolean isAcquainted(Salt ownSession) {
    return session != null && knownToPeer.equals(ownSession);
  }

  boolean isSilent(long nowNanos, long timeoutNanos) {
    return nowNanos - heardNanos > timeoutNanos;
  }

  /** Whether a link works only inbound. A firewall may then report an open port as closed. */
  boolean isDeaf(long nowNanos) {
    return paths.stream().anyMatch(path -> path.state.way(nowNanos) == Direction.ONLY_THEIRS);
  }

  /**
   * True once when the peer's packets still arrive, but it acknowledges none of ours on any link.
   * It is false for a silent peer, which could not complete a new handshake.
   */
  boolean hasStoppedAcknowledging(long nowNanos) {
    for (PeerLink path : paths) {
      if (path.state.isAcknowledged(nowNanos)) {
        acknowledging = true;
        return false;
      }
    }
    boolean stopped = acknowledging && isDeaf(nowNanos);
    acknowledging &= !stopped;
    return stopped;
  }

  /** Builds the report of packets received from the peer on each link. */
  LinkReport receipt() {
    return new LinkReport(paths.stream().map(PeerLink::receipt).toList());
  }

  /** Handles the peer's report of received packets. */
  void told(LinkReport receipt, long nowNanos) {
    for (int i = 0; i < Math.min(paths.size(), receipt.links().size()); i++) {
      paths.get(i).told(receipt.links().get(i), nowNanos);
    }
  }

  Hello hello(String cluster, PeerIdentity self, Salt ownSession, long nowNanos) {
    IncomingSession proven = session;
    return new Hello(
        cluster,
        self,
        !isAcquainted(ownSession),
        challenge(nowNanos),
        theirChallenge,
        theirSession,
        proven == null ? Salt.NONE : proven.salt);
  }

  /** Whether one of the peer's links has this address. */
  boolean isAt(InetAddress address) {
    return links.stream().anyMatch(link -> link.getAddress().equals(address));
  }

  @Nullable PeerLink path(int link) {
    return link < paths.size() ? paths.get(link) : null;
  }

  void close() {
    paths.forEach(PeerLink::close);
  }
}
