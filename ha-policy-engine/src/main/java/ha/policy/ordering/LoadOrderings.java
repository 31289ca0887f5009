package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.ClusterOptions.PlacementStrategy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.placement.VmSteps.VmStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Phase: on each node, stops that free capacity run before starts that need it. An ordering that
 * would create a cycle is omitted.
 */
public final class LoadOrderings {
  private LoadOrderings() {}

  public static void apply(ActionGraph graph) {
    if (graph.facts.options.strategy() == PlacementStrategy.DEFAULT) {
      return;
    }
    Set<Resource> typed =
        graph.places.vmSteps().steps().stream().map(VmStep::vm).collect(Collectors.toSet());
    for (Node node : graph.facts.nodes) {
      List<Action> leaving = new ArrayList<>();
      List<Action> coming = new ArrayList<>();
      for (Resource r : graph.facts.primitives) {
        if (!r.utilization.isEmpty()) {
          graph.actions(r, "stop").stream()
              .filter(stop -> stop.node == node && stop.planned())
              .forEach(leaving::add);
          arrival(graph, r, node, coming);
        }
      }
      for (Action stop : leaving) {
        for (Action begin : coming) {
          // The placement has ordered the typed VMs among themselves.
          boolean ordered = typed.contains(stop.resource) && typed.contains(begin.resource);
          if (stop.resource != begin.resource
              && !ordered
              && !ActionReachability.after(begin).contains(stop)) {
            graph.order(stop, begin);
          }
        }
      }
    }
  }

  /** Collects the actions that claim capacity on the node: starts and incoming migrations. */
  private static void arrival(ActionGraph graph, Resource r, Node node, List<Action> coming) {
    for (Action start : graph.actions(r, "start")) {
      if (start.node == node && start.planned()) {
        Action sending = graph.migrating.contains(r) ? graph.action(r, "migrate_to", null) : null;
        coming.add(start);
        if (sending != null) {
          coming.add(sending);
        }
      }
    }
  }
}
