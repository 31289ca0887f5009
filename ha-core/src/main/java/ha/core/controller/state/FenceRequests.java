package ha.core.controller.state;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a request to fence a node still applies. */
public final class FenceRequests {
  private FenceRequests() {}

  /** Whether the incarnation that the request was for has ended. */
  public static boolean isFulfilled(ClusterRecord record, NodeName name, OverrideFact order) {
    NodeFact node = record.node(name);
    Optional<Incarnation> meant =
        order.override() instanceof OperatorOverride.FenceWanted wanted
            ? wanted.life()
            : Optional.empty();
    boolean began =
        meant
            .map(incarnation -> node.incarnation().newerThan(incarnation))
            .orElseGet(() -> node.since().isAfter(order.since()));
    return (node.standing() == Standing.MEMBER && began)
        || (node.standing() == Standing.FENCED && !record.isFenceOrdered(name, node.incarnation()));
  }

  /**
   * With swapped devices a fence test powers off another node. If the test stayed requested, its
   * target would keep waiting for a fence, and two nodes would have no leader to correct the
   * devices.
   */
  public static boolean isInterruptedTest(ClusterRecord record, OverrideFact order, Instant now) {
    return order.override() instanceof OperatorOverride.FenceWanted wanted
        && order.requestsFenceTest()
        && record.nodes().entrySet().stream()
            .filter(node -> !node.getKey().equals(wanted.node()))
            .map(node -> node.getValue().since())
            .anyMatch(changed -> changed.isAfter(order.since()) && !changed.isAfter(now));
  }
}
