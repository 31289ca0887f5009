package ha.policy.ordering;

import ha.model.Role;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Edge.Effect;
import ha.policy.actions.Milestones;
import ha.policy.facts.Resource;
import ha.policy.placement.Colocation;
import java.util.List;
import java.util.Optional;

/** Phase: what must be with another cannot run when it turns out that the other cannot. */
public final class Dependents {
  private Dependents() {}

  public static void link(ActionGraph graph) {
    for (Colocation c : graph.places.colocations) {
      if (c.mandatory() && c.kind().equals("colocation")) {
        boolean promoted = c.primaryRole().equals(Optional.of(Role.PROMOTED));
        link(graph, c, promoted ? "promote" : "start");
      }
    }
  }

  private static void link(ActionGraph graph, Colocation c, String operation) {
    String blocked = c.ofPromoted() ? "promote" : "start";
    Resource primary = c.primary();
    if (primary.isMultiple()
        && primary.primitives().stream().anyMatch(member -> heldBack(graph, member))) {
      return;
    }
    List<Action> firsts =
        primary.isPrimitive()
            ? graph.actions(primary, operation)
            : graph.actions(primary, Milestones.end(operation));
    for (Action first : firsts) {
      if (primary.isPrimitive() && first.node == null) {
        continue;
      }
      for (Resource dependent : c.dependent().primitives()) {
        for (Action then : graph.actions(dependent, blocked)) {
          graph.order(first, then, c.id(), c.position(), Effect.NEEDS_FIRST, Effect.UNORDERED);
        }
      }
    }
  }

  /** An instance of a cloned group is there as far as its members may run, which is meant so. */
  private static boolean heldBack(ActionGraph graph, Resource member) {
    Resource group = member.parent;
    return graph.assigned(member) == null
        && group != null
        && group.isGroup()
        && graph.placeOf(group) != null;
  }
}
