package ha.daemon.http;

import ha.api.ApiError;
import ha.daemon.api.AccessControl;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.definition.Definitions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What stands behind every door. Thread-safe.
 *
 * @param loop answers a call
 * @param definitions those in force
 */
public record ListenerBackend(
    NodeName node,
    Function<ApiCall, CompletableFuture<ApiReply>> loop,
    Supplier<Definitions> definitions,
    Callers callers,
    Audit audit) {
  /** Has somebody's call answered, under the eyes of the audit. */
  public CompletableFuture<ApiReply> ask(ApiCall call) {
    return audit.watched(call, this::askIfWithinBounds);
  }

  /** The call would otherwise wait in a queue first, or reach a leader of an older version. */
  private CompletableFuture<ApiReply> askIfWithinBounds(ApiCall call) {
    Optional<ApiError> error = refusal(call).isEmpty() ? call.boundsError() : Optional.empty();
    return error
        .map(e -> CompletableFuture.completedFuture(ApiReply.failed(e)))
        .orElseGet(() -> loop.apply(call));
  }

  /** What the caller is at this moment. */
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
