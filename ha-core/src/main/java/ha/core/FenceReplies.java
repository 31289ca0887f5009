package ha.core;

import ha.api.ApiError;
import ha.api.OrderAccepted;
import ha.api.RequestError;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Answers {@code hactl fence now} without a leader, because no log records its result. */
final class FenceReplies {
  private final Map<Long, ApiEffect.FenceWithoutLeader> waiting = new TreeMap<>();

  /** The peer may be fencing too. A request that skipped the turn could power off both (S8). */
  static ApiReply alreadyFencing(NodeName node) {
    return ApiReply.failed(
        ApiError.Kind.NO_QUORUM,
        RequestError.FENCE_REQUEST_REFUSED,
        "this node is already fencing "
            + node
            + ", and waits for its turn so that one node survives",
        Fix.hactl("status")
            .after(
                "repeat the command if it is still needed in a minute; to follow the fence, run"));
  }

  void await(long request, ApiEffect.FenceWithoutLeader call) {
    waiting.put(request, call);
  }

  List<ApiEffect> progressed(CoreEvent.FenceProgressed event, String cursor) {
    var call = waiting.remove(event.request());
    if (call == null) {
      return List.of();
    }
    NodeName node = call.what().node();
    ApiReply reply =
        switch (event.progress()) {
          case FenceProgress.OffConfirmed _ ->
              ApiReply.ok(new OrderAccepted(cursor, node + " is confirmed off"));
          case FenceProgress.Failed failed -> failure(node, failed.cause());
          case FenceProgress.Withdrawn withdrawn -> failure(node, withdrawn.why());
          case FenceProgress.OnEnded on -> failure(node, on.detail());
        };
    return List.of(new ApiEffect.Answer(call.number(), reply));
  }

  private static ApiReply failure(NodeName node, String why) {
    return ApiReply.failed(
        ApiError.Kind.NO_QUORUM,
        RequestError.FENCE_REQUEST_REFUSED,
        node + " was not fenced and may still be running: " + why,
        Fix.hactl("status"));
  }
}
