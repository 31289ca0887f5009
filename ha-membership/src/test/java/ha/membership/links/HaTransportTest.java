package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.UnicastHeader3;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;

/** Tests which of a peer's packets are passed to JGroups. */
class HaTransportTest implements WireEvents {
  private final PeerIdentity self = identity("a");
  private final List<String> received = new CopyOnWriteArrayList<>();
  private long seqno;

  private static PeerIdentity identity(String name) {
    return PeerIdentity.draw(new NodeName(name), new Incarnation(1));
  }

  @Test
  void messagesThatNameAnotherSenderOrLookForAGroupAreDropped() throws Exception {
    Map<String, List<InetSocketAddress>> nodes =
        Map.of("a", TestNode.addresses(1, 1), "w", TestNode.addresses(2, 1));
    LinksConfig config = TestNode.config("test", "a", nodes, TestNode.keys(1));
    PeerIdentity witness = identity("w");
    try (Wire wire = Wire.open(config, self, TestNode.THREADS, this);
        JGroupsChannel stack =
            new JGroupsChannel(config, wire, self, TestNode.THREADS, this::received)) {
      stack.start();
      Peer peer = Objects.requireNonNull(wire.peers().get(witness.name()));
      IncomingSession.Id id = new IncomingSession.Id(Salt.draw(), 0, PacketFormat.FOR_ALL, null);
      peer.begin(new IncomingSession(id, config.keys().sealing(), Sender.newCipher()), witness, 0);
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> {
            seqno++;
            hand(stack, peer, numbered(message(identity("b"), "as b")));
            hand(stack, peer, message(witness, "who is there?"));
            hand(stack, peer, numbered(message(witness, "as itself")));
            return received.size() > 3;
          });
      assertThat(received).containsOnly("as itself");
    }
  }

  private Message message(PeerIdentity named, String text) {
    return new BytesMessage(self.address(), BigEndian.utf8(text))
        .setSrc(named.address())
        .putHeader(ClassConfigurator.getProtocolId(TP.class), new TpHeader("ha"));
  }

  private Message numbered(Message message) {
    return message.putHeader(
        ClassConfigurator.getProtocolId(UNICAST3.class),
        UnicastHeader3.createDataHeader(seqno, (short) 1, seqno == 1));
  }

  private static void hand(JGroupsChannel stack, Peer by, Message message) throws Exception {
    ByteArrayDataOutputStream out = new ByteArrayDataOutputStream(256);
    Util.writeMessage(message, out, false);
    stack.incoming(by, out.buffer(), 0, out.position());
  }

  private void received(Message message) {
    received.add(
        new String(
            message.getArray(), message.getOffset(), message.getLength(), StandardCharsets.UTF_8));
  }

  @Override
  public void beat(PeerIdentity from, byte[] payload) {}

  @Override
  public void stack(Peer from, byte[] data, int offset, int length) {}

  @Override
  public void proven(PeerIdentity process) {}

  @Override
  public void hint(PeerHint hint) {}

  @Override
  public void tick(long nowNanos) {}
}
