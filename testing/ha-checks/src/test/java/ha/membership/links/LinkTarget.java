package ha.membership.links;

import ha.checks.fuzz.FuzzTarget;
import ha.checks.fuzz.Tagged;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A packet on a link. With tag 0 the input is the raw packet. With other tags it is the type and
 * body of a packet that a peer has encrypted: in its proven session (1), in a new session (2), or
 * with the cluster key alone (3). Replies go to a loopback socket that this class owns.
 */
public final class LinkTarget implements FuzzTarget, WireEvents {
  private static final String CLUSTER = "fuzz";
  private static final NodeName SELF = new NodeName("a");
  private static final PeerIdentity PEER = PeerIdentity.draw(new NodeName("b"), new Incarnation(2));
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final KeyRing keys = KeyRing.of(PacketFormat.digest(CLUSTER));
  private final PrivateNodeKey ownKey = PrivateNodeKey.of(PacketFormat.digest("a"));
  private final PrivateNodeKey peerKey = PrivateNodeKey.of(PacketFormat.digest("b"));
  private final PairSecret pair = PairSecret.of(peerKey, ownKey.shown()).orElseThrow();
  private final DatagramChannel sink = DatagramChannel.open().bind(ANY_PORT);
  private final InetSocketAddress source = (InetSocketAddress) sink.getLocalAddress();
  private final OutgoingSession proven = session();
  private final OutgoingSession unproven = session();
  private final byte[] sealed = new byte[PacketFormat.MAX_LENGTH];
  private final Wire wire;
  private long nowNanos = System.nanoTime();

  public LinkTarget() throws IOException, LinksException {
    InetSocketAddress own;
    try (DatagramChannel free = DatagramChannel.open().bind(ANY_PORT)) {
      own = (InetSocketAddress) free.getLocalAddress();
    }
    Incarnation incarnation = new Incarnation(1);
    LinksConfig config =
        new LinksConfig(
            CLUSTER,
            SELF,
            incarnation,
            List.of(own),
            new TreeMap<>(Map.of(PEER.name(), List.of(source))),
            keys,
            ownKey,
            Map.of(PEER.name(), peerKey.shown()),
            LinksTuning.DEFAULT);
    // The wire's thread is never started, so packets come only from this class.
    wire =
        Wire.open(
            config, PeerIdentity.draw(SELF, incarnation), Thread.ofPlatform().factory(), this);
    Salt challenge = Objects.requireNonNull(wire.peers().get(PEER.name())).challenge(nowNanos);
    byte[] hello = hello(challenge, wire.sender().salt()).encode();
    take(sealed, proven.seal(pair, PacketFormat.HELLO, hello, 0, hello.length, sealed));
  }

  private OutgoingSession session() {
    return new OutgoingSession(
        keys.sealing(),
        PacketFormat.clusterTag(CLUSTER),
        PacketFormat.nodeTag(PEER.name()),
        Sender.newCipher());
  }

  private static Hello hello(Salt echo, Salt echoOf) {
    return new Hello(CLUSTER, PEER, true, new Salt(1, 2), echo, echoOf, Salt.NONE);
  }

  private static byte[] seed(int tag, byte type, byte[] body) {
    return Tagged.of(tag, Tagged.of(type, body));
  }

  @Override
  public List<byte[]> seeds() {
    Hello hello = hello(Salt.NONE, Salt.NONE);
    byte[] piece = new byte[PacketFragments.HEADER + 5];
    PacketFragments.cut(0, PacketFormat.BEAT, ByteBuffer.allocate(4), 0, piece.length, piece);
    byte[] raw = new byte[PacketFormat.MIN_LENGTH + 8];
    int keyId = BigEndian.intAt(sealed, PacketFormat.KEY_ID);
    PacketFormat.putHeader(
        raw, PacketFormat.FOR_ALL, keyId, PacketFormat.clusterTag(CLUSTER), new Salt(3, 4), 1);
    return List.of(
        Tagged.of(0, raw),
        seed(1, PacketFormat.BEAT, new byte[4]),
        seed(1, PacketFormat.PING, new byte[Long.BYTES]),
        seed(
            1,
            PacketFormat.LINK_REPORT,
            new LinkReport(List.of(new LinkReport.Entry(5, 1400, 1472))).encode(0)),
        seed(1, PacketFormat.STACK, StreamFrame.part(1, 0, 4, new byte[4], 0, 4)),
        seed(1, PacketFormat.FRAGMENT, piece),
        seed(1, PacketFormat.DUPLICATE, hello.encode()),
        seed(2, PacketFormat.HELLO, hello.encode()),
        seed(
            3,
            PacketFormat.KEY_ANNOUNCEMENT,
            new KeyAnnouncement(peerKey.shown(), Optional.empty(), hello).encode()));
  }

  @Override
  public boolean accepts(byte[] input) {
    byte[] body = Tagged.body(input);
    body = Arrays.copyOf(body, Math.min(body.length, PacketFormat.MAX_BODY));
    int tag = Tagged.tag(input, 4);
    if (tag == 0 || body.length == 0) {
      return take(body, body.length);
    }
    OutgoingSession session = tag == 1 ? proven : unproven;
    long unknown = wire.receiver().count(PacketReceiver.Verdict.UNPROVEN);
    int length = session.seal(tag == 3 ? null : pair, body[0], body, 1, body.length - 1, sealed);
    return take(sealed, length)
        && (tag != 1 || wire.receiver().count(PacketReceiver.Verdict.UNPROVEN) == unknown);
  }

  /** Delivers a packet, and returns whether it was well-formed. */
  private boolean take(byte[] packet, int length) {
    // Slow enough that the rate limit for new sessions drops nothing.
    nowNanos += 20_000_000;
    PacketReceiver reception = wire.receiver();
    long malformed = reception.count(PacketReceiver.Verdict.MALFORMED);
    reception.take(
        new PacketReceiver.Origin(new LocalLink(0, source), source, false),
        packet,
        length,
        nowNanos);
    return reception.count(PacketReceiver.Verdict.MALFORMED) == malformed;
  }

  /** JGroups removes its headers in between; the frame inside is the part that we parse. */
  @Override
  public void stack(Peer from, byte[] data, int offset, int length) {
    var _ = StreamFrame.decode(data, offset, length);
  }

  @Override
  public void beat(PeerIdentity from, byte[] payload) {}

  @Override
  public void proven(PeerIdentity process) {}

  @Override
  public void hint(PeerHint hint) {}

  @Override
  public void tick(long nanos) {}

  @Override
  public void close() throws IOException {
    wire.close();
    sink.close();
  }
}
