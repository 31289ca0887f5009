package ha.policy.ordering;

import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;

/**
 * Phase: stops a VM on the spare nodes whose probe failed or got no answer. These stops are added
 * after the propagation, so that they restart neither the running VM nor the resources that depend
 * on it.
 */
public final class SpareStops {
  private SpareStops() {}

  public static void create(ActionGraph graph) {
    for (Resource vm : graph.facts.primitives) {
      for (Node node : vm.doubtful) {
        // Any other node is fenced, and starts wait for that.
        if (node.sound() && (vm.managed || vm.held != null)) {
          stop(graph, vm, node);
        }
      }
    }
  }

  private static void stop(ActionGraph graph, Resource vm, Node node) {
    Action stop = graph.operation(vm, "stop", node);
    stop.require(Reason.of("failed", "the state of " + vm + " on " + node + " is unknown"));
    graph.order(List.of(stop), graph.actions(vm, "start"));
    graph.order(List.of(stop), graph.actions(vm, "migrate_to"));
    for (Action other : graph.actions()) {
      if (other.node == node && mayAffectCopy(other, node)) {
        graph.order(stop, other);
      }
    }
  }

  private static boolean mayAffectCopy(Action action, Node node) {
    return action.kind == Action.Kind.RELEASE
        || (action.resource != null
            && !action.resource.doubtful.contains(node)
            && List.of("stop", "demote", "promote").contains(action.operation));
  }
}
