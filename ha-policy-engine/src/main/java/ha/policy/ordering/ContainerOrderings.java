package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import ha.policy.actions.StartActions;
import ha.policy.facts.Resource;
import java.util.List;

/** Phase: a contained resource starts after its container and stops before it. */
public final class ContainerOrderings {
  private ContainerOrderings() {}

  public static void apply(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      r.followedContainer().ifPresent(c -> order(graph, r, c));
    }
  }

  private static void order(ActionGraph graph, Resource filler, Resource container) {
    String id = container.id.value();
    for (Action start : graph.actions(filler, "start")) {
      graph.order(
          StartActions.of(graph, container),
          start,
          id,
          container.position(),
          Flag.THEN_TOO,
          Flag.NEEDS_FIRST);
    }
    graph.order(
        graph.actions(filler, "stop"),
        graph.actions(container, "stop"),
        id,
        container.position(),
        Flag.FIRST_TOO);
  }

  /**
   * A resource that may run on a guest starts, on any node, only after a planned stop of the
   * guest's container. Until then, it could still be active in the guest.
   */
  public static void afterStops(ActionGraph graph) {
    if (graph.facts.nodes.stream().allMatch(node -> node.connection.isEmpty())) {
      return;
    }
    for (Resource r : graph.facts.primitives) {
      boolean onMembersOnly = r.isConnection() || r.guest().isPresent();
      if (!onMembersOnly) {
        Resource whole = r.cloneOf().orElse(r);
        graph.facts.nodes.stream()
            .filter(node -> graph.places.allows(r, node))
            .flatMap(guest -> guest.container().stream())
            .forEach(c -> graph.order(graph.actions(c, "stop"), graph.actions(whole, "start")));
      }
    }
  }

  /**
   * Stopping a container fences its guest. The stop therefore cannot wait for actions that the
   * fence implies, and waits for their other predecessors instead.
   */
  public static void untangle(ActionGraph graph) {
    for (Action fence : List.copyOf(graph.actions())) {
      if (fence.kind == Action.Kind.FENCE && fence.pseudo && fence.planned()) {
        for (Ordering ordering : List.copyOf(fence.incoming)) {
          if (ordering.binds() && ordering.first.operation.equals("stop")) {
            ActionReachability.bypass(graph, ordering.first, fence);
          }
        }
      }
    }
  }
}
