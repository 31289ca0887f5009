package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import java.time.Instant;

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
