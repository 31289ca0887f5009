package ha.daemon.http;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.core.api.AccessControl;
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
    return audit.watched(call, this::askIfWithinBounds);
  }

  /** The call would otherwise wait in a queue first, or reach a leader of an older version. */
  private CompletableFuture<ApiReply> askIfWithinBounds(ApiCall call) {
    Optional<ApiError> error = refusal(call).isEmpty() ? call.boundsError() : Optional.empty();
    return error
        .map(e -> CompletableFuture.completedFuture(ApiReply.failed(e)))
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
