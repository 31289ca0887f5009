package ha.daemon.runtime.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.PeerMessage;
import ha.membership.links.KeyRing;
import ha.membership.links.Links;
import ha.membership.links.LinksConfig;
import ha.membership.links.LinksException;
import ha.membership.links.LinksListener;
import ha.membership.links.LinksTuning;
import ha.membership.links.PeerHint;
import ha.membership.links.PrivateNodeKey;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.JsonText;
import ha.model.ledger.Position;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the messages between a leader and a daemon that forwards requests to it. */
final class MessageAdapterTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final NodeName LEADER = new NodeName("leader");
  private static final NodeName ASKED = new NodeName("asked");
  private static final ApiCall CALL = new ApiCall("GET", "/v1/status", "", "", "root@asked");
  private static final ApiReply LONG =
      new ApiReply(200, "{\"resource\":\"stopped\"}".repeat(50_000));

  private final Map<NodeName, InetSocketAddress> addresses = new TreeMap<>();
  private final Queue<Throwable> broken = new ConcurrentLinkedQueue<>();
  private final Queue<CoreEvent> leaderHeard = new ConcurrentLinkedQueue<>();

  @TempDir private Path state;

  @BeforeEach
  void findPorts() throws Exception {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DatagramChannel one = DatagramChannel.open().bind(any);
        DatagramChannel other = DatagramChannel.open().bind(any)) {
      addresses.put(LEADER, (InetSocketAddress) one.getLocalAddress());
      addresses.put(ASKED, (InetSocketAddress) other.getLocalAddress());
    }
  }

  private static byte[] key() {
    byte[] key = new byte[KeyRing.MIN_KEY];
    new Random(1).nextBytes(key);
    return key;
  }

  @AfterEach
  void nothingBroke() {
    assertThat(broken).isEmpty();
  }

  private LinksConfig config(NodeName self, NodeName peer) throws LinksException {
    return new LinksConfig(
        "edges",
        self,
        new Incarnation(1),
        List.of(addresses.get(self)),
        new TreeMap<>(Map.of(peer, List.of(addresses.get(peer)))),
        KeyRing.of(key()),
        PrivateNodeKey.of(Arrays.copyOf(self.value().getBytes(StandardCharsets.UTF_8), 32)),
        Map.of(),
        LinksTuning.DEFAULT);
  }

  /** Keeps only calls and responses, and drops the link events. */
  private static Consumer<CoreEvent> ofCalls(Queue<CoreEvent> heard) {
    return event -> {
      if (event instanceof CoreEvent.CallForwarded || event instanceof CoreEvent.CallAnswered) {
        heard.add(event);
      }
    };
  }

  private MessageAdapter leader() throws LinksException {
    return new MessageAdapter(
        config(LEADER, ASKED),
        new KeysAdapter(LEADER, state),
        ofCalls(leaderHeard),
        _ -> {},
        broken::add);
  }

  private CoreEvent.CallForwarded forwarded() {
    await().atMost(SOON).until(() -> !leaderHeard.isEmpty());
    return (CoreEvent.CallForwarded) leaderHeard.remove();
  }

  @Test
  void aLongAnswerArrivesAsItWasAndInFewDatagrams() throws Exception {
    Queue<CoreEvent> heard = new ConcurrentLinkedQueue<>();
    try (MessageAdapter leader = leader();
        MessageAdapter asked =
            new MessageAdapter(
                config(ASKED, LEADER),
                new KeysAdapter(ASKED, state),
                ofCalls(heard),
                _ -> {},
                broken::add)) {
      await()
          .atMost(SOON)
          .until(() -> {
            asked.send(new CoreEffect.ForwardCall(LEADER, 7, CALL, Term.NONE));
            return !leaderHeard.isEmpty();
          });
      assertThat(forwarded().call()).isEqualTo(CALL);
      leader.send(new CoreEffect.ForwardAnswer(ASKED, 7, LONG));
      await().atMost(SOON).until(() -> !heard.isEmpty());
      assertThat(heard).containsExactly(new CoreEvent.CallAnswered(LEADER, 7, LONG));
      assertThat(leader.links().status().getFirst().sent())
          .as("datagrams; as it is the answer fills a thousand")
          .isLessThan(500);
    }
  }

  @Test
  void agreementMessagesAreCompressed() throws Exception {
    Queue<byte[]> heard = new ConcurrentLinkedQueue<>();
    Incarnation life = new Incarnation(1);
    PeerMessage message = new PeerMessage.Refuse(Term.NONE, Term.NONE, LONG.body());
    AgreementEffect.Send send = new AgreementEffect.Send(ASKED, life, message);
    try (MessageAdapter leader = leader();
        Links _ =
            Links.open(
                config(ASKED, LEADER),
                Thread.ofPlatform().daemon().factory(),
                new Listener(heard))) {
      await().atMost(SOON).until(() -> leader.links().status().getFirst().up());
      byte[] packed = arrival(leader, send, heard);
      assertThat(packed).hasSizeLessThan(LONG.body().length() / 10);
      assertThat(MessageAdapter.read(packed)).isEqualTo(new DaemonMessage.Peer(life, message));
    }
  }

  @Test
  void aPromiseIsNotSentAsOftenAsItIsAskedForButThatOfANewTermIs() throws Exception {
    Queue<byte[]> heard = new ConcurrentLinkedQueue<>();
    try (MessageAdapter edge = leader();
        Links _ =
            Links.open(
                config(ASKED, LEADER),
                Thread.ofPlatform().daemon().factory(),
                new Listener(heard))) {
      await().atMost(SOON).until(() -> edge.links().status().getFirst().up());
      for (int i = 0; i < 1000; i++) {
        edge.send(promise(1));
      }
      edge.send(promise(2));
      DaemonMessage last = new DaemonMessage.Peer(new Incarnation(1), promise(2).message());
      await()
          .atMost(SOON)
          .until(() -> heard.stream().map(MessageAdapter::read).anyMatch(last::equals));
      assertThat(heard).hasSizeBetween(2, 100);
    }
  }

  private static AgreementEffect.Send promise(long term) {
    return new AgreementEffect.Send(
        ASKED,
        new Incarnation(1),
        new PeerMessage.Promise(
            new Term(term),
            1,
            Position.START,
            Position.START,
            Duration.ZERO,
            -1,
            JsonText.written("{}")));
  }

  private static byte[] arrival(
      MessageAdapter from, AgreementEffect.Send send, Queue<byte[]> heard) {
    from.send(send);
    await().atMost(SOON).until(() -> !heard.isEmpty());
    return heard.remove();
  }

  private record Listener(Queue<byte[]> messages) implements LinksListener {
    @Override
    public void beat(NodeName from, Incarnation incarnation, byte[] payload) {}

    @Override
    public void message(NodeName from, Incarnation incarnation, byte[] payload) {
      messages.add(payload);
    }

    @Override
    public void hint(PeerHint hint) {}
  }
}
