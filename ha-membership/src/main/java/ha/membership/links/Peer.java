package ha.membership.links;

import ha.membership.links.LinkStatus.Way;
import ha.model.NodeName;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A configured peer: its paths, its proven session if there is one, our challenge to it. */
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

  /** The session of ours that the peer says it takes. */
  private Salt knownToPeer = Salt.NONE;

  /** Whether the process was reported gone and not heard since. */
  boolean reportedGone;

  /** {@code longest} is that of the datagrams that the wire sends in one piece. */
  Peer(NodeName name, List<InetSocketAddress> own, List<InetSocketAddress> links, int longest) {
    this.name = name;
    this.tag = Datagram.nodeTag(name);
    this.links = links;
    long now = System.nanoTime();
    List<PeerLink> made = new ArrayList<>();
    for (int i = 0; i < Math.min(own.size(), links.size()); i++) {
      made.add(new PeerLink(name, i, own.get(i), links.get(i), new PathState(longest, now)));
    }
    paths = List.copyOf(made);
  }

  /** The process that is alive behind the name, as far as we know; null before the first one. */
  @Nullable PeerIdentity identity() {
    return identity;
  }

  /** What seals between it and us; null while it has shown no key of its own. */
  @Nullable PairSecret pair() {
    return pair;
  }

  Optional<NodeKey> key() {
    return Optional.ofNullable(pair).map(with -> with.theirs);
  }

  /** The key with which a process has proved this name. */
  Optional<NodeKey> provenKey() {
    PairSecret with = pair;
    // The identity goes before another pair comes, so this one is not that of a former pair.
    return identity == null ? Optional.empty() : Optional.ofNullable(with).map(p -> p.theirs);
  }

  /** Another key stands for the name: nothing counts that was proven before. */
  void pairedBy(@Nullable PairSecret next) {
    identity = null;
    session = null;
    knownToPeer = Salt.NONE;
    pair = next;
  }

  /** When something came last; before that, since when we listen. */
  long heardNanos() {
    return heardNanos;
  }

  /** The proven session, or null. Only for the wire's thread, as is all below. */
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

  /** The host behind this path said that the port is closed. */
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

  /** Our challenge to the peer; drawn anew after use and after a while. */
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

  /** Whether each takes the other's datagrams. */
  boolean isAcquainted(Salt ownSession) {
    return session != null && knownToPeer.equals(ownSession);
  }

  /** Whether nothing came for longer than that. */
  boolean isSilent(long nowNanos, long timeoutNanos) {
    return nowNanos - heardNanos > timeoutNanos;
  }

  /** Whether it speaks where it does not hear: a firewall says "closed" of a port in use, too. */
  boolean isDeaf(long nowNanos) {
    return paths.stream().anyMatch(path -> path.state.way(nowNanos) == Way.ONLY_THEIRS);
  }

  /** What came of the peer over each link. */
  LinkReport receipt() {
    return new LinkReport(paths.stream().map(PeerLink::receipt).toList());
  }

  /** The peer says what came of ours. */
  void told(LinkReport receipt, long nowNanos) {
    for (int i = 0; i < Math.min(paths.size(), receipt.links().size()); i++) {
      paths.get(i).told(receipt.links().get(i), nowNanos);
    }
  }

  /** What to tell the peer now. */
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
