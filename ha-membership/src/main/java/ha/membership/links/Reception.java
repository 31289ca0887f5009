package ha.membership.links;

import ha.membership.links.Complaints.Cause;
import ha.model.Incarnation;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Judges every datagram that comes in. The order is: size and magic, key, cluster, tag, session
 * proven, first copy; only then is a payload looked at. Owned by the wire's thread.
 */
final class Reception {
  private static final int MOST_UNPROVEN = 64;
  private static final long ANSWER_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  /** A life that is not newer may only follow one that was silent for so long. */
  private static final long SILENT_NANOS = Duration.ofSeconds(5).toNanos();

  final Introductions introductions;

  private final Wire wire;
  private final WireEvents events;
  private final String cluster;
  private final PeerIdentity self;
  private final int clusterTag;
  private final Complaints complaints = new Complaints();
  private final Cipher cipher = Sender.newCipher();
  private final byte[] plain = new byte[Datagram.LONGEST];

  /** Unknown sessions cost work; a flood from elsewhere must not keep the configured peers out. */
  private final Budget peerSessions = new Budget(400);

  private final Budget strangeSessions = new Budget(100);

  /** Two namesakes would answer each other for ever at full speed. */
  private final Budget namesakeAnswers = new Budget(10);

  private final Map<IncomingSession.Id, IncomingSession> proven = new HashMap<>();
  private final Map<IncomingSession.Id, IncomingSession> unproven =
      new LinkedHashMap<>(32, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<IncomingSession.Id, IncomingSession> eldest) {
          return size() > MOST_UNPROVEN;
        }
      };

  private volatile KeyRing keys;
  private Salt namesakeChallenge = Salt.draw();

  private final LongAdder delivered = new LongAdder();
  private final LongAdder copies = new LongAdder();
  private final LongAdder unprovenCount = new LongAdder();
  private final LongAdder unknownKey = new LongAdder();
  private final LongAdder forged = new LongAdder();
  private final LongAdder malformed = new LongAdder();
  private final LongAdder foreign = new LongAdder();
  private final LongAdder shed = new LongAdder();

  Reception(Wire wire, WireEvents events, LinksConfig config, PeerIdentity self) {
    this.wire = wire;
    this.events = events;
    this.cluster = config.cluster();
    this.clusterTag = Datagram.clusterTag(config.cluster());
    this.keys = config.keys();
    this.self = self;
    this.introductions = new Introductions(wire, config);
  }

  void keys(KeyRing ring) {
    keys = ring;
  }

  LinksCounters counters() {
    return new LinksCounters(
        delivered.sum(),
        copies.sum(),
        unprovenCount.sum(),
        unknownKey.sum(),
        forged.sum(),
        malformed.sum(),
        foreign.sum(),
        shed.sum());
  }

  /** The peer is no longer configured, or its links changed. */
  void forget(Peer peer) {
    proven.values().removeIf(session -> session.peer() == peer);
  }

  /**
   * Where a datagram came in.
   *
   * @param answer whether to the socket that we send from. A firewall lets answers through where it
   *     stops all else, so they say nothing of the link
   */
  record Origin(OwnLink link, InetSocketAddress source, boolean answer) {}

  void take(Origin origin, byte[] data, int length, long now) {
    InetSocketAddress source = origin.source;
    if (!Datagram.hasMagic(data, length)) {
      malformed.increment();
      return;
    }
    if (data[2] != Datagram.VERSION) {
      malformed.increment();
      otherVersion(source, data[2], now);
      return;
    }
    KeyRing.Key key = keys.byId(BigEndian.intAt(data, Datagram.KEY_ID));
    if (key == null) {
      unknownKey.increment();
      wrongKey(source, now);
      return;
    }
    Salt salt = Salt.at(data, Datagram.SALT);
    if (wire.sender().isOurs(salt)) {
      copies.increment();
      return;
    }
    int tag = BigEndian.intAt(data, Datagram.CLUSTER);
    boolean paired = data[Datagram.SEAL] == Datagram.FOR_PAIR;
    Pair pair = paired ? introductions.pairOf(tag) : null;
    if (paired && pair == null) {
      unprovenCount.increment();
      return;
    }
    IncomingSession.Id id = new IncomingSession.Id(salt, data[Datagram.SEAL], pair);
    IncomingSession session = proven.get(id);
    if (session == null) {
      session = unproven.get(id);
    }
    boolean unknown = session == null;
    if (session == null) {
      if (!budget(source).take(now)) {
        shed.increment();
        return;
      }
      session = new IncomingSession(id, key, cipher);
    }
    int opened = session.open(data, length, plain);
    if (opened < 1) {
      forged.increment();
      if (!paired || !unknown) { // Else it is for or by another key, and the cards say so.
        forged(source, now);
      }
      return;
    }
    if (unknown) {
      unproven.put(id, session);
    }
    long counter = BigEndian.longAt(data, Datagram.COUNTER);
    boolean ownCluster = paired || tag == clusterTag;
    dispatch(new Opened(origin, length, session, counter, opened, now), ownCluster);
  }

  private Budget budget(InetSocketAddress source) {
    return isPeers(source) ? peerSessions : strangeSessions;
  }

  private boolean isPeers(InetSocketAddress source) {
    return wire.peers().values().stream().anyMatch(peer -> peer.isAt(source.getAddress()));
  }

  private boolean complain(Cause cause, InetSocketAddress source, long now, String sentence) {
    return complaints.say(cause, isPeers(source) ? source.getAddress() : null, now, sentence);
  }

  /** An authentic datagram; type and body, {@code length} bytes, are in {@code plain}. */
  private record Opened(
      Origin origin, int sealed, IncomingSession session, long counter, int length, long now) {
    OwnLink link() {
      return origin.link;
    }

    InetSocketAddress source() {
      return origin.source;
    }

    /** It came over a link of this peer, as it should. */
    void cameFrom(Peer peer) {
      PeerLink lane = peer.lane(origin.link.index);
      if (lane != null && !origin.answer) {
        lane.passage.arrived(sealed, origin.source, now);
      }
    }
  }

  private void dispatch(Opened datagram, boolean ownCluster) {
    Peer peer = datagram.session.peer();
    byte type = plain[0];
    if (peer == null) {
      if (type == Datagram.HELLO) {
        Hello.decode(plain, 1, datagram.length - 1)
            .ifPresentOrElse(hello -> stranger(datagram, hello), malformed::increment);
      } else if (type == Datagram.CARD) {
        Card.decode(plain, 1, datagram.length - 1)
            .ifPresentOrElse(card -> introduced(datagram, card), malformed::increment);
      } else if (ownCluster) {
        unprovenCount.increment();
      } else {
        foreign.increment();
      }
      return;
    }
    datagram.cameFrom(peer);
    int link = datagram.link().index;
    if (datagram.session.firstOver(link, datagram.counter) && !datagram.origin.answer) {
      wire.heard(peer, link, datagram.now);
    }
    if (!datagram.session.first(datagram.counter)) {
      copies.increment();
      return;
    }
    if (type == Datagram.PIECE) {
      datagram
          .session
          .pieces
          .add(link, datagram.counter, plain, 1, datagram.length - 1)
          .ifPresent(whole -> piecesMade(peer, datagram, whole));
      return;
    }
    delivered.increment();
    deliver(peer, datagram);
  }

  private void piecesMade(Peer peer, Opened last, Pieces.Whole whole) {
    if (!last.session.first(whole.counter)) {
      copies.increment();
      return;
    }
    int length = whole.content.length;
    System.arraycopy(whole.content, 0, plain, 0, length);
    delivered.increment();
    deliver(peer, new Opened(last.origin, length, last.session, whole.counter, length, last.now));
  }

  private void deliver(Peer peer, Opened datagram) {
    switch (plain[0]) {
      case Datagram.STACK -> events.stack(peer, plain, 1, datagram.length - 1);
      case Datagram.BEAT -> {
        PeerIdentity who = peer.identity();
        if (who != null) {
          events.beat(who, Arrays.copyOfRange(plain, 1, datagram.length));
        }
      }
      case Datagram.PING -> answerPing(peer, datagram);
      case Datagram.PONG -> takePong(peer, datagram);
      case Datagram.RECEIPT ->
          Receipt.decode(plain, 1, datagram.length - 1)
              .ifPresent(receipt -> peer.told(receipt, datagram.now));
      case Datagram.HELLO ->
          Hello.decode(plain, 1, datagram.length - 1)
              .ifPresent(hello -> known(peer, datagram, hello));
      default -> malformed.increment();
    }
  }

  private void answerPing(Peer peer, Opened datagram) {
    PeerLink lane = peer.lane(datagram.link().index);
    if (lane != null && datagram.length == 1 + Long.BYTES) {
      wire.sender().send(Datagram.PONG, Arrays.copyOfRange(plain, 1, 1 + Long.BYTES), peer, lane);
    }
  }

  private void takePong(Peer peer, Opened datagram) {
    PeerLink lane = peer.lane(datagram.link().index);
    if (lane != null && datagram.length == 1 + Long.BYTES) {
      lane.ponged(BigEndian.longAt(plain, 1), datagram.now);
    }
  }

  /** The peer whose name a hello gives; if it is none, that is said. */
  private @Nullable Peer named(Opened datagram, Hello hello) {
    if (!hello.cluster().equals(cluster)) {
      foreign.increment();
      wrongCluster(datagram, hello);
      answerForeigner(datagram, hello);
      return null;
    }
    if (hello.sender().name().equals(self.name())) {
      namesake(datagram, hello);
      return null;
    }
    Peer peer = wire.peers().get(hello.sender().name());
    if (peer == null) {
      foreign.increment();
      unknownNode(datagram, hello);
      return null;
    }
    unprovenCount.increment();
    return peer;
  }

  private void introduced(Opened datagram, Card card) {
    Peer peer = named(datagram, card.hello());
    if (peer == null) {
      return;
    }
    boolean news = !peer.key().equals(Optional.of(card.key()));
    if (introductions.takes(peer, Optional.of(card.key()), datagram.source(), datagram.now)
        && (!introductions.isWelcome(peer, card, datagram.now) || news)) {
      if (!introductions.isHeard(peer, datagram.now)) {
        datagram.cameFrom(peer);
      }
      greetBack(peer, datagram);
    }
  }

  /** Whether a hello is sealed as only that peer can, or as an older daemon does that may be it. */
  private boolean isOf(Peer peer, Opened datagram, Hello hello) {
    IncomingSession.Id id = datagram.session.id;
    return id.pair() == null
        ? id.seal() == Datagram.BY_KEYLESS
            && introductions.takes(peer, Optional.empty(), datagram.source(), datagram.now)
        : id.pair() == peer.pair() && hello.sender().hasOwnAddress();
  }

  /** A hello in a session that is not proven. */
  private void stranger(Opened datagram, Hello hello) {
    Peer peer = named(datagram, hello);
    if (peer == null || !isOf(peer, datagram, hello)) {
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
    if (datagram.now - datagram.session.answeredNanos >= ANSWER_PAUSE_NANOS) {
      datagram.session.answeredNanos = datagram.now;
      wire.hello(peer, datagram.now);
      wire.helloBack(peer, datagram.link().index, datagram.now);
    }
  }

  /**
   * So that the other side can say what is wrong as well: of those that run already it hears only
   * what names no cluster.
   */
  private void answerForeigner(Opened datagram, Hello hello) {
    if (!hello.answer() || datagram.now - datagram.session.answeredNanos < ANSWER_PAUSE_NANOS) {
      return;
    }
    datagram.session.answeredNanos = datagram.now;
    reply(datagram, hello, Salt.NONE);
  }

  private void prove(Peer peer, Opened datagram, Hello hello) {
    PeerIdentity before = peer.identity();
    Incarnation now = hello.sender().incarnation();
    boolean rival =
        before != null
            && !before.address().equals(hello.sender().address())
            && !now.newerThan(before.incarnation());
    if (rival && datagram.now - peer.heardNanos() < SILENT_NANOS) {
      duplicateName(datagram, hello);
      return;
    }
    IncomingSession old = peer.session();
    if (old != null) {
      proven.remove(old.id);
    }
    unproven.remove(datagram.session.id);
    proven.put(datagram.session.id, datagram.session);
    datagram.session.prove(peer, datagram.counter);
    peer.begin(datagram.session, hello.sender(), datagram.now);
    introductions.proven(peer);
    events.proven(hello.sender());
    if (!datagram.origin.answer) {
      wire.heard(peer, datagram.link().index, datagram.now);
    }
    if (hello.answer()) {
      wire.hello(peer, datagram.now);
    }
  }

  /** A hello in a proven session: the peer may not know us yet, or no longer. */
  private void known(Peer peer, Opened datagram, Hello hello) {
    peer.challengedBy(hello, datagram.session.salt);
    if (hello.answer()) {
      wire.hello(peer, datagram.now);
    }
  }

  /** Our own name in a session that is not ours: make sure that it lives, and tell it so. */
  private void namesake(Opened datagram, Hello hello) {
    foreign.increment();
    Salt ours = wire.sender().salt();
    if (hello.echo().equals(namesakeChallenge) && hello.echoOf().equals(ours)) {
      namesakeChallenge = Salt.draw();
      duplicateName(datagram, hello);
    }
    if (namesakeAnswers.take(datagram.now)) {
      reply(datagram, hello, namesakeChallenge);
    }
  }

  /** To somebody who is no peer of ours; he is to answer if it holds a challenge. */
  private void reply(Opened datagram, Hello hello, Salt challenge) {
    boolean answer = !challenge.equals(Salt.NONE);
    Hello reply =
        new Hello(
            cluster, self, answer, challenge, hello.challenge(), datagram.session.salt, Salt.NONE);
    wire.sender()
        .send(null, Datagram.HELLO, reply.encode(), datagram.link().channel(), datagram.source());
  }

  private void duplicateName(Opened datagram, Hello hello) {
    String sentence =
        "two living processes are called "
            + hello.sender().name()
            + ": incarnation "
            + hello.sender().incarnation()
            + " sends from "
            + datagram.source()
            + "; give every node a name of its own, and stop one of the two";
    if (complain(Cause.DUPLICATE_NAME, datagram.source(), datagram.now, sentence)) {
      events.hint(new PeerHint.DuplicateName(hello.sender().name(), datagram.source()));
    }
  }

  private void wrongCluster(Opened datagram, Hello hello) {
    String sentence =
        "node "
            + hello.sender().name()
            + " at "
            + datagram.source()
            + " belongs to cluster '"
            + hello.cluster()
            + "', this node to '"
            + cluster
            + "'; correct the cluster name or the addresses of one of them";
    if (complain(Cause.WRONG_CLUSTER, datagram.source(), datagram.now, sentence)) {
      events.hint(new PeerHint.WrongCluster(datagram.source(), hello.cluster()));
    }
  }

  private void unknownNode(Opened datagram, Hello hello) {
    complain(
        Cause.UNKNOWN_NODE,
        datagram.source(),
        datagram.now,
        "node "
            + hello.sender().name()
            + " at "
            + datagram.source()
            + " is not among this node's peers; add it to the nodes, or stop its daemon");
  }

  private void wrongKey(InetSocketAddress source, long now) {
    String sentence =
        "datagrams from "
            + source
            + " are sealed with a key that this node does not have; copy the key file from a node"
            + " that works to the one that does not";
    if (complain(Cause.WRONG_KEY, source, now, sentence)) {
      events.hint(new PeerHint.WrongKey(source));
    }
  }

  private void forged(InetSocketAddress source, long now) {
    complain(
        Cause.FORGED,
        source,
        now,
        "a datagram from "
            + source
            + " fails authentication though its key is known: damaged on the way, or forged");
  }

  private void otherVersion(InetSocketAddress source, byte version, long now) {
    complain(
        Cause.VERSION,
        source,
        now,
        "a datagram from "
            + source
            + " is of version "
            + version
            + " of the links, this node speaks version "
            + Datagram.VERSION
            + "; run the same release on both");
  }
}
