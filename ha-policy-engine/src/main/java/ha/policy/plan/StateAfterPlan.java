package ha.policy.plan;

import ha.model.Role;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes and roles of a primitive after all planned actions have succeeded. */
final class StateAfterPlan {
  private final ActionGraph graph;
  private final Set<Node> fenced = new HashSet<>();

  StateAfterPlan(ActionGraph graph) {
    this.graph = graph;
    for (Action action : graph.actions()) {
      if (action.kind == Action.Kind.FENCE && action.planned() && action.node != null) {
        fenced.add(action.node);
      }
    }
  }

  /** The resource's role on each node where it will be active. */
  Map<Node, Role> of(Resource r) {
    Map<Node, Role> after = new TreeMap<>((a, b) -> Integer.compare(a.index, b.index));
    for (Node node : r.active) {
      if (!planned(r, "stop", node) && !fenced.contains(node)) {
        after.put(node, planned(r, "demote", node) ? Role.UNPROMOTED : r.role);
      }
    }
    Node target = graph.assigned(r);
    if (target != null) {
      if (planned(r, "start", target) || planned(r, "migrate_from", target)) {
        after.put(target, r.startedRole());
      }
      if (planned(r, "promote", target) && after.containsKey(target)) {
        after.put(target, Role.PROMOTED);
      }
    }
    return after;
  }

  private boolean planned(Resource r, String operation, @Nullable Node node) {
    Action action = graph.action(r, operation, node);
    return action != null && action.planned();
  }
}
