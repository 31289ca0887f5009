package ha.policy.actions;

import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.Resource;

/** Orders the parts of a bundle. */
public final class BundleActions {
  private BundleActions() {}

  /** Orders addresses before containers, and the child within the milestones of the bundle. */
  public static void order(ActionGraph graph, Resource bundle) {
    for (BundleReplica replica : graph.facts.bundles.of(bundle)) {
      replica.address().ifPresent(address -> address(graph, address, replica.container()));
    }
    bundle.children.stream()
        .filter(Resource::isClone)
        .forEach(clone -> child(graph, bundle, clone));
  }

  private static void address(ActionGraph graph, Resource address, Resource container) {
    graph.order(
        graph.actions(address, "start"), graph.actions(container, "start"), Flag.NEEDS_FIRST);
    graph.order(graph.actions(container, "stop"), graph.actions(address, "stop"));
  }

  private static void child(ActionGraph graph, Resource bundle, Resource clone) {
    for (String operation : Milestones.operations(bundle.promotable)) {
      graph.order(
          graph.milestone(bundle, operation), graph.milestone(clone, operation), Flag.FIRST_TOO);
      Action done = clone.notify ? graph.notified(clone, operation) : graph.end(clone, operation);
      graph.order(done, graph.end(bundle, operation), Flag.THEN_TOO);
    }
  }

  /**
   * A container starts only after it is probed on its node. With one replica per node, it also
   * waits for the probes of the other containers. Its connection is probed after the start.
   */
  public static void orderProbes(ActionGraph graph) {
    for (BundleReplica replica : graph.facts.bundles.all()) {
      for (Action probe : graph.actions(replica.connection().stream().toList(), "monitor")) {
        afterContainer(graph, replica.container(), probe);
      }
      if (replica.bundle().limits.perNode() == 1) {
        beforeOthers(graph, replica);
      }
    }
  }

  private static void afterContainer(ActionGraph graph, Resource container, Action probe) {
    Action start = StartActions.of(graph, container);
    if (container.active.isEmpty() || start.runnable) {
      graph.order(start, probe, Flag.NEEDS_FIRST);
    }
  }

  private static void beforeOthers(ActionGraph graph, BundleReplica replica) {
    for (Action probe : graph.actions(replica.container(), "monitor")) {
      for (BundleReplica other : graph.facts.bundles.of(replica.bundle())) {
        Action start = StartActions.of(graph, other.container());
        boolean same = start.node == probe.node || start.node == null;
        if (other.number() != replica.number() && same) {
          graph.order(probe, start);
        }
      }
    }
  }
}
