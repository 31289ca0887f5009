package ha.core.api;

import ha.api.ApiError;
import ha.api.Order;
import ha.api.RequestError;
import ha.core.call.ApiCall;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import java.util.Optional;

/**
 * Checks the caller's role. Every call is checked twice: on the node that received it and on the
 * node that answers it.
 */
public final class AccessControl {
  private AccessControl() {}

  /**
   * The error if the caller may not use this endpoint. Empty if it may, or the endpoint is unknown.
   */
  public static Optional<ApiError> refusal(ApiCall call, Optional<Definitions> definitions) {
    if (call.browser().isPresent() && Routes.of(call).filter(ApiRoute::isSocketOnly).isPresent()) {
      return Optional.of(
          ApiError.of(
              RequestError.NOT_ALLOWED_IN_CONSOLE,
              "this request is not available in the web console",
              Fix.advice("use hactl on a node")));
    }
    return Routes.of(call).flatMap(route -> refusal(call, route.role(), definitions));
  }

  /** The caller's role; empty if the caller has none. */
  public static Optional<AccessRole> role(ApiCall call, Optional<Definitions> definitions) {
    if (call.tokenRole().isPresent()) {
      return call.tokenRole();
    }
    return call.groups().isEmpty()
        ? Optional.of(AccessRole.ADMIN)
        : definitions.flatMap(d -> AccessRole.of(d.access(), call.user(), call.groups().get()));
  }

  /** The error if the caller does not have the needed role. */
  public static Optional<ApiError> refusal(
      ApiCall call, AccessRole needed, Optional<Definitions> definitions) {
    Optional<AccessRole> has = role(call, definitions);
    if (has.isPresent() && has.get().includes(needed)) {
      return Optional.empty();
    }
    String role = Spelling.of(needed);
    String message =
        "this request requires the "
            + role
            + " role, but "
            + call.user()
            + has.map(r -> " has the " + Spelling.of(r) + " role").orElse(" has no role");
    if (call.tokenRole().isPresent()) {
      Fix other = Fix.advice("use a token with the " + role + " role");
      return Optional.of(ApiError.of(RequestError.PERMISSION_DENIED, message, other));
    }
    return Optional.of(
        ApiError.of(
            RequestError.PERMISSION_DENIED,
            message,
            Fix.advice("run the command as root"),
            Fix.advice(
                "ask an administrator to add you to '"
                    + role
                    + "' in the 'access' section of the configuration")));
  }

  /** The role that a request requires. */
  static AccessRole of(Order order) {
    return switch (order) {
      case Order.MigrateOrder ignored -> AccessRole.OPERATOR;
      case Order.StandbyOrder ignored -> AccessRole.OPERATOR;
      case Order.MaintenanceOrder ignored -> AccessRole.OPERATOR;
      case Order.TargetRoleOrder o ->
          o.discardOverlay().orElse(false) ? AccessRole.ADMIN : AccessRole.OPERATOR;
      case Order.RestartOrder ignored -> AccessRole.OPERATOR;
      case Order.HardwareAcceptOrder ignored -> AccessRole.OPERATOR;
      case Order.CleanupOrder ignored -> AccessRole.OPERATOR;
      case Order.FenceOrder ignored -> AccessRole.OPERATOR;
      case Order.FenceTestOrder ignored -> AccessRole.OPERATOR;
      case Order.CancelOrder ignored -> AccessRole.OPERATOR;
      // An operator could not start the cluster again.
      case Order.ShutdownOrder ignored -> AccessRole.ADMIN;
      // The cluster cannot verify these, and a wrong one can corrupt data.
      case Order.TicketOrder ignored -> AccessRole.ADMIN;
      case Order.ReplicaCurrentOrder ignored -> AccessRole.ADMIN;
      case Order.FenceClearOrder ignored -> AccessRole.ADMIN;
      case Order.FenceConfirmOrder ignored -> AccessRole.ADMIN;
      case Order.LeadAloneOrder ignored -> AccessRole.ADMIN;
    };
  }
}
