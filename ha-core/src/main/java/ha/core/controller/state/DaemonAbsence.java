package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.DrbdVolumes;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;

/**
 * A node whose daemon has exited while its resources keep running, as in a restart during
 * maintenance. These resources are unmanaged until the node returns or is off. If the maintenance
 * override expires first, the node is treated as lost and fenced.
 */
public final class DaemonAbsence {
  private DaemonAbsence() {}

  /** Whether the daemon has left and resources still run on the node. */
  public static boolean is(NodeFact node) {
    return node.standing() == Standing.LEFT && !node.keeps().isEmpty();
  }

  /**
   * The volumes that a node in maintenance mode cannot promote once its daemon has stopped. A
   * volume that allows two primaries is excluded, because an administrator can promote it at any
   * time.
   *
   * @param history the history of the node, on which no operation may be in flight
   */
  public static List<ResourceId> secondaries(
      NodeName node, NodeHistory history, ControllerView view) {
    if (view.record().maintenance(node).isEmpty()
        || view.record().inMaintenance(view.definitions())) {
      return List.of();
    }
    IndexedDefinitions indexed = view.indexed().orElseThrow();
    return history.active().stream()
        .map(instance -> new ResourceId(instance.base()))
        .distinct()
        .filter(id -> indexed.primitive(id).filter(DrbdVolumes::isOne).isPresent())
        .filter(id -> indexed.promotedMax(id.value()) == 1)
        .filter(id ->
            history.states(id).stream()
                .allMatch(state -> !state.mayBePromoted() && state.failure().isEmpty()))
        .toList();
  }

  /** Whether the node should have been back by now. */
  public static boolean isOverdue(ClusterRecord record, NodeName node, Instant at) {
    return is(record.node(node))
        && record.maintenance(node).filter(order -> !order.override().isActiveAt(at)).isPresent();
  }

  /** Whether the override limits a current absence, and so must be kept after it expires. */
  public static boolean isBoundedBy(OperatorOverride order, ClusterRecord record) {
    return order instanceof OperatorOverride.NodeMaintenance maintenance
        && is(record.node(maintenance.node()));
  }
}
