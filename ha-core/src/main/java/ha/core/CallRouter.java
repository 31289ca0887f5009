package ha.core;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.RequestError;
import ha.core.api.ApiHandler;
import ha.core.api.Routes;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.Controller;
import ha.core.controller.event.CoreEffect;
import ha.membership.agreement.Agreement;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Refuses an API call, or passes it to another node or to this node's adapters. */
record CallRouter(
    NodeName self,
    Agreement agreement,
    Controller controller,
    OpenCalls calls,
    Supplier<ApiView> situation) {
  /** Returns false if this node's {@link ApiHandler} must answer the call. */
  boolean divert(OpenCalls.Origin origin, ApiCall call, MonoTime now, List<CoreEffect> out) {
    NodeName cameIn = origin.from().orElse(self);
    boolean witness = agreement.isWitness(cameIn);
    Optional<NodeName> asked = Routes.answeringNode(call);
    Optional<ApiError> refusal =
        origin
            .refusal(call, cameIn, witness, controller.definitions())
            .or(() -> asked.isEmpty() ? outdated(origin, call) : Optional.empty());
    if (refusal.isPresent()) {
      calls.answer(calls.register(origin), ApiReply.failed(refusal.get()), out);
      return true;
    }
    if (asked.equals(Optional.of(self))) {
      long number = calls.register(origin);
      ApiHandler.maintenanceRefusal(call, situation)
          .ifPresentOrElse(
              reply -> calls.answer(number, reply, out),
              () -> out.add(new CoreEffect.AnswerLocally(number, call)));
      return true;
    }
    boolean known =
        asked.isPresent()
            && agreement.view().peers().stream().anyMatch(p -> p.node().equals(asked.get()));
    if (known && origin.isHere()) {
      calls.forward(forwarded(asked.get(), origin, call), false, now, out);
      return true;
    }
    Optional<NodeName> leader = controller.leader().filter(node -> !node.equals(self));
    boolean elsewhere = leader.isPresent() && asked.isEmpty() && Routes.needsLeader(call);
    if (elsewhere && origin.isHere() && !(witness && WitnessFilter.answersItself(call))) {
      calls.forward(forwarded(leader.get(), origin, call), true, now, out);
      return true;
    }
    return false;
  }

  private CoreEffect.ForwardCall forwarded(NodeName to, OpenCalls.Origin origin, ApiCall call) {
    return new CoreEffect.ForwardCall(to, origin.number(), call, agreement.view().term());
  }

  /**
   * Only a member forwards a change to the leader. A repaired link delivers it even after its
   * sender has left the term and reported a failure, and it could then overwrite newer changes
   * (S4).
   */
  private Optional<ApiError> outdated(OpenCalls.Origin origin, ApiCall call) {
    return origin
        .from()
        .filter(_ -> controller.isLeading() && !call.method().equals(Endpoint.Method.GET.name()))
        .filter(sender ->
            !agreement.view().members().containsKey(sender)
                || origin.term().filter(agreement.view().term()::newerThan).isPresent())
        .map(sender ->
            ApiError.of(
                RequestError.LEADER_CHANGED,
                sender + " lost its leader before the request arrived, so nothing was changed",
                Fix.advice("repeat the command")));
  }
}
