package ha.policy.actions;

import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fences a guest by stopping its container. Actions that wait for fencing wait for that stop. */
final class GuestFencing {
  private GuestFencing() {}

  /** Creates a pseudo action that marks the point at which the guest is certainly down. */
  static Action fence(ActionGraph graph, Node guest) {
    Optional<Resource> container = guest.container();
    boolean comesBack =
        container
            .filter(c -> graph.assigned(c) != null && graph.nextRole(c).isActive())
            .isPresent();
    FenceMode mode = comesBack ? FenceMode.REBOOT : FenceMode.OFF;
    Action fence = graph.make(Action.Kind.FENCE, null, mode.name(), Duration.ZERO, guest);
    fence.fenceMode = mode;
    fence.pseudo = true;
    fence.require(Reason.of("fencing", new Unavailable(guest.name, Because.LOST_GUEST)));
    List<Action> ends =
        container.filter(Resource::isActive).map(c -> graph.actions(c, "stop")).orElse(List.of());
    graph.order(ends, List.of(fence), Flag.THEN_TOO);
    if (ends.isEmpty()) {
      guest.connection.ifPresent(c -> graph.order(graph.actions(c, "stop"), List.of(fence)));
    }
    return fence;
  }

  /** Fencing the host also fences the guest, and implies the container's stop. */
  static void withHost(ActionGraph graph, Node guest, Action fence, List<Action> others) {
    for (Resource container : guest.container().stream().toList()) {
      for (Action end : graph.actions(container, "stop")) {
        for (Action other : others) {
          if (end.pseudo && other.node == end.node) {
            graph.order(other, fence, Flag.THEN_TOO);
            List.copyOf(end.outgoing).stream()
                .filter(ordering -> ordering.then == fence)
                .forEach(graph::waive);
            graph.probes(container).forEach(probe -> graph.order(probe, fence, Flag.GIVES_WAY));
          }
        }
      }
    }
  }
}
