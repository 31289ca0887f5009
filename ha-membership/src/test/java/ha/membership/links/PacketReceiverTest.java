package ha.membership.links;

import static ha.membership.links.PacketFormat.HELLO;
import static ha.membership.links.PacketFormat.putHeader;
import static ha.membership.links.TestPackets.encrypt;
import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.links.PacketReceiver.Verdict;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.testing.Slow;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passes packets of every kind to a wire that does not read its own sockets. */
class PacketReceiverTest implements WireEvents {
  private static final int ROUNDS = 100_000;

  private final AtomicInteger delivered = new AtomicInteger();
  private final AtomicInteger duplicates = new AtomicInteger();
  private final AtomicInteger refusals = new AtomicInteger();
  private final KeyRing keys = TestNode.keys(1);
  private final PeerIdentity self =
      new PeerIdentity(new NodeName("a"), new Incarnation(1), UUID.randomUUID());
  private final PeerIdentity peer = PeerIdentity.draw(new NodeName("b"), new Incarnation(2));
  private final OutgoingSession session = sessionOf("b");
  private final byte[] sealed = new byte[PacketFormat.MAX_LENGTH];
  private final InetSocketAddress source = new InetSocketAddress("127.0.0.9", 9);
  private final LocalLink link = new LocalLink(0, source);
  private @Nullable Wire opened;
  private final Map<String, PairSecret> pairs = new TreeMap<>();
  private long now = System.nanoTime();

  @BeforeEach
  void open() throws Exception {
    Map<String, List<InetSocketAddress>> nodes = new TreeMap<>();
    nodes.put("a", TestNode.addresses(1, 1));
    nodes.put("b", TestNode.addresses(2, 1));
    nodes.put("w", TestNode.addresses(3, 1));
    Map<NodeName, NodeKey> known =
        Map.of(
            peer.name(),
            TestNode.nodeKey("b").shown(),
            new NodeName("w"),
            TestNode.nodeKey("w").shown());
    opened =
        Wire.open(
            TestNode.config("test", "a", nodes, keys, TestNode.nodeKey("a"), known),
            self,
            TestNode.THREADS,
            this);
    // the wire's thread is not started; its initial tasks run immediately
  }

  @AfterEach
  void close() {
    wire().close();
  }

  private Wire wire() {
    return Objects.requireNonNull(opened);
  }

  private Peer peerB() {
    return Objects.requireNonNull(wire().peers().get(peer.name()));
  }

  private OutgoingSession sessionOf(String name) {
    int tag = PacketFormat.nodeTag(new NodeName(name));
    return new OutgoingSession(
        keys.sealing(), PacketFormat.clusterTag("test"), tag, Sender.newCipher());
  }

  /** The secret with which that node encrypts packets for this one. */
  private PairSecret pairOf(String name) {
    return pairs.computeIfAbsent(
        name, n -> PairSecret.of(TestNode.nodeKey(n), TestNode.nodeKey("a").shown()).orElseThrow());
  }

  private void take(byte[] datagram, int length) {
    wire().receiver().take(new PacketReceiver.Origin(link, source, false), datagram, length, now);
  }

  private int seal(byte type, byte[] body) {
    return session.seal(pairOf("b"), type, body, 0, body.length, sealed);
  }

  private void prove() {
    Salt challenge = peerB().challenge(now);
    Hello hello =
        new Hello("test", peer, false, Salt.draw(), challenge, wire().sender().salt(), Salt.NONE);
    take(sealed, seal(HELLO, hello.encode()));
    assertThat(peerB().identity()).isEqualTo(peer);
  }

  @Test
  void onlyAnAnsweredChallengeProvesASession() {
    Salt ours = wire().sender().salt();
    Salt challenge = peerB().challenge(now);
    for (Hello hello :
        List.of(
            new Hello("test", peer, true, Salt.draw(), Salt.NONE, Salt.NONE, Salt.NONE),
            new Hello("test", peer, true, Salt.draw(), Salt.draw(), ours, ours),
            new Hello("test", peer, true, Salt.draw(), challenge, Salt.draw(), ours),
            new Hello("other", peer, true, Salt.draw(), challenge, ours, ours))) {
      take(sealed, seal(HELLO, hello.encode()));
      assertThat(peerB().identity()).isNull();
    }
    take(sealed, seal(PacketFormat.BEAT, new byte[5]));
    assertThat(delivered).hasValue(0);
    prove();
    take(sealed, seal(PacketFormat.BEAT, new byte[5]));
    assertThat(delivered).hasValue(1);
  }

