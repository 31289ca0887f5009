package ha.daemon.runtime.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ApiError;
import ha.api.ClusterStatus.QuorumStatus;
import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class MetricServerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final ApiReply FACTS =
      ApiReply.ok(
          new MetricFacts(
              ALICE,
              Instant.EPOCH,
              "test",
              new QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
              new TreeMap<>(),
              List.of(),
              new TreeMap<>(),
              true,
              new TreeMap<>(),
              new TreeMap<>(),
              List.of(),
              List.of(),
              new TreeMap<>(),
              List.of(),
              MetricFacts.Counts.NONE,
              new TreeMap<>(),
              List.of()));

  private final InetSocketAddress address;
  private final AtomicInteger calls = new AtomicInteger();

  MetricServerTest() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.77.9.1"))) {
      address = new InetSocketAddress(free.getInetAddress(), free.getLocalPort());
    }
  }

  private MetricServer serve(Function<ApiCall, CompletableFuture<ApiReply>> loop) {
    return MetricServer.start(
        address,
        ALICE,
        call -> {
          calls.incrementAndGet();
          return loop.apply(call);
        });
  }

  /** Simulates a node that has its local facts but no leader. */
  private static CompletableFuture<ApiReply> answer(ApiCall call) {
    return CompletableFuture.completedFuture(
        call.path().equals(Endpoints.METRIC_FACTS.path())
            ? FACTS
            : ApiReply.failed(
                new ApiError(
                    ApiError.Kind.NO_QUORUM,
                    "there is no leader",
                    "",
                    "",
                    Optional.empty(),
                    List.of())));
  }

  private CompletableFuture<HttpResponse<String>> ask(HttpClient client, String method) {
    URI page = URI.create("http://" + address.getHostString() + ":" + address.getPort());
    HttpRequest request =
        HttpRequest.newBuilder(page.resolve("/metrics"))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(TIMEOUT)
            .build();
    return client.sendAsync(request, BodyHandlers.ofString());
  }

  private void awaitOpen() {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            return socket.isConnected();
          }
        });
  }

  @Test
  void servesLocalMetricsWithoutALeader() throws Exception {
    try (MetricServer server = serve(MetricServerTest::answer);
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(server).isNotNull();
      awaitOpen();

      HttpResponse<String> page = ask(client, "GET").get();

      assertThat(page.statusCode()).isEqualTo(200);
      assertThat(page.headers().firstValue("Content-Type"))
          .contains("text/plain; version=0.0.4; charset=utf-8");
      assertThat(page.body())
          .contains("\nha_cluster_corosync_quorate 1\n")
          .contains("\nha_cluster_scrape_success{collector=\"pacemaker\"} 0\n")
          .doesNotContain("ha_cluster_pacemaker_nodes");
      assertThat(ask(client, "POST").get().statusCode()).isEqualTo(405);
    }
  }

  @Test
  void concurrentScrapesShareOneQuery() throws Exception {
    CompletableFuture<ApiReply> facts = new CompletableFuture<>();
    try (MetricServer server =
            serve(
                call -> call.path().equals(Endpoints.METRIC_FACTS.path()) ? facts : answer(call));
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(server).isNotNull();
      awaitOpen();
      List<CompletableFuture<HttpResponse<String>>> pages =
          Stream.generate(() -> ask(client, "GET")).limit(20).toList();
      await().atMost(TIMEOUT).until(() -> calls.get() == 3);

      facts.complete(FACTS);

      for (CompletableFuture<HttpResponse<String>> page : pages) {
        assertThat(page.get().statusCode()).isEqualTo(200);
      }
    }
  }

  @Test
  void idleConnectionsDoNotBlockAScrape() throws Exception {
    List<Socket> silent = new ArrayList<>();
    try (MetricServer server = serve(MetricServerTest::answer);
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(server).isNotNull();
      awaitOpen();
      for (int i = 0; i < 20; i++) {
        silent.add(new Socket(address.getAddress(), address.getPort()));
      }

      assertThat(ask(client, "GET").get().statusCode()).isEqualTo(200);
    } finally {
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  void waitsForItsPort() throws Exception {
    ServerSocket other = new ServerSocket(address.getPort(), 1, address.getAddress());
    try (MetricServer server = serve(MetricServerTest::answer);
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(server).isNotNull();
      other.close();

      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> ask(client, "GET").get().statusCode() == 200);
    } finally {
      other.close();
    }
  }

  @Test
  void returns503IfTheDaemonDoesNotAnswer() throws Exception {
    try (MetricServer server = serve(call -> CompletableFuture.failedFuture(new IOException()));
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(server).isNotNull();
      awaitOpen();

      assertThat(ask(client, "GET").get().statusCode()).isEqualTo(503);
    }
  }
}
