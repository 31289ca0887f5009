package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.core.call.ApiCall;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests every query and request with each role, and without a role. */
final class AccessControlTest {
  private static final Optional<Definitions> DEFINITIONS =
      new YamlReader()
          .read(
              "test.yaml",
              """
              cluster: {name: test}
              nodes: {alice: {links: [127.0.0.1]}}
              access: {viewer: "group:staff", operator: ["user:anna"], admin: "group:cluster"}
              """)
          .definitions();

  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");

  private static final List<Order> ORDERS =
      List.of(
          new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), ""),
          new Order.StandbyOrder(BOB, true, Optional.empty(), ""),
          new Order.MaintenanceOrder(
              Optional.empty(), Optional.empty(), true, Optional.empty(), ""),
          new Order.TargetRoleOrder(WEB, Role.STOPPED, Optional.empty(), ""),
          new Order.RestartOrder(WEB, ""),
          new Order.CleanupOrder(Optional.empty(), Optional.empty(), ""),
          new Order.ShutdownOrder(Duration.ofMinutes(5), true, ""),
          new Order.TicketOrder("t", Order.TicketOrder.State.GRANTED, Optional.empty(), ""),
          new Order.FenceOrder(BOB, FenceMode.REBOOT, ""),
          new Order.FenceTestOrder(BOB, ""),
          new Order.CancelOrder("restart/web", ""),
          new Order.ReplicaCurrentOrder(WEB, BOB, ""),
          new Order.HardwareAcceptOrder(BOB, ""),
          new Order.FenceClearOrder(BOB, ""),
          new Order.FenceConfirmOrder(BOB, ""),
          new Order.LeadAloneOrder(List.of(BOB), ""));

  private static ApiCall call(Endpoint<?, ?> endpoint, String user, String... groups) {
    return new ApiCall(
        endpoint.method().name(),
        endpoint.path(),
        "",
        "",
        user + "@alice",
        Optional.of(List.of(groups)),
        Optional.empty(),
        Optional.empty());
  }

  private static String refused(String user, String... groups) {
    return Endpoints.ALL.stream()
        .filter(e -> AccessControl.refusal(call(e, user, groups), DEFINITIONS).isPresent())
        .map(e -> e.path().substring("/v1/".length()))
        .collect(Collectors.joining(" "));
  }

  @Test
  void eachEndpointRequiresItsRole() {
    assertThat(refused("carl", "staff"))
        .isEqualTo(
            "situation node-facts node-checkup node-lacks restart-daemon node-secrets key/renew"
                + " key/accept fence-password node-alerts/test alerts/mail-setup node-alerts/share"
                + " node-alerts/relay jobs/start jobs/cancel jobs/submit jobs/report node-storage"
                + " backups backups/manifest backups/setup node-backup-credentials"
                + " config config/apply orders/preview orders fence-peer audit console/close"
                + " console/enable tokens tokens/create tokens/revoke vms/choices node-guest");
    assertThat(refused("anna", "staff"))
        .isEqualTo(
            "node-lacks restart-daemon node-secrets key/renew key/accept fence-password"
                + " alerts/mail-setup node-alerts/share node-alerts/relay jobs/start jobs/cancel"
                + " jobs/submit jobs/report node-storage backups/setup"
                + " node-backup-credentials fence-peer audit console/enable tokens tokens/create"
                + " tokens/revoke vms/choices");
    assertThat(refused("dora", "staff", "cluster")).isEmpty();
    assertThat(refused("eve", "users").split(" ")).hasSameSizeAs(Endpoints.ALL);
  }

  @Test
  void unverifiableRequestsRequireTheAdminRole() {
    assertThat(ORDERS.stream().map(Object::getClass))
        .as("every order")
        .containsExactlyInAnyOrder(Order.class.getPermittedSubclasses());
    assertThat(ORDERS.stream().filter(o -> AccessControl.of(o) == AccessRole.ADMIN))
        .map(o -> o.getClass().getSimpleName())
        .containsExactly(
            "ShutdownOrder",
            "TicketOrder",
            "ReplicaCurrentOrder",
            "FenceClearOrder",
            "FenceConfirmOrder",
            "LeadAloneOrder");
    assertThat(ORDERS).noneMatch(o -> AccessControl.of(o) == AccessRole.VIEWER);
  }

  @Test
  void rootHasAccessWithoutAConfiguration() {
    ApiCall root = new ApiCall("POST", "/v1/orders", "", "", "root@alice");
    assertThat(AccessControl.refusal(root, Optional.empty())).isEmpty();
    assertThat(AccessControl.refusal(call(Endpoints.STATUS, "anna"), Optional.empty())).isPresent();
  }

  @Test
  void refusalSaysWhatIsMissing() {
    assertThat(
            AccessControl.refusal(call(Endpoints.ORDER, "carl", "staff"), DEFINITIONS)
                .orElseThrow())
        .satisfies(error -> {
          assertThat(error.message())
              .isEqualTo("this request requires the operator role, but carl has the viewer role");
          assertThat(error.remedy()).contains("run the command as root", "'access'");
        });
  }

  @Test
  void rolesIncludeEachOther() {
    assertThat(Arrays.stream(AccessRole.values()).filter(AccessRole.OPERATOR::includes))
        .containsExactly(AccessRole.VIEWER, AccessRole.OPERATOR);
  }
}
