package ha.daemon.api;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.Endpoint;
import ha.api.Order;
import ha.daemon.call.ApiCall;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.key.Spelling;
import java.util.Optional;

/**
 * Who may do what. Every call passes here on the node that it came in at and on the one that
 * answers it, whatever door it came through.
 */
public final class AccessControl {
  private AccessControl() {}

  /** Why the caller may not call this endpoint at all; empty if it may, or there is no such. */
  public static Optional<ApiError> refusal(ApiCall call, Optional<Definitions> definitions) {
    return call.endpoint()
        .flatMap(e -> wrongDoor(call, e).or(() -> refusal(call, e.role(), definitions)));
  }

  private static Optional<ApiError> wrongDoor(ApiCall call, Endpoint<?, ?> endpoint) {
    return switch (endpoint.reach()) {
      case ANY_DOOR -> Optional.empty();
      case SOCKET_ONLY ->
          call.browser()
              .map(_ ->
                  ApiError.of(
                      Kind.DENIED, "this is not done through the console", "use hactl on a node"));
    };
  }

  /** What the caller is; empty: nothing. */
  public static Optional<AccessRole> role(ApiCall call, Optional<Definitions> definitions) {
    return call.groups().isEmpty()
        ? Optional.of(AccessRole.ADMIN)
        : definitions.flatMap(d -> AccessRole.of(d.access(), call.user(), call.groups().get()));
  }

  /** Why the caller may not do what takes that role. */
  static Optional<ApiError> refusal(
      ApiCall call, AccessRole needed, Optional<Definitions> definitions) {
    Optional<AccessRole> has = role(call, definitions);
    if (has.isPresent() && has.get().includes(needed)) {
      return Optional.empty();
    }
    String role = Spelling.of(needed);
    String message =
        "this takes the role "
            + role
            + ", and "
            + call.user()
            + has.map(r -> " is " + Spelling.of(r)).orElse(" has none");
    return Optional.of(
        ApiError.of(
            Kind.DENIED,
            message,
            "run it as root, or have 'access' in the definitions name you under " + role));
  }

  /** What an order takes. */
  static AccessRole of(Order order) {
    return switch (order) {
      case Order.MigrateOrder ignored -> AccessRole.OPERATOR;
      case Order.StandbyOrder ignored -> AccessRole.OPERATOR;
      case Order.MaintenanceOrder ignored -> AccessRole.OPERATOR;
      case Order.TargetRoleOrder ignored -> AccessRole.OPERATOR;
      case Order.RestartOrder ignored -> AccessRole.OPERATOR;
      case Order.CleanupOrder ignored -> AccessRole.OPERATOR;
      case Order.FenceOrder ignored -> AccessRole.OPERATOR;
      case Order.FenceTestOrder ignored -> AccessRole.OPERATOR;
      // These rest on a person's word, and a wrong one costs data.
      case Order.TicketOrder ignored -> AccessRole.ADMIN;
      case Order.ReplicaCurrentOrder ignored -> AccessRole.ADMIN;
      case Order.FenceClearOrder ignored -> AccessRole.ADMIN;
      case Order.FenceConfirmOrder ignored -> AccessRole.ADMIN;
      case Order.LeadAloneOrder ignored -> AccessRole.ADMIN;
    };
  }
}
