package ha.daemon.http;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.core.api.AccessControl;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import ha.model.ledger.ConsoleAccess;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The services that all listeners share. Thread-safe.
 *
 * @param loop answers a call
 * @param definitions the active configuration
 * @param access the tokens that this node accepts, and whether its console stays open
 */
public record ListenerBackend(
    NodeName node,
    Function<ApiCall, CompletableFuture<ApiReply>> loop,
    Supplier<Definitions> definitions,
    Supplier<ConsoleAccess> access,
    Callers callers,
    Audit audit) {
  /** Submits a call and audits it. */
  public CompletableFuture<ApiReply> ask(ApiCall call) {
    return audit.watched(call, this::askIfValid);
  }

  /**
   * Checks the call on the node that the client has reached. A forwarded call is read leniently,
   * because its sender or the leader can have another version.
   */
  private CompletableFuture<ApiReply> askIfValid(ApiCall call) {
    return Routes.of(call)
        .filter(_ -> refusal(call).isEmpty())
        .flatMap(route -> route.clientError(call))
        .map(CompletableFuture::completedFuture)
        .orElseGet(() ->
            call.isTo(Endpoints.APPLY) && adminRefusal(call).isEmpty()
                ? new ValidatedApply(loop, definitions.get()).send(call)
                : loop.apply(call));
  }

  /** The caller's current role. */
  public Optional<AccessRole> role(ApiCall call) {
    return AccessControl.role(call, Optional.of(definitions.get()));
  }

  /** The error for a caller who does not have the admin role at this moment. */
  Optional<ApiError> adminRefusal(ApiCall call) {
    return AccessControl.refusal(call, AccessRole.ADMIN, Optional.of(definitions.get()));
  }

  /** Why the loop would refuse this call at this moment. */
  public Optional<ApiError> refusal(ApiCall call) {
    return AccessControl.refusal(call, Optional.of(definitions.get()));
  }
}
