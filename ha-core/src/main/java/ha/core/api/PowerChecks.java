package ha.core.api;

import ha.api.ApiError;
import ha.api.Order;
import ha.api.RequestError;
import ha.api.TakeoverStatus;
import ha.core.api.CallQueue.Queued;
import ha.core.api.request.LeaderlessRequests;
import ha.core.api.view.ApiView;
import ha.core.call.CallResult;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.NodeFact;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Holds back an administrator's statement that a node is off until its fence device was asked. */
final class PowerChecks {
  /** A dead BMC answers nothing, and {@code hactl} waits for 10 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final List<HeldCall> held = new ArrayList<>();

  record HeldCall(Queued queued, CallResult.UnlessPoweredOn check, MonoTime until) {}

  /** Adds the check to the result of an order that needs one. */
  static CallResult addTo(CallResult result, Order order, ApiView view) {
    List<NodeName> nodes =
        switch (order) {
          case Order.FenceConfirmOrder o when !o.ignorePowerState().orElse(false) ->
              List.of(o.node());
          case Order.LeadAloneOrder o when !o.ignorePowerState().orElse(false) -> o.off();
          default -> List.of();
        };
    // An accepted order names at most one server.
    return nodes.stream()
        .filter(node -> mayRunResources(node, view))
        .findFirst()
        .<CallResult>map(node -> new CallResult.UnlessPoweredOn(node, refusal(node, view), result))
        .orElse(result);
  }

  private static boolean mayRunResources(NodeName node, ApiView view) {
    NodeFact fact = view.record().node(node);
    boolean ended =
        fact.standing() == Standing.FENCED
            || (fact.standing() == Standing.LEFT && fact.keeps().isEmpty());
    return !(ended && view.leading().isPresent())
        && view.definitions().filter(d -> d.witnesses().contains(node)).isEmpty();
  }

  private static ApiError refusal(NodeName node, ApiView view) {
    String loss =
        view.quorum()
            .takeover()
            .flatMap(TakeoverStatus::possibleLoss)
            .map(text -> "; it may have continued alone: " + text)
            .orElse("");
    return ApiError.of(
        RequestError.NODE_NOT_OFF,
        node + " is not off: its fence device reports that it is powered on" + loss,
        Fix.advice(
            "check the network and the daemon of " + node + ", whose VMs may still be running"),
        view.leading().isPresent() || LeaderlessRequests.canFence(node, view)
            ? Fix.hactl("fence", "now", node, "--off", "--reason", "REASON")
                .after("if it hangs, power it off first")
            : Fix.advice("power off " + node + " and repeat the command"),
        Fix.advice("if you are certain that the server is off, add --ignore-power-state"));
  }

  void hold(Queued queued, CallResult.UnlessPoweredOn check, MonoTime now) {
    held.add(new HeldCall(queued, check, now.plus(TIMEOUT)));
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  List<HeldCall> release(Predicate<HeldCall> which) {
    List<HeldCall> released = held.stream().filter(which).toList();
    held.removeIf(which);
    return released;
  }
}
