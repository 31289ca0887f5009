package ha.policy.ordering;

import ha.model.NodeName;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.model.plan.ResourceProblems.ResourceMultipleActive;
import ha.model.plan.SecondCopy;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;
import java.util.stream.Stream;

/**
 * Phase: stops a resource on the spare nodes whose probe found a second copy. For a VM, a probe
 * that failed or got no answer is enough. These stops are added after the propagation, so that they
 * restart neither the original nor the resources that depend on it.
 */
public final class SpareStops {
  private SpareStops() {}

  public static void create(ActionGraph graph) {
    for (Resource r : graph.facts.primitives) {
      for (Node node : r.doubtful) {
        // Any other node is fenced, and starts wait for that.
        if (node.sound() && (r.managed || r.held != null)) {
          stop(graph, r, node);
        }
      }
    }
  }

  private static void stop(ActionGraph graph, Resource r, Node node) {
    Action stop = graph.operation(r, "stop", node);
    if (r.secondCopies.contains(node)) {
      stopSecondCopy(graph, r, node, stop);
    } else {
      stop.require(Reason.of("failed", "the state of " + r + " on " + node + " is unknown"));
    }
    graph.order(List.of(stop), graph.actions(r, "start"));
    graph.order(List.of(stop), graph.actions(r, "migrate_to"));
    for (Action other : graph.actions()) {
      if (other.node == node && mayAffectCopy(other, node)) {
        graph.order(stop, other);
      }
    }
  }

  private static void stopSecondCopy(ActionGraph graph, Resource r, Node node, Action stop) {
    stop.require(Reason.of("multiple-active", "a second copy of " + r + " runs on " + node));
    stop.tell(SecondCopy.VARIABLE, "true");
    List<NodeName> nodes =
        Stream.concat(r.active.stream(), Stream.of(node)).map(one -> one.name).toList();
    graph.facts.error(
        r, null, new ResourceMultipleActive(r.id, nodes, MultipleActive.STOP_UNEXPECTED));
    if (r.pendingNode == null && staysInPlace(graph, r)) {
      confirmOriginal(graph, r, stop);
    }
    Resource group = r.parent;
    if (group != null) {
      group.children.stream()
          .takeWhile(member -> member != r)
          .filter(earlier -> earlier.doubtful.contains(node) && earlier.managed)
          .forEach(earlier -> graph.order(stop, graph.operation(earlier, "stop", node)));
    }
  }

  private static boolean staysInPlace(ActionGraph graph, Resource r) {
    return graph.assigned(r) == r.current()
        && graph.actions(r, "start").stream().noneMatch(start -> start.required);
  }

  /** After a migration outside the cluster, the copy is the only one, and must not be stopped. */
  private static void confirmOriginal(ActionGraph graph, Resource r, Action stop) {
    for (Action monitor : graph.actions(r)) {
      if (monitor.kind == Action.Kind.OPERATION
          && monitor.operation.equals("monitor")
          && monitor.node == r.current()
          && !monitor.interval.isZero()) {
        monitor.require(Reason.of("recurring", r + " must still run on " + monitor.node));
        graph.order(monitor, stop);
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
