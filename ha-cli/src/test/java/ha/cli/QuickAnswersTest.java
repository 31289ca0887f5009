package ha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiJson;
import ha.api.ClusterStatus;
import ha.api.Explanation;
import ha.api.HistoryPage;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.json.QuickJson;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The fast JSON path behaves like Jackson, and the everyday commands use it. */
class QuickAnswersTest {
  private static final String AWKWARD = "\"\\/\n\t\0 ä€😀";

  private static <T> void matchesJackson(byte[] json, Class<T> type) {
    assertThat(QuickJson.read(json, type)).contains(ApiJson.read(json, type));
  }

  private static byte[] recorded(String name) throws IOException {
    try (InputStream in = Hactl.class.getResourceAsStream("answers/" + name + ".json")) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  @Test
  void everyKindOfStatus() {
    for (ClusterStatus status :
        List.of(
            Samples.healthy(),
            Samples.beingFenced(),
            Samples.noQuorum(),
            Samples.waitingForPeer(),
            Samples.blocked(),
            Samples.maintenance())) {
      matchesJackson(Json.bytes(status), ClusterStatus.class);
    }
  }

  @Test
  void otherDailyAnswers() throws IOException {
    Map<String, Class<?>> types =
        Map.of(
            "status", ClusterStatus.class,
            "explain", Explanation.class,
            "history", HistoryPage.class,
            "preview", PlanSummary.class,
            "progress", ProgressPage.class);
    for (Map.Entry<String, Class<?>> answer : types.entrySet()) {
      matchesJackson(recorded(answer.getKey()), answer.getValue());
    }
  }

  @Test
  void orders() {
    ResourceId web = new ResourceId("web");
    for (Order order :
        List.of(
            new Order.MigrateOrder(
                web, Optional.of(Samples.BOB), Optional.of(Duration.ofMillis(1500)), AWKWARD),
            new Order.StandbyOrder(Samples.BOB, true, Optional.of(Samples.NOW), ""),
            new Order.TargetRoleOrder(web, Role.STOPPED, Optional.empty(), ""))) {
      OrderRequest request = new OrderRequest(order);

      assertThat(ApiJson.read(QuickJson.bytes(request).orElseThrow(), OrderRequest.class))
          .isEqualTo(request);
      matchesJackson(Json.bytes(request), OrderRequest.class);
    }
  }

  @Test
  void damagedJsonMatchesJacksonOrFallsBackToIt() throws IOException {
    String whole = Json.text(Json.read(recorded("history"), HistoryPage.class));
    for (int at = 0; at < whole.length(); at++) {
      for (String instead : List.of("", "\"", "\\", ",", "0", "-", "}", "]", "1.5", "null")) {
        byte[] json = (whole.substring(0, at) + instead + whole.substring(at + 1)).getBytes(UTF_8);
        if (QuickJson.read(json, HistoryPage.class).isPresent()) {
          matchesJackson(json, HistoryPage.class);
        }
      }
    }
    assertThat(QuickJson.read("[".repeat(100_000).getBytes(UTF_8), HistoryPage.class)).isEmpty();
  }

  @Test
  void previewedOrders() {
    Order order = new Order.StandbyOrder(Samples.BOB, true, Optional.empty(), "");
    List<ResourceId> vms = List.of(new ResourceId("web"), new ResourceId("db"));
    for (int count = 0; count <= vms.size(); count++) {
      OrderRequest request = new OrderRequest(order, Optional.of(vms.subList(0, count)));
      assertThat(ApiJson.read(QuickJson.bytes(request).orElseThrow(), OrderRequest.class))
          .isEqualTo(request);
    }
  }
}
