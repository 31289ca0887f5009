package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests every role with every query and command on every route, on complete cores. */
final class AccessTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      access: {viewer: "group:viewer", operator: "group:operator", admin: "group:admin"}
      resources:
        web: {agent: dummy}
      """;

  /** Each role includes the rights of the previous ones. */
  private static final List<String> WHO =
      List.of("stranger", "viewer", "operator", "admin", "root");

  /** A viewer may use everything that is not listed here. */
  private static final String OF_OPERATORS =
      "situation node-facts node-checkup config console/close dry-run MigrateOrder StandbyOrder"
          + " MaintenanceOrder TargetRoleOrder RestartOrder CleanupOrder FenceOrder FenceTestOrder"
          + " CancelOrder HardwareAcceptOrder node-alerts/test backups backups/manifest node-guest";

  private static final String OF_ADMINS =
      "node-lacks restart-daemon node-secrets key/renew key/accept fence-password fence-peer audit"
          + " apply ShutdownOrder TicketOrder ReplicaCurrentOrder FenceClearOrder FenceConfirmOrder"
          + " LeadAloneOrder alerts/mail-setup node-alerts/share node-alerts/relay jobs/start"
          + " jobs/cancel jobs/submit jobs/report node-storage backups/setup"
          + " node-backup-credentials console/enable tokens tokens/create tokens/revoke"
          + " vms/choices";

  private static final String NOT_IN_A_BROWSER =
      "node-lacks node-secrets key/renew key/accept fence-password fence-peer console console/close"
          + " alerts/mail-setup node-alerts/share node-alerts/relay jobs/submit jobs/report"
          + " node-storage backups/setup node-backup-credentials console/enable tokens/create";

  /** Requests for unknown nodes and resources, so that none is executed. */
  private static final List<Order> ORDERS = orders(new NodeName("zoe"), new ResourceId("none"));

  enum Way {
    AT_THE_LEADER,
    AT_A_FOLLOWER,
    /** Forwarded by a node that has not checked the caller's role. */
    PASSED_ON
  }

  private record Asked(String name, Endpoint<?, ?> endpoint, String body) {}

  private static List<Order> orders(NodeName node, ResourceId resource) {
    return List.of(
        new Order.MigrateOrder(resource, Optional.of(node), Optional.empty(), ""),
        new Order.StandbyOrder(node, true, Optional.empty(), ""),
        new Order.MaintenanceOrder(Optional.of(node), Optional.empty(), true, Optional.empty(), ""),
        new Order.TargetRoleOrder(resource, Role.STOPPED, Optional.empty(), ""),
        new Order.RestartOrder(resource, ""),
        new Order.CleanupOrder(Optional.of(resource), Optional.empty(), ""),
        new Order.ShutdownOrder(Duration.ZERO, true, ""), // Invalid, so the cluster stays up.
        new Order.TicketOrder("t", Order.TicketOrder.State.GRANTED, Optional.empty(), ""),
        new Order.FenceOrder(node, FenceMode.REBOOT, ""),
        new Order.FenceTestOrder(node, ""),
        new Order.CancelOrder("restart/" + resource, ""),
        new Order.ReplicaCurrentOrder(resource, node, ""),
        new Order.HardwareAcceptOrder(node, ""),
        new Order.FenceClearOrder(node, ""),
        new Order.FenceConfirmOrder(node, ""),
        new Order.LeadAloneOrder(List.of(node), ""));
  }

  private static Stream<Asked> all(Endpoint<?, ?> endpoint) {
    if (endpoint.equals(Endpoints.ORDER) || endpoint.equals(Endpoints.PREVIEW)) {
      return ORDERS.stream()
          .map(o ->
              new Asked(o.getClass().getSimpleName(), endpoint, Json.text(new OrderRequest(o))));
    } else if (endpoint.equals(Endpoints.APPLY)) {
      return Stream.of(true, false)
          .map(dry ->
              new Asked(
                  dry ? "dry-run" : "apply",
                  endpoint,
                  Json.text(new ApplyRequest("f", "no definitions", dry, Optional.empty(), ""))));
    }
    return Stream.of(new Asked(endpoint.path().substring("/v1/".length()), endpoint, ""));
  }

  private static boolean names(String list, Asked asked) {
    return List.of(list.split(" ")).contains(asked.name());
  }

  private static boolean may(String who, Asked asked, boolean inBrowser) {
    String least =
        names(OF_ADMINS, asked) ? "admin" : names(OF_OPERATORS, asked) ? "operator" : "viewer";
    return WHO.indexOf(who) >= WHO.indexOf(least) && !(inBrowser && names(NOT_IN_A_BROWSER, asked));
  }

  private static boolean isRefused(Bus bus, Way way, String who, Asked asked, boolean inBrowser) {
    NodeName at = way == Way.AT_THE_LEADER ? bus.leader() : bus.follower();
    ApiCall call =
        new ApiCall(
            asked.endpoint().method().name(),
            asked.endpoint().path(),
            "",
            asked.body(),
            who + "@" + at,
            who.equals("root") ? Optional.empty() : Optional.of(List.of(who)),
            inBrowser ? Optional.of("192.0.2.1") : Optional.empty(),
            Optional.empty());
    List<ApiReply> replies =
        way == Way.PASSED_ON
            ? bus.passedOn(at, bus.leader(), Json.read(Json.text(call), ApiCall.class))
            : bus.answers(bus.call(at, call));
    return replies.stream().anyMatch(reply -> reply.status() == ApiError.Kind.DENIED.httpStatus());
  }

  static Stream<Arguments> ways() {
    return Stream.of(Way.values())
        .flatMap(way -> Stream.of(Arguments.of(way, false), Arguments.of(way, true)));
  }

  @ParameterizedTest(name = "{0}, in a browser: {1}")
  @MethodSource("ways")
  void eachMayDoWhatTheirRoleSays(Way way, boolean inBrowser) {
    Bus bus = new Bus(YAML, List.of(new NodeName("alice"), BOB));
    bus.pass(Duration.ofSeconds(5));
    List<String> wrong = new ArrayList<>();
    for (String who : WHO) {
      Endpoints.ALL.stream()
          .flatMap(AccessTest::all)
          .filter(asked -> isRefused(bus, way, who, asked, inBrowser) == may(who, asked, inBrowser))
          .forEach(asked -> wrong.add(who + ": " + asked.name()));
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void everyOrderIsTried() {
    assertThat(orders(BOB, WEB).stream().map(Object::getClass))
        .containsExactlyInAnyOrder(Order.class.getPermittedSubclasses());
  }
}
