package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.membership.links.LinkStatus.Direction;
import ha.model.NodeName;
import ha.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests two nodes over links that are lossy, one-way or limited to a small MTU. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
@Slow
class BadPathTest {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final NodeName B = new NodeName("b");

  private final Map<String, List<InetSocketAddress>> nodes = new TreeMap<>();
  private final List<UdpRelay> toA = new ArrayList<>();
  private final List<UdpRelay> toB = new ArrayList<>();

  private void links(int count) throws IOException {
    nodes.put("a", TestNode.addresses(1, count));
    nodes.put("b", TestNode.addresses(2, count));
    for (int link = 0; link < count; link++) {
      toA.add(new UdpRelay(at("a").get(link)));
      toB.add(new UdpRelay(at("b").get(link)));
    }
  }

  private List<InetSocketAddress> at(String node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  private TestNode open(String self, String peer, List<UdpRelay> relays) throws Exception {
    Map<String, List<InetSocketAddress>> seen = new TreeMap<>(nodes);
    seen.put(peer, relays.stream().map(UdpRelay::address).toList());
    return TestNode.open(TestNode.config("test", self, seen, TestNode.keys(1))).beating();
  }

  @AfterEach
  void close() {
    toA.forEach(UdpRelay::close);
    toB.forEach(UdpRelay::close);
  }

  private static List<Direction> ways(TestNode node) {
    return node.links.status().stream().map(LinkStatus::way).toList();
  }

  private static List<Integer> longest(TestNode node) {
    return node.links.status().stream().map(link -> link.longestPacket().orElse(0)).toList();
  }

  @Test
  void longMessagesAndHeartbeatsPassASmallMtu() throws Exception {
    links(2);
    toA.forEach(relay -> relay.passUpTo(1252));
    toB.getFirst().passUpTo(1252);
    toB.getLast().passUpTo(1100);
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await().atMost(SOON).until(() -> a.hears("b") && b.hears("a"));
      byte[] message = new byte[400_000];
      new Random(7).nextBytes(message);
      assertThat(a.links.send(B, message)).isTrue();
      await().atMost(SOON).until(() -> !b.messages.isEmpty());
      assertThat(b.messages.getFirst().payload).isEqualTo(message);
      await().atMost(SOON).until(() -> longest(a).equals(List.of(1252 + 28, 1100 + 28)));
      byte[] beat = new byte[10_000];
      new Random(8).nextBytes(beat);
      a.links.beat(_ -> true, () -> beat);
      await()
          .atMost(SOON)
          .until(() -> b.beats.stream().anyMatch(heard -> Arrays.equals(heard.payload, beat)));
    }
  }

  @Test
  void lostJumboFramesAreReportedUntilTheRepair() throws Exception {
    links(1);
    InetAddress b0 = toB.getFirst().address().getAddress();
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await().atMost(SOON).until(() -> a.hears("b") && b.hears("a"));
      // The test's addresses belong to no interface.
      a.links.setInterfaceMtu(at("a").getFirst(), 9000);
      b.links.setInterfaceMtu(at("b").getFirst(), 9000);
      toB.getFirst().passUpTo(1472);
      await().atMost(SOON).until(() -> a.links.dropsLargePackets(b0));
      await().atMost(SOON).until(() -> longest(a).equals(List.of(1500)));
      assertThat(ways(b)).containsExactly(Direction.BOTH);
      assertThat(longest(b)).containsExactly(0);

      toA.getFirst().cut(true);
      await().atMost(SOON).until(() -> !a.links.dropsLargePackets(b0));
      toA.getFirst().cut(false);
      await().atMost(SOON).until(() -> a.links.dropsLargePackets(b0));

      toB.getFirst().passUpTo(Integer.MAX_VALUE);
      await().atMost(SOON).until(() -> !a.links.dropsLargePackets(b0));
    }
  }

  /** On a healthy link, the only receipts are the large ones, which are now dropped. */
  @Test
  void longMessagesPassAfterTheMtuShrinks() throws Exception {
    links(1);
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await()
          .pollDelay(Duration.ofSeconds(3))
          .atMost(SOON)
          .until(() -> a.hears("b") && b.hears("a"));
      toA.getFirst().passUpTo(1252);
      toB.getFirst().passUpTo(1252);
      assertThat(a.links.send(B, new byte[5_000]) && b.send("a", "x".repeat(5_000))).isTrue();
      await().atMost(SOON).until(() -> !a.messages.isEmpty() && !b.messages.isEmpty());
    }
  }

  @Test
  void lostMessagesAreRetransmittedWithBackoff() throws Exception {
    links(1);
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await().atMost(SOON).until(() -> a.hears("b") && b.hears("a"));
      // Too small for JGroups messages, but large enough to show that b is alive.
      toB.getFirst().passUpTo(PathMtu.MIN_MTU / 3);
      for (int i = 0; i < 300; i++) {
        a.links.send(B, new byte[2_000]);
      }
      await().pollDelay(Duration.ofSeconds(5)).until(() -> true);
      long before = toB.getFirst().seen();
      await().pollDelay(Duration.ofSeconds(10)).timeout(SOON).until(() -> true);
      assertThat(toB.getFirst().seen() - before).isLessThan(1_000);
      toB.getFirst().passUpTo(Integer.MAX_VALUE);
      await().atMost(SOON).until(() -> b.messages.size() == 300);
    }
  }

  @Test
  void oneWayLinkIsReportedOnBothSides() throws Exception {
    links(2);
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await().atMost(SOON).until(() -> a.hears("b") && b.hears("a"));
      toB.get(1).cut(true);
      await()
          .atMost(SOON)
          .until(() -> ways(a).equals(List.of(Direction.BOTH, Direction.ONLY_THEIRS)));
      await()
          .atMost(SOON)
          .until(() -> ways(b).equals(List.of(Direction.BOTH, Direction.ONLY_OURS)));
      toB.get(1).cut(false);
      await().atMost(SOON).until(() -> ways(a).equals(List.of(Direction.BOTH, Direction.BOTH)));
      await().atMost(SOON).until(() -> ways(b).equals(List.of(Direction.BOTH, Direction.BOTH)));
    }
  }

  @Test
  void oneWayPeerIsDistinguishedFromAnOfflinePeer() throws Exception {
    links(2);
    toB.forEach(relay -> relay.cut(true));
    try (TestNode a = open("a", "b", toB)) {
      try (TestNode b = open("b", "a", toA)) {
        await()
            .atMost(SOON)
            .until(() -> ways(a).equals(List.of(Direction.ONLY_THEIRS, Direction.ONLY_THEIRS)));
        assertThat(a.hears("b")).isFalse();
        assertThat(b.hears("a")).isFalse();
      }
      await().atMost(SOON).until(() -> ways(a).equals(List.of(Direction.NONE, Direction.NONE)));
    }
  }

  @Test
  void aLossyLinkIsMeasured() throws Exception {
    links(2);
    toB.get(1).lose(0.3);
    try (TestNode a = open("a", "b", toB);
        TestNode b = open("b", "a", toA)) {
      await().atMost(SOON).until(() -> a.links.status().get(1).lostPercent() > 15);
      assertThat(a.links.status().get(0).lostPercent()).isLessThan(10);
      assertThat(a.links.status()).allMatch(link -> link.longestPacket().isEmpty());
      assertThat(ways(b)).containsExactly(Direction.BOTH, Direction.BOTH);
    }
  }
}
