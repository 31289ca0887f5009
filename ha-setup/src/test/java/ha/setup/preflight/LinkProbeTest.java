package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.setup.preflight.LinkProbe.Heard;
import ha.setup.preflight.LinkProbe.OverLink;
import ha.setup.preflight.PreflightIssue.Severity;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LinkProbeTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final List<String> ALICE = List.of("127.0.7.1", "127.0.8.1");
  private static final List<String> BOB = List.of("127.0.7.2", "127.0.8.2");
  private final FactSource source = FakeMachine.in(Path.of("/nowhere")).source();

  private static int freePort() throws IOException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral("127.0.7.1"))) {
      return socket.getLocalPort();
    }
  }

  private List<PreflightIssue> tried(int port, Duration limit) {
    try (LinkProbe alice = LinkProbe.open(source, "alice", ALICE, port, "token");
        LinkProbe bob = LinkProbe.open(source, "bob", BOB, port, "token")) {
      CompletableFuture<Heard> atBob = CompletableFuture.supplyAsync(() -> bob.run(ALICE, limit));
      return LinkVerdict.of(alice.run(BOB, limit), atBob.join());
    }
  }

  @Test
  void healthyLinksFinishBeforeTheTimeLimit() throws IOException {
    long began = System.nanoTime();

    assertThat(tried(freePort(), LIMIT)).isEmpty();

    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(LIMIT);
  }

  @Test
  void portOfARunningDaemonIsReportedAsNotChecked() throws IOException {
    try (DatagramSocket daemon = new DatagramSocket(0, InetAddress.ofLiteral("127.0.7.2"))) {
      assertThat(tried(daemon.getLocalPort(), Duration.ofMillis(500)))
          .singleElement()
          .satisfies(c -> {
            assertThat(c.gravity()).isEqualTo(Severity.UNSEEN);
            assertThat(c.cause()).startsWith("link 0: from alice (127.0.7.1) to bob could not");
          });
    }
  }

  private static Heard heard(String node, int longest, boolean neighbour) {
    OverLink link = new OverLink("10.0.0.1", "10.0.0.2", longest, 1428, neighbour, "");
    return new Heard(node, 7805, "ufw allow 7805/udp", List.of(link));
  }

  @Test
  void oneWayLinkSuggestsTheReceiversFirewall() {
    assertThat(LinkVerdict.of(heard("alice", 1428, true), heard("bob", 0, true)))
        .singleElement()
        .satisfies(c -> {
          assertThat(c.cause()).contains("to bob (10.0.0.1) nothing arrives on UDP port 7805");
          assertThat(c.remedy()).isEqualTo("on bob: ufw allow 7805/udp");
        });
  }

  @Test
  void lossOfOnlyLargePacketsSuggestsTheMtu() {
    assertThat(LinkVerdict.of(heard("alice", 328, true), heard("bob", 1428, true)))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).contains("to alice small packets").contains("MTU"));
  }

  @Test
  void unreachableHostsSuggestCheckingTheCable() {
    assertThat(LinkVerdict.of(heard("alice", 0, false), heard("bob", 0, false)))
        .singleElement()
        .satisfies(c -> assertThat(c.remedy()).startsWith("check the cable"));
  }
}
