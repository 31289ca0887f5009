package ha.membership.links;

import ha.membership.links.PacketErrorLog.Cause;
import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Validates each incoming packet before its payload is read. The checks are, in order: size and
 * magic number, key, cluster, authentication tag, authenticated session, and duplicates. Owned by
 * the wire's thread.
 */
final class PacketReceiver {
  /** The result of validating a packet. */
  enum Verdict {
    /** The first copy of a valid packet from an authenticated session. */
    DELIVERED,
    /** Authentic but seen before: the other links' copies, and replays. */
    COPY,
    /** The session has not answered a challenge. The peer has restarted, or this is a replay. */
    UNPROVEN,
    /** Encrypted with a key that this node does not have. */
    UNKNOWN_KEY,
    /** The key ID is known, but authentication failed. */
    FORGED,
    /** Not a valid packet of this protocol version. */
    MALFORMED,
    /** Authenticated, but from another cluster or from a node that is not configured. */
    FOREIGN,
    /** Dropped by the rate limit for unknown sessions. */
    SHED
  }

  private static final int MAX_UNPROVEN = 64;

  final PeerKeys peerKeys;
  final DuplicateDetector duplicates;

  private final Wire wire;
  private final WireEvents events;
  private final String cluster;
  private final PeerIdentity self;
  private final int clusterTag;
  private final PacketErrorLog complaints = new PacketErrorLog();
  private final Cipher cipher = Sender.newCipher();
  private final byte[] plain = new byte[PacketFormat.MAX_LENGTH];

  /** New sessions are expensive. Peers have their own limit, so a flood cannot lock them out. */
  private final RateLimit peerSessions = new RateLimit(400);

  private final RateLimit strangeSessions = new RateLimit(100);

  /** Without a limit, two daemons with the same name would answer each other in a tight loop. */
  private final RateLimit namesakeAnswers = new RateLimit(10);

