package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.cli.ExitCode;
import ha.model.definition.AlertKind;
import ha.model.json.Json;
import ha.testing.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A failover sends an alert. {@code lab/alerts} covers more cases. */
@Slow
class AlertsTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  void theSurvivorTellsOfTheLeadersDeathOnceTheRecipientTakesIt(TestCluster cluster)
      throws IOException {
    List<Alert> told = new CopyOnWriteArrayList<>();
    AtomicBoolean down = new AtomicBoolean(true);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          AlertMessage message =
              Json.read(exchange.getRequestBody().readAllBytes(), AlertMessage.class);
          boolean taken = !down.get();
          told.addAll(taken && !message.test() ? message.alerts() : List.of());
          exchange.sendResponseHeaders(taken ? 204 : 503, -1);
        });
    server.start();
    try {
      TestNode leader = cluster.node(cluster.leader());
      String other = cluster.other(leader.name()).name();
      cluster.apply(
          other,
          "alerts: {pager: {webhook: 'http://127.0.0.1:%d'}}\n"
              .formatted(server.getAddress().getPort()));
      leader.staysOff(true);
      leader.killDaemon();

      cluster.await(
          other,
          "the recipient is said to fail",
          s -> s.problems().toString().contains("status 503"));
      down.set(false);
      Tool.Result test = cluster.hactl(other, "alerts", "test");
      assertThat(test.exitCode()).as(test.said()).isEqualTo(ExitCode.OK);
      TestCluster.await(
          "it is told", () -> told.stream().anyMatch(alert -> alert.kind() == AlertKind.FENCING));

      assertThat(told).extracting(Alert::id).doesNotHaveDuplicates();
      assertThat(told)
          .extracting(Alert::about)
          .contains("node " + leader.name(), "fencing " + leader.name());
      cluster.await(other, "it fails no more", s -> !s.problems().toString().contains("pager"));
    } finally {
      server.stop(0);
    }
  }
}