  /** A second process that has the name and the keys of b. */
  private final class Second {
    final PeerIdentity identity;
    final OutgoingSession own = sessionOf("b");
    final Salt challenge = Salt.draw();

    Second(long incarnation) {
      identity = PeerIdentity.draw(peer.name(), new Incarnation(incarnation));
    }

    boolean isAdmittedAfter(long millis) {
      now += millis * 1_000_000;
      Salt echo = peerB().challenge(now);
      byte[] hello =
          new Hello("test", identity, false, challenge, echo, wire().sender().salt(), Salt.NONE)
              .encode();
      take(sealed, own.seal(pairOf("b"), HELLO, hello, 0, hello.length, sealed));
      return identity.equals(peerB().identity());
    }
  }

  private void beatAfter(long millis) {
    now += millis * 1_000_000;
    take(sealed, seal(PacketFormat.BEAT, new byte[5]));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aCloneIsReportedAndNeverAdmitted(long incarnation) {
    prove();
    Second clone = new Second(incarnation);

    assertThat(clone.isAdmittedAfter(10)).isFalse();
    assertThat(peerB().hello("test", self, wire().sender().salt(), now).echo())
        .as("without this echo the clone accepts none of our packets")
        .isNotEqualTo(clone.challenge);
    beatAfter(100);

    assertThat(delivered).hasValue(1);
    assertThat(duplicates).hasValue(1);
    assertThat(wire().receiver().duplicates.recent(now)).containsValue(peer.name());
    assertThat(clone.isAdmittedAfter(60_000)).as("although b is silent now").isFalse();
    assertThat(new Second(4).isAdmittedAfter(0)).as("b after a reboot").isTrue();
    now += Links.DUPLICATE_REPORTED_FOR.toNanos();
    assertThat(wire().receiver().duplicates.recent(now)).isEmpty();
  }

  @Test
  void aRestartedPeerIsAdmittedOnceItsPredecessorIsSilent() {
    prove();
    Second successor = new Second(3);

    assertThat(successor.isAdmittedAfter(10)).isFalse();
    beatAfter(10); // Delayed on its way.
    assertThat(successor.isAdmittedAfter(1001)).isTrue();

    assertThat(duplicates).hasValue(0);
    beatAfter(0);
    assertThat(delivered).as("the previous session has ended").hasValue(1);
  }

  @Test
  void aRestartAfterAClosedPortIsNotDelayed() {
    prove();
    peerB().reportedGone = true;

    assertThat(new Second(3).isAdmittedAfter(501)).isTrue();
  }

  @Test
  void anOlderIncarnationNeedsALongerSilence() {
    prove();
    Second older = new Second(1);

    assertThat(older.isAdmittedAfter(4000)).isFalse();
    assertThat(older.isAdmittedAfter(1001)).isTrue();
  }

  private void noticeOf(Salt duplicate) {
    Hello notice = new Hello("test", peer, false, Salt.NONE, Salt.NONE, duplicate, Salt.NONE);
    take(sealed, seal(PacketFormat.DUPLICATE, notice.encode()));
  }

  @Test
  void duplicateNoticeRefusesOnlyTheProcessThatItNames() {
    noticeOf(Salt.draw());
    assertThat(wire().receiver().duplicates.recent(now)).as("may be a replay").isEmpty();

    noticeOf(wire().sender().salt());
    assertThat(refusals).hasValue(1);
  }

  @Test
  void theOriginalLearnsOfItsCloneAndStays() {
    prove();
    noticeOf(Salt.draw());

    assertThat(wire().receiver().duplicates.recent(now)).containsEntry(peer.name(), self.name());
    assertThat(refusals).hasValue(0);
    assertThat(duplicates).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "3, 1"})
  void aHelloWithoutOurChallengeShowsADuplicateOnlyIfItIsNewer(long incarnation, int expected) {
    prove();
    PeerIdentity other = PeerIdentity.draw(peer.name(), new Incarnation(incarnation));
    byte[] hello =
        new Hello("test", other, true, Salt.draw(), Salt.NONE, Salt.NONE, Salt.NONE).encode();
    take(sealed, sessionOf("b").seal(pairOf("b"), HELLO, hello, 0, hello.length, sealed));
    beatAfter(900);
    assertThat(duplicates).hasValue(0);
    beatAfter(200);

    assertThat(duplicates).hasValue(expected);
  }

