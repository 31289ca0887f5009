package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.api.whatif.FailoverCheck;
import ha.core.controller.state.NodeHistory;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move without a target must not prevent a failover to the node that the resource has left. */
final class MoveTargetTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final String CLUSTER =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy, prefers: {alice: 5000}}
        vm: {agent: dummy, live-migration: true, prefers: {alice: 5000}}
        site: {group: {address: {agent: dummy}, server: {agent: dummy}}, prefers: {alice: 5000}}
      """;

  private final Bus bus = new Bus(CLUSTER, List.of(ALICE, BOB));

  MoveTargetTest() {
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(5));
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "vm", "site"})
  void theResourceReturnsIfItsNewNodeBecomesUnavailable(String resource) {
    String primitive = resource.equals("site") ? "server" : resource;
    move(resource);
    assertThat(nodesOf(primitive)).containsExactly(BOB);

    request(new Order.StandbyOrder(BOB, true, Optional.empty(), ""));

    assertThat(nodesOf(primitive)).containsExactly(ALICE);
  }

  @Test
  void theResourceReturnsIfItFailsToStartOnItsNewNode() {
    bus.failing.put("start web@bob", "broken");

    move("web");

    assertThat(bus.said).anyMatch(line -> line.contains("broken"));
    assertThat(nodesOf("web")).containsExactly(ALICE);
  }

  @Test
  void theFailoverIsStillReady() {
    move("web");

    assertThat(FailoverCheck.now(bus.core(bus.leader()).apiView(), Scheduler::decide))
        .map(readiness -> readiness.summary())
        .contains("failover is ready: the services would survive the loss of any one node");
  }

  private void move(String resource) {
    request(
        new Order.MigrateOrder(new ResourceId(resource), Optional.empty(), Optional.empty(), ""));
  }

  private void request(Order order) {
    long call = bus.call(bus.leader(), Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    bus.pass(Duration.ofSeconds(10));
    assertThat(bus.answers(call)).singleElement().matches(reply -> reply.status() == 200);
  }

  private List<NodeName> nodesOf(String resource) {
    return bus.core(bus.leader()).apiView().reports().entrySet().stream()
        .filter(report ->
            new NodeHistory(report.getValue().history())
                .active()
                .contains(new ResourceId(resource)))
        .map(report -> report.getKey())
        .toList();
  }
}
