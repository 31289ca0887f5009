package ha.daemon.controller.state;

import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import java.time.Instant;

/**
 * A node whose daemon has left while what runs there goes on, as when the daemon is restarted in a
 * maintenance. Nobody touches any of it until the node is back or off. If that maintenance was to
 * end by itself and has, the node counts as lost from then on, and is fenced like any other.
 */
public final class DaemonAbsence {
  private DaemonAbsence() {}

  /** Whether the daemon has left, and something goes on there. */
  public static boolean is(NodeFact node) {
    return node.standing() == Standing.LEFT && !node.keeps().isEmpty();
  }

  /** Whether the node should have been back by now. */
  public static boolean isOverdue(ClusterRecord record, NodeName node, Instant at) {
    return is(record.node(node))
        && record
            .override("maintenance/" + node)
            .filter(order -> !order.override().isInForce(at))
            .isPresent();
  }

  /** Whether the order says how long an absence may last, so that it is needed after its end. */
  public static boolean isBoundedBy(OperatorOverride order, ClusterRecord record) {
    return order instanceof OperatorOverride.NodeMaintenance maintenance
        && is(record.node(maintenance.node()));
  }
}
