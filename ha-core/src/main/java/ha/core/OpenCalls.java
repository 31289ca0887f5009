package ha.core;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.core.api.AccessControl;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks the origin of each open API call, and the calls forwarded to other nodes. Every call is
 * answered exactly once.
 */
final class OpenCalls {

  /** Longer than a progress poll, and shorter than the HTTP listener's timeout. */
  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(45);

  /** A change may itself end the term, and the former leader's answer is then still on its way. */
  private static final Duration LATE_ANSWER_GRACE = Duration.ofSeconds(2);

  private final Map<Long, Origin> open = new TreeMap<>();
  private final Map<Long, Forwarded> forwarded = new TreeMap<>();
  private MonoTime lastTick = new MonoTime(0);
  private long numbers;

  /** Where a call came from: this node's own API, or another node. */
  record Origin(Optional<NodeName> from, long number, Optional<Term> term) {
    static Origin here(long number) {
      return new Origin(Optional.empty(), number, Optional.empty());
    }

    static Origin of(CoreEvent.CallForwarded call) {
      return new Origin(Optional.of(call.from()), call.number(), call.term());
    }

    boolean isHere() {
      return from.isEmpty();
    }

    /** Checks size, origin and permissions before the call is parsed. Empty if it may proceed. */
    Optional<ApiError> refusal(
        ApiCall call, NodeName cameIn, boolean witness, Optional<Definitions> definitions) {
      return Routes.sizeError(call)
          .or(() -> originError(call))
          .or(() -> witness ? WitnessFilter.refusal(call, cameIn, isHere()) : Optional.empty())
          .or(() -> AccessControl.refusal(call, definitions));
    }

    /** A call is forwarded at most once, so its author must be on the forwarding node. */
    private Optional<ApiError> originError(ApiCall call) {
      return from.filter(node -> !call.author().endsWith("@" + node))
          .map(node ->
              ApiError.of(
                  RequestError.PERMISSION_DENIED,
                  node + " cannot forward a request of " + call.author(),
                  Fix.hactl("status")));
    }
  }

  /** A call forwarded to the leader, or to the node that it concerns. */
  private record Forwarded(
      NodeName on,
      boolean asLeader,
      boolean awaitsLateAnswer,
      boolean leaderLost,
      MonoTime until) {}

  /** Registers a call that this node answers, and returns its number for the handler. */
  long register(Origin origin) {
    long number = ++numbers;
    open.put(number, origin);
    return number;
  }

  /** Forwards a local call to the leader or to the node that it concerns. */
  void forward(CoreEffect.ForwardCall call, boolean asLeader, MonoTime now, List<CoreEffect> out) {
    // The fence handler repeats its request anyway, and a guest waits for it.
    boolean awaitsLateAnswer =
        call.call()
            .endpoint()
            .filter(to -> to.method() == Endpoint.Method.POST && !to.equals(Endpoints.FENCE_PEER))
            .isPresent();

    forwarded.put(
        call.number(),
        new Forwarded(call.to(), asLeader, awaitsLateAnswer, false, now.plus(FORWARD_TIMEOUT)));
    out.add(call);
  }

  void answer(long number, ApiReply reply, List<CoreEffect> out) {
    Origin origin = open.remove(number);
    if (origin != null) {
      out.add(
          origin
              .from()
              .<CoreEffect>map(to -> new CoreEffect.ForwardAnswer(to, origin.number(), reply))
              .orElseGet(() -> new CoreEffect.Answer(origin.number(), reply)));
    }
  }

  /** Handles the reply to a forwarded call. */
  void answered(CoreEvent.CallAnswered e, List<CoreEffect> out) {
    Forwarded call = forwarded.get(e.number());
    if (call != null && call.on().equals(e.from())) {
      forwarded.remove(e.number());
      out.add(new CoreEffect.Answer(e.number(), e.reply()));
    }
  }

  /** Stops waiting for a node that no longer leads. */
  void leaderChanged(Optional<NodeName> leader, List<CoreEffect> out) {
    forwarded.replaceAll((_, call) ->
        call.asLeader() && !call.leaderLost() && !leader.equals(Optional.of(call.on()))
            ? new Forwarded(
                call.on(), true, call.awaitsLateAnswer(), true, lastTick.plus(LATE_ANSWER_GRACE))
            : call);
    end(call -> call.leaderLost() && !call.awaitsLateAnswer(), out);
  }

  /** Times out forwarded calls, because messages between nodes can be lost. */
  void tick(MonoTime now, List<CoreEffect> out) {
    lastTick = now;
    end(call -> !now.before(call.until()), out);
  }

  private void end(Predicate<Forwarded> over, List<CoreEffect> out) {
    forwarded.forEach((number, call) -> {
      if (over.test(call)) {
        out.add(new CoreEffect.Answer(number, unanswered(call)));
      }
    });
    forwarded.values().removeIf(over);
  }

  private static ApiReply unanswered(Forwarded call) {
    Fix remedy =
        Fix.hactl("status").after("before you retry, check whether the request took effect");
    return call.leaderLost()
        ? ApiReply.failed(
            RequestError.LEADER_CHANGED,
            "the leader was lost while it was processing the request",
            remedy)
        : ApiReply.failed(
            RequestError.DAEMON_TIMEOUT,
            call.on() + " did not answer within " + FORWARD_TIMEOUT.toSeconds() + " s",
            remedy);
  }
}