  private final Map<IncomingSession.Id, IncomingSession> proven = new HashMap<>();
  private final Map<IncomingSession.Id, IncomingSession> unproven =
      new LinkedHashMap<>(32, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<IncomingSession.Id, IncomingSession> eldest) {
          return size() > MAX_UNPROVEN;
        }
      };

  private volatile KeyRing keys;
  private Salt namesakeChallenge = Salt.draw();

  private final Map<Verdict, LongAdder> counts = new ConcurrentHashMap<>();

  PacketReceiver(Wire wire, WireEvents events, LinksConfig config, PeerIdentity self) {
    this.wire = wire;
    this.events = events;
    this.cluster = config.cluster();
    this.clusterTag = PacketFormat.clusterTag(config.cluster());
    this.keys = config.keys();
    this.self = self;
    this.peerKeys = new PeerKeys(wire, config);
    this.duplicates = new DuplicateDetector(wire, events, cluster, self);
  }

  /** Replaces the cluster keys, and ends the sessions of the deleted keys. */
  void keys(KeyRing ring) {
    keys = ring;
    Predicate<IncomingSession.Id> deleted = id -> ring.byId(id.keyId()) == null;
    proven.keySet().removeIf(deleted);
    unproven.keySet().removeIf(deleted);
    for (Peer peer : wire.peers().values()) {
      IncomingSession session = peer.session();
      if (session != null && deleted.test(session.id)) {
        peer.endSession();
      }
    }
  }

  long count(Verdict verdict) {
    return counts.getOrDefault(verdict, new LongAdder()).sum();
  }

  private void judged(Verdict verdict) {
    counts.computeIfAbsent(verdict, _ -> new LongAdder()).increment();
  }

  /** The peer is no longer configured, or its links changed. */
  void forget(Peer peer) {
    proven.values().removeIf(session -> session.peer() == peer);
  }

  /**
   * Where a packet arrived.
   *
   * @param answer true if it arrived on the sending socket. Firewalls pass replies even when they
   *     block other traffic, so such a packet does not show that the link works
   */
  record Origin(LocalLink link, InetSocketAddress source, boolean answer) {}

  void take(Origin origin, byte[] data, int length, long now) {
    InetSocketAddress source = origin.source;
    if (!PacketFormat.hasMagic(data, length)) {
      judged(Verdict.MALFORMED);
      return;
    }
    if (data[2] != PacketFormat.VERSION) {
      judged(Verdict.MALFORMED);
      complain(Cause.VERSION, source, now, data[2], PacketFormat.VERSION);
      return;
    }
    KeyRing.Key key = keys.byId(BigEndian.intAt(data, PacketFormat.KEY_ID));
    if (key == null) {
      judged(Verdict.UNKNOWN_KEY);
      if (complain(Cause.WRONG_KEY, source, now)) {
        events.hint(new PeerHint.WrongKey(source));
      }
      return;
    }
    Salt salt = Salt.at(data, PacketFormat.SALT);
    if (wire.sender().isOurs(salt)) {
      judged(Verdict.COPY);
      return;
    }
    int tag = BigEndian.intAt(data, PacketFormat.CLUSTER);
    boolean paired = data[PacketFormat.SEAL] == PacketFormat.FOR_PAIR;
    PairSecret pair = paired ? peerKeys.pairOf(tag) : null;
    if (paired && pair == null) {
      judged(Verdict.UNPROVEN);
      return;
    }
    IncomingSession.Id id = new IncomingSession.Id(salt, key.id, data[PacketFormat.SEAL], pair);
    IncomingSession session = proven.get(id);
    if (session == null) {
      session = unproven.get(id);
    }
    boolean unknown = session == null;
    if (session == null) {
      if (!(isPeers(source) ? peerSessions : strangeSessions).take(now)) {
        judged(Verdict.SHED);
        return;
      }
      session = new IncomingSession(id, key, cipher);
    }
    int opened = session.open(data, length, plain);
    if (opened < 1) {
      judged(Verdict.FORGED);
      if (!paired || !unknown) { // Otherwise key announcements report the node key mismatch.
        complain(Cause.FORGED, source, now);
      }
      return;
    }
    if (unknown) {
      unproven.put(id, session);
    }
    long counter = BigEndian.longAt(data, PacketFormat.COUNTER);
    boolean ownCluster = paired || tag == clusterTag;
    dispatch(new Opened(origin, length, session, counter, opened, now), ownCluster);
  }

  private boolean isPeers(InetSocketAddress source) {
    return wire.peers().values().stream().anyMatch(peer -> peer.isAt(source.getAddress()));
  }

  private boolean complain(Cause cause, InetSocketAddress source, long now, Object... details) {
    var sentence = cause.sentence(source, details);
    return complaints.log(cause, isPeers(source) ? source.getAddress() : null, now, sentence);
  }

  /** A decrypted packet. Its type and body are the first {@code length} bytes of {@code plain}. */
  private record Opened(
      Origin origin, int sealed, IncomingSession session, long counter, int length, long now) {
    LocalLink link() {
      return origin.link;
    }

    InetSocketAddress source() {
      return origin.source;
    }

    /** Records the arrival on the peer's link, unless the packet came to the sending socket. */
    void cameFrom(Peer peer) {
      PeerLink path = peer.path(origin.link.index);
      if (path != null && !origin.answer) {
        path.state.arrived(sealed, origin.source, now);
      }
    }
  }

  private void dispatch(Opened datagram, boolean ownCluster) {
    Peer peer = datagram.session.peer();
    byte type = plain[0];
    if (peer == null) {
      if (type == PacketFormat.HELLO || type == PacketFormat.DUPLICATE) {
        Hello.decode(plain, 1, datagram.length - 1)
            .ifPresentOrElse(hello -> stranger(datagram, hello), () -> judged(Verdict.MALFORMED));
      } else if (type == PacketFormat.KEY_ANNOUNCEMENT) {
        KeyAnnouncement.decode(plain, 1, datagram.length - 1)
            .ifPresentOrElse(card -> introduced(datagram, card), () -> judged(Verdict.MALFORMED));
      } else {
        judged(ownCluster ? Verdict.UNPROVEN : Verdict.FOREIGN);
      }
      return;
    }
    datagram.cameFrom(peer);
    int link = datagram.link().index;
    if (datagram.session.firstOver(link, datagram.counter) && !datagram.origin.answer) {
      wire.heard(peer, link, datagram.now);
    }
    if (!datagram.session.first(datagram.counter)) {
      judged(Verdict.COPY);
      return;
    }
    duplicates.heard(peer, datagram.now);
    if (type == PacketFormat.FRAGMENT) {
      datagram
          .session
          .pieces
          .add(link, datagram.counter, plain, 1, datagram.length - 1)
          .ifPresent(whole -> piecesMade(peer, datagram, whole));
      return;
    }
    deliver(peer, datagram);
  }

  private void piecesMade(Peer peer, Opened last, PacketFragments.Reassembly whole) {
    if (!last.session.first(whole.counter)) {
      judged(Verdict.COPY);
      return;
    }
    int length = whole.content.length;
    System.arraycopy(whole.content, 0, plain, 0, length);
    deliver(peer, new Opened(last.origin, length, last.session, whole.counter, length, last.now));
  }

  private void deliver(Peer peer, Opened datagram) {
    judged(Verdict.DELIVERED);
    switch (plain[0]) {
      case PacketFormat.STACK -> events.stack(peer, plain, 1, datagram.length - 1);
      case PacketFormat.BEAT -> {
        PeerIdentity who = peer.identity();
        if (who != null) {
          events.beat(who, Arrays.copyOfRange(plain, 1, datagram.length));
        }
      }
      case PacketFormat.PING, PacketFormat.PONG -> pingOrPong(peer, datagram);
      case PacketFormat.LINK_REPORT ->
          LinkReport.decode(plain, 1, datagram.length - 1)
              .ifPresent(receipt -> peer.told(receipt, datagram.now));
      case PacketFormat.HELLO ->
          Hello.decode(plain, 1, datagram.length - 1)
              .ifPresent(hello -> known(peer, datagram, hello));
      case PacketFormat.DUPLICATE ->
          Hello.decode(plain, 1, datagram.length - 1)
              .ifPresent(notice -> duplicates.noticed(peer, notice, true, datagram.now));
      default -> judged(Verdict.MALFORMED);
    }
  }

  private void pingOrPong(Peer peer, Opened datagram) {
    PeerLink path = peer.path(datagram.link().index);
    if (path == null || datagram.length != 1 + Long.BYTES) {
      return;
    }
    if (plain[0] == PacketFormat.PING) {
      wire.sender()
          .send(PacketFormat.PONG, Arrays.copyOfRange(plain, 1, datagram.length), peer, path);
    } else {
      path.ponged(BigEndian.longAt(plain, 1), datagram.now);
    }
  }

  /** Returns the peer that the hello names. Reports other senders and returns null for them. */
  private @Nullable Peer named(Opened datagram, Hello hello) {
    NodeName name = hello.sender().name();
    InetSocketAddress source = datagram.source();
    if (!hello.cluster().equals(cluster)) {
      judged(Verdict.FOREIGN);
      if (complain(Cause.WRONG_CLUSTER, source, datagram.now, name, hello.cluster(), cluster)) {
        events.hint(new PeerHint.WrongCluster(source, hello.cluster()));
      }
      answerForeigner(datagram, hello);
      return null;
    }
    if (name.equals(self.name())) {
      namesake(datagram, hello);
      return null;
    }
    Peer peer = wire.peers().get(name);
    if (peer == null) {
      judged(Verdict.FOREIGN);
      complain(Cause.UNKNOWN_NODE, source, datagram.now, name);
      return null;
    }
    judged(Verdict.UNPROVEN);
    return peer;
  }

  private void introduced(Opened datagram, KeyAnnouncement card) {
    Peer peer = named(datagram, card.hello());
    if (peer == null) {
      return;
    }
    boolean news = !peer.key().equals(Optional.of(card.key()));
    if (peerKeys.takes(peer, card.key(), datagram.source(), datagram.now)
        && (!peerKeys.isWelcome(peer, card, datagram.now) || news)) {
      if (!peerKeys.isHeard(peer, datagram.now)) {
        datagram.cameFrom(peer);
      }
      greetBack(peer, datagram);
    }
  }

  /** Whether the hello uses the peer's pair secret. */
  private static boolean isOf(Peer peer, Opened datagram, Hello hello) {
    IncomingSession.Id id = datagram.session.id;
    return id.pair() != null && id.pair() == peer.pair() && hello.sender().hasOwnAddress();
  }

  /** Handles a hello or a duplicate notice in a session that has not completed the handshake. */
  private void stranger(Opened datagram, Hello hello) {
    Peer peer = named(datagram, hello);
    if (peer == null || !isOf(peer, datagram, hello)) {
      return;
    }
    if (plain[0] == PacketFormat.DUPLICATE) {
      duplicates.noticed(peer, hello, false, datagram.now);
      return;
    }
    if (duplicates.refuses(peer, hello, datagram.session.salt, datagram.source(), datagram.now)) {
      greetBack(peer, datagram);
      return;
    }
    datagram.cameFrom(peer);
    peer.challengedBy(hello, datagram.session.salt);
    if (peer.answers(hello, wire.sender().salt(), datagram.now)) {
      prove(peer, datagram, hello);
    } else {
      greetBack(peer, datagram);
    }
  }

  private void greetBack(Peer peer, Opened datagram) {
    if (datagram.session.mayAnswer(datagram.now)) {
      wire.hello(peer, datagram.now);
      wire.helloBack(peer, datagram.link().index, datagram.now);
    }
  }

  /**
   * Replies to a node of another cluster, so that it can report the mismatch too. Only handshake
   * packets contain the cluster name.
   */
  private void answerForeigner(Opened datagram, Hello hello) {
    if (hello.answer() && datagram.session.mayAnswer(datagram.now)) {
      reply(datagram, hello, Salt.NONE);
    }
  }

  private void prove(Peer peer, Opened datagram, Hello hello) {
    IncomingSession old = peer.session();
    if (old != null) {
      proven.remove(old.id);
    }
    unproven.remove(datagram.session.id);
    proven.put(datagram.session.id, datagram.session);
    datagram.session.prove(peer, datagram.counter);
    peer.begin(datagram.session, hello.sender(), datagram.now);
    peerKeys.proven(peer);
    events.proven(hello.sender());
    if (!datagram.origin.answer) {
      wire.heard(peer, datagram.link().index, datagram.now);
    }
    if (hello.answer()) {
      wire.hello(peer, datagram.now);
    }
  }

  /** Handles a hello in an authenticated session. The peer's own handshake may be incomplete. */
  private void known(Peer peer, Opened datagram, Hello hello) {
    peer.challengedBy(hello, datagram.session.salt);
    if (hello.answer()) {
      wire.hello(peer, datagram.now);
    }
  }

  /** Handles a process that uses this node's name. A challenge rules out a replay. */
  private void namesake(Opened datagram, Hello hello) {
    judged(Verdict.FOREIGN);
    Salt ours = wire.sender().salt();
    if (hello.echo().equals(namesakeChallenge) && hello.echoOf().equals(ours)) {
      namesakeChallenge = Salt.draw();
      duplicateName(datagram, hello);
    }
    if (namesakeAnswers.take(datagram.now)) {
      reply(datagram, hello, namesakeChallenge);
    }
  }

  /** Replies to a sender that is not a peer, and requests an answer if there is a challenge. */
  private void reply(Opened datagram, Hello hello, Salt challenge) {
    boolean answer = !challenge.equals(Salt.NONE);
    Hello reply =
        new Hello(
            cluster, self, answer, challenge, hello.challenge(), datagram.session.salt, Salt.NONE);
    wire.sender()
        .send(
            null, PacketFormat.HELLO, reply.encode(), datagram.link().channel(), datagram.source());
  }

  private void duplicateName(Opened datagram, Hello hello) {
    PeerIdentity who = hello.sender();
    InetSocketAddress source = datagram.source();
    if (complain(Cause.DUPLICATE_NAME, source, datagram.now, who.name(), who.incarnation())) {
      events.hint(new PeerHint.DuplicateName(who.name(), source));
    }
  }
}
