package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.Reply;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.testing.NeedsRoot;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests misconfigured networks: a closed firewall, and a path that drops large packets. */
@Timeout(300)
@NeedsRoot
class NetworksTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final String DEAF =
      "bob is running but unreachable: packets from bob arrive, but packets to it do not";

  private static boolean hasProblem(ClusterStatus status, String text) {
    return status.problems().stream().anyMatch(p -> p.text().contains(text));
  }

  @Test
  void aClosedFirewallIsNamedAndNobodyIsDeclaredOffForIt() throws Exception {
    try (Networks networks = Networks.of("alice", "bob")) {
      networks.define("resources: {cache: {agent: dummy, requires: quorum}}\n");
      networks.firewall(
          "bob",
          "type filter hook input priority 0; policy drop; iif lo accept;"
              + " ct state established,related accept;");
      networks.start();

      ClusterStatus status = networks.await("alice", "it is named", s -> hasProblem(s, DEAF));
      assertThat(status.problems()).noneMatch(p -> p.remedy().contains("--off"));
      assertThat(Fix.text(status.quorum().waiting().orElseThrow().fixes()))
          .isEqualTo("allow UDP port 7805 in the firewall of bob");
      for (Order order :
          List.of(
              new Order.LeadAloneOrder(List.of(BOB), "I think"),
              new Order.FenceConfirmOrder(BOB, "I think"))) {
        assertThat(networks.order("alice", order))
            .isInstanceOfSatisfying(
                Reply.Failed.class,
                failed -> assertThat(failed.error().kind()).isEqualTo(ApiError.Kind.REFUSED));
      }
      networks.await(
          "bob",
          "so it is there",
          s -> hasProblem(s, "packets to alice arrive, but packets from it do not"));

      networks.firewall("bob", "");
      networks.await(
          "alice",
          "both servers are cluster members",
          s -> s.quorum().held() && s.quorum().votes() == 2 && !hasProblem(s, "7805"));
    }
  }

  @Test
  void aPathThatDropsLongPacketsIsUsedAndNamed() throws Exception {
    try (Networks networks = Networks.of("alice", "bob")) {
      networks.define(
          IntStream.range(0, 60)
              .mapToObj(i ->
                  "  d%d: {agent: dummy, requires: quorum, x-note: '%s'}\n"
                      .formatted(i, "n".repeat(300)))
              .collect(Collectors.joining("", "resources:\n", "")));
      for (String node : List.of("alice", "bob")) {
        // before fragments are reassembled
        networks.firewall(
            node, "type filter hook prerouting priority -500; meta length > 1280 drop;");
      }
      networks.start();

      String size = "drops packets larger than 1280 bytes";
      networks.await(
          "alice",
          "all runs, and the links are named",
          s ->
              s.revision() == 1
                  && s.settled()
                  && s.quorum().votes() == 2
                  // The status reports the leader's links.
                  && s.problems().stream().filter(p -> p.text().contains(size)).count() == 2);
      long before = networks.sent("alice");
      await().pollDelay(Duration.ofSeconds(5)).until(() -> true);
      assertThat(networks.sent("alice") - before).isLessThan(5 * 300);
    }
  }
}