  @Test
  void provenSessionRejectsPacketsEncryptedWithAnotherSecret() {
    prove();
    take(sealed, session.seal(null, PacketFormat.BEAT, new byte[5], 0, 5, sealed));
    PairSecret ofWitness =
        PairSecret.of(TestNode.nodeKey("w"), TestNode.nodeKey("a").shown()).orElseThrow();
    take(sealed, session.seal(ofWitness, PacketFormat.BEAT, new byte[5], 0, 5, sealed));
    assertThat(delivered).hasValue(0);
    take(sealed, seal(PacketFormat.BEAT, new byte[5]));
    assertThat(delivered).hasValue(1);
  }

  @Test
  void aSessionEndsWithItsClusterKey() throws Exception {
    prove();
    wire().receiver().keys(KeyRing.of(TestNode.secret(2), TestNode.secret(1)));
    beatAfter(0);
    assertThat(delivered).as("the old key is still accepted").hasValue(1);

    KeyRing next = KeyRing.of(TestNode.secret(2));
    wire().receiver().keys(next);
    // The key ID is public, so the holder of the old key can put the new ID in the header.
    Salt salt = session.salt();
    putHeader(sealed, PacketFormat.FOR_PAIR, next.sealing().id, peerB().tag, salt, 1000);
    take(
        sealed,
        encrypt(sealed, pairOf("b").sealing(keys.sealing(), salt), PacketFormat.BEAT, new byte[5]));
    assertThat(delivered).hasValue(1);
    assertThat(peerB().session()).isNull();
  }

  @Test
  void aNewSessionStartsOnceWhenThePeerStopsAcknowledging() {
    prove();
    Salt first = wire().sender().salt();
    for (int received = 1; received < 10; received++) {
      reportAfterASecond(received);
    }
    for (int second = 0; second < 10; second++) {
      now += 1_000_000_000L;
      wire().tick(now);
    }
    assertThat(wire().sender().salt()).as("the peer is only silent").isEqualTo(first);

    Set<Salt> sessions = new HashSet<>();
    for (int second = 0; second < 30; second++) {
      reportAfterASecond(10);
      sessions.add(wire().sender().salt());
    }
    assertThat(sessions).hasSize(2).contains(first);
  }

  private void reportAfterASecond(long received) {
    now += 1_000_000_000L;
    byte[] report = new LinkReport(List.of(new LinkReport.Entry(received, 100, 0))).encode(0);
    var origin = new PacketReceiver.Origin(link, peerB().links.getFirst(), false);
    wire().receiver().take(origin, sealed, seal(PacketFormat.LINK_REPORT, report), now);
    wire().tick(now);
  }

  @Test
  void nodeCannotClaimTheNameOrAddressOfAnother() {
    Peer witness = Objects.requireNonNull(wire().peers().get(new NodeName("w")));
    OutgoingSession its = sessionOf("w");
    PeerIdentity own = PeerIdentity.draw(witness.name, peer.incarnation());
    for (PeerIdentity claimed :
        List.of(peer, new PeerIdentity(witness.name, peer.incarnation(), peer.address()), own)) {
      Peer named = claimed.equals(peer) ? peerB() : witness;
      byte[] hello =
          new Hello(
                  "test",
                  claimed,
                  false,
                  Salt.draw(),
                  named.challenge(now),
                  wire().sender().salt(),
                  Salt.NONE)
              .encode();
      take(sealed, its.seal(pairOf("w"), HELLO, hello, 0, hello.length, sealed));
      assertThat(named.identity()).isEqualTo(claimed.equals(own) ? own : null);
    }
  }

  @Test
  void aDaemonWithoutANodeKeyIsNeverHeard() throws Exception {
    wire().receiver().peerKeys.know(Map.of());
    keylessHello();
    assertThat(peerB().identity()).isNull();
  }

  /** A hello from a daemon version without node keys. */
  private void keylessHello() throws Exception {
    byte[] hello =
        new Hello(
                "test",
                peer,
                false,
                Salt.draw(),
                peerB().challenge(now),
                wire().sender().salt(),
                Salt.NONE)
            .encode();
    Salt salt = Salt.draw();
    putHeader(sealed, (byte) 0, keys.sealing().id, PacketFormat.clusterTag("test"), salt, 0);
    take(sealed, encrypt(sealed, keys.sealing().session(salt), HELLO, hello));
  }

  @Test
  void anOldChallengeProvesNothing() {
    Salt challenge = peerB().challenge(now);
    now += 11_000_000_000L;
    Hello hello =
        new Hello("test", peer, true, Salt.draw(), challenge, wire().sender().salt(), Salt.NONE);
    take(sealed, seal(HELLO, hello.encode()));
    assertThat(peerB().identity()).isNull();
  }

