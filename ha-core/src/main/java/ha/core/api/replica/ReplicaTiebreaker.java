package ha.core.api.replica;

import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.Priorities;
import ha.core.controller.state.ReplicaFitness;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.NodeDefinition;
import ha.model.history.InstanceState;
import java.util.Comparator;

/**
 * Chooses which of two members continues when their replicas or lock managers are disconnected. The
 * result does not depend on which member asks.
 */
record ReplicaTiebreaker(ApiView situation, Definitions definitions) {

  /**
   * If the volume has two primaries because of a migration, the node that runs the VM wins.
   * Otherwise a replica that can complete writes wins.
   */
  boolean keepsVolume(ResourceId volume, NodeName node, NodeName peer) {
    ResourceId vm = MigrationVolumes.of(definitions).get(volume);
    if (vm != null) {
      int order = Integer.compare(vmPresence(vm, node, peer), vmPresence(vm, peer, node));
      if (order != 0) {
        return order > 0;
      }
    }
    int order = fitness(volume, node).compareTo(fitness(volume, peer));
    return order != 0 ? order > 0 : wins(node, peer);
  }

  /**
   * The same for the choice of the server to fence, after a migration has failed to end. A VM on an
   * unfit replica could not continue, and restarts on the other server.
   */
  boolean survivesFence(ResourceId volume, NodeName node, NodeName peer) {
    if (hasOnlyFitReplica(volume, node, peer)) {
      return true;
    }
    return !hasOnlyFitReplica(volume, peer, node) && keepsVolume(volume, node, peer);
  }

  private boolean hasOnlyFitReplica(ResourceId volume, NodeName node, NodeName other) {
    return fitness(volume, node) == ReplicaFitness.FIT
        && ReplicaFitness.of(situation.record(), volume, other) == ReplicaFitness.UNFIT;
  }

  private ReplicaFitness fitness(ResourceId volume, NodeName node) {
    return situation.reports().containsKey(node)
        ? ReplicaFitness.of(situation.record(), volume, node)
        : ReplicaFitness.UNFIT;
  }

  /**
   * 2 if the node has reported the VM as running, 1 if the other node has sent it there, else 0.
   */
  private int vmPresence(ResourceId vm, NodeName node, NodeName other) {
    if (state(vm, node).role().filter(Role::isActive).isPresent()) {
      return 2;
    }
    return state(vm, other).isSent() ? 1 : 0;
  }

  private InstanceState state(ResourceId vm, NodeName node) {
    return InstanceState.of(
        situation.reports().getOrDefault(node, NodeReport.EMPTY).history().stream()
            .filter(result -> result.resource().equals(vm))
            .toList());
  }

  /** Compares the nodes by all their replicas, their active resources, preference and name. */
  boolean wins(NodeName node, NodeName peer) {
    return Comparator.<NodeName>comparingInt(
                one -> -ReplicaFitness.defects(situation.record(), one))
            .thenComparingLong(this::priority)
            .thenComparingInt(this::preference)
            .thenComparing(Comparator.reverseOrder())
            .compare(node, peer)
        > 0;
  }

  /** The number of active resources on a node plus their priorities. */
  private long priority(NodeName node) {
    NodeReport report = situation.reports().get(node);
    Priorities priorities = Priorities.in(definitions);
    return report == null
        ? 0
        : report.history().stream()
            .map(r -> r.resource().base())
            .distinct()
            .filter(base -> InstanceStates.of(report, base).runs())
            .mapToLong(base -> 1 + priorities.of(new ResourceId(base)))
            .sum();
  }

  private int preference(NodeName node) {
    NodeDefinition definition = definitions.nodes().get(node);
    return definition == null ? 0 : definition.preference();
  }
}
