package ha.policy.actions;

import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Phase: unfences nodes, because some fence devices must explicitly grant disk access. The devices,
 * and resources that require unfencing, are probed and started only afterward.
 */
public final class Unfencing {
  private static final String DONE = "#node-unfenced";

  /** The reason's rule name if unfencing is repeated only because the configuration changed. */
  public static final String CHANGED = "unfenced-otherwise";

  private final ActionGraph graph;
  private final Map<Node, Action> unfences = new LinkedHashMap<>();

  private Unfencing(ActionGraph graph) {
    this.graph = graph;
  }

  public static void create(ActionGraph graph) {
    if (!graph.facts.unfences) {
      return;
    }
    Unfencing unfencing = new Unfencing(graph);
    graph.redefinitions.unfences.keySet().forEach(unfencing::of);
    for (Action action : List.copyOf(graph.actions())) {
      Resource r = action.resource;
      Node node = action.node;
      boolean begins = action.operation.equals("start") || action.operation.equals("monitor");
      if (r != null
          && node != null
          && r.isPrimitive()
          && begins
          && action.interval.isZero()
          && action.kind == Action.Kind.OPERATION
          && (r.isFenceDevice() || r.requires == Resource.Requires.UNFENCING)) {
        unfencing.before(action, r, node);
      }
    }
    unfencing.stopsFirst();
  }

  private void before(Action action, Resource r, Node node) {
    if (!node.sound() || node.shutdown || !graph.facts.canFence(node)) {
      return;
    }
    Action unfence = of(node);
    if (action.operation.equals("start")) {
      graph.order(unfence, action, Flag.THEN_TOO);
    } else {
      graph.order(unfence, action);
    }
    if (!done(node)) {
      unfence.require(Reason.of("unfencing", r + " needs " + node + " to be unfenced"));
    }
  }

  private static boolean done(Node node) {
    return !node.attributes.getOrDefault(DONE, "0").equals("0");
  }

  private Action of(Node node) {
    return unfences.computeIfAbsent(node, this::unfence);
  }

  private Action unfence(Node node) {
    Action unfence = graph.make(Action.Kind.UNFENCE, null, "on", Duration.ZERO, node);
    unfence.fenceMode = FenceMode.ON;
    Reason why = graph.redefinitions.unfences.get(node);
    if (why != null) {
      unfence.require(why);
    } else if (done(node) && UnfencingDevices.changed(graph, node)) {
      unfence.require(
          Reason.of(CHANGED, "the fence devices have changed since " + node + " was unfenced"));
    }
    return unfence;
  }

  private void stopsFirst() {
    for (Resource r : graph.facts.primitives) {
      if (r.requires == Resource.Requires.UNFENCING) {
        for (Action stop : graph.actions(r, "stop")) {
          Action unfence = unfences.get(stop.node);
          if (unfence != null) {
            graph.order(stop, unfence);
          }
        }
      }
    }
  }
}