  @Test
  @Slow
  void garbageAndDamageAreDropped() {
    prove();
    Random random = new Random(42);
    for (int i = 0; i < ROUNDS; i++) {
      now += 1_000_000;
      byte[] datagram;
      if (random.nextInt(4) == 0) {
        datagram = new byte[random.nextInt(200)];
        random.nextBytes(datagram);
        if (datagram.length > 3 && random.nextBoolean()) {
          datagram[0] = 'H';
          datagram[1] = 'A';
          datagram[2] = (byte) random.nextInt(3);
        }
      } else {
        byte[] body = new byte[random.nextInt(100)];
        int length = seal((byte) random.nextInt(7), body);
        datagram = Arrays.copyOf(sealed, random.nextBoolean() ? length : random.nextInt(length));
        if (datagram.length == length) {
          datagram[random.nextInt(length)] ^= (byte) (1 << random.nextInt(8));
        }
      }
      take(datagram, datagram.length);
    }
    assertThat(delivered).hasValue(0);

    assertThat(wire().receiver().count(Verdict.DELIVERED)).isZero();
    assertThat(wire().receiver().count(Verdict.FORGED)).isPositive();
    assertThat(wire().receiver().count(Verdict.MALFORMED)).isPositive();
    assertThat(wire().receiver().count(Verdict.UNKNOWN_KEY)).isPositive();
  }

  @Test
  void survivesAuthenticatedGarbage() {
    prove();
    Random random = new Random(43);
    byte[] hello =
        new Hello("test", peer, true, Salt.draw(), Salt.draw(), Salt.draw(), Salt.NONE).encode();
    for (int i = 0; i < ROUNDS / 10; i++) {
      now += 1_000_000;
      byte type = (byte) random.nextInt(8);
      byte[] body = new byte[random.nextInt(150)];
      random.nextBytes(body);
      if (type == HELLO) {
        body = Arrays.copyOf(hello, random.nextInt(hello.length + 5));
        for (int flips = random.nextInt(4); flips > 0 && body.length > 0; flips--) {
          body[random.nextInt(body.length)] = (byte) random.nextInt();
        }
      }
      take(sealed, seal(type, body));
    }
    assertThat(wire().receiver().count(Verdict.DELIVERED)).isPositive();
    assertThat(peerB().identity()).isEqualTo(peer);
  }

  @Test
  void aDamagedHeaderIsCaughtByTheTag() {
    prove();
    int length = seal(PacketFormat.BEAT, new byte[] {1, 2, 3});
    byte[] good = Arrays.copyOf(sealed, length);
    for (int at = 3; at < length; at++) {
      byte[] bad = good.clone();
      bad[at] ^= 1;
      take(bad, length);
    }
    assertThat(delivered).hasValue(0);
    take(good, length);
    take(good, length);
    assertThat(delivered).hasValue(1);
  }

  @Test
  void unknownSessionsAreLimited() throws Exception {
    int sent = 5000;
    for (int i = 0; i < sent; i++) {
      byte[] datagram = new byte[100];
      putHeader(
          datagram,
          PacketFormat.FOR_ALL,
          keys.sealing().id,
          PacketFormat.clusterTag("test"),
          Salt.draw(),
          i);
      take(datagram, datagram.length);
    }
    assertThat(wire().receiver().count(Verdict.SHED)).isGreaterThan(sent - 1000);
    assertThat(wire().receiver().count(Verdict.FORGED)).isLessThan(1000);
    // a proven session is not affected
    now += 1_000_000_000L;
    prove();
    for (int i = 0; i < sent; i++) {
      byte[] datagram = new byte[100];
      putHeader(
          datagram,
          PacketFormat.FOR_ALL,
          keys.sealing().id,
          PacketFormat.clusterTag("test"),
          Salt.draw(),
          i);
      take(datagram, datagram.length);
    }
    take(sealed, seal(PacketFormat.BEAT, new byte[5]));
    assertThat(delivered).hasValue(1);
  }

  @Override
  public void beat(PeerIdentity from, byte[] payload) {
    delivered.incrementAndGet();
  }

  @Override
  public void stack(Peer from, byte[] data, int offset, int length) {}

  @Override
  public void proven(PeerIdentity process) {}

  @Override
  public void hint(PeerHint hint) {
    if (hint instanceof PeerHint.DuplicateName) {
      duplicates.incrementAndGet();
    }
    if (hint instanceof PeerHint.RefusedAsDuplicate) {
      refusals.incrementAndGet();
    }
  }

  @Override
  public void tick(long nowNanos) {}
}
