package ha.simulation.oracle;

import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Blueprint.Need;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * What somebody has in hand, or a node where it may be: it counts as what it was taken for. That
 * holds for a start from the moment when it is planned: an order that is on its way when the
 * maintenance ends cannot be called back, and the next plan puts right what came of it.
 */
final class LeftAlone {
  private final Blueprint blueprint;
  private final Duration underWay;
  private final BiPredicate<String, NodeName> mayHold;

  /** Starts that were planned on the strength of it, and until when such a plan was in force. */
  private final Map<Start, Long> untilNanos = new HashMap<>();

  private record Start(Need need, NodeName node) {}

  /**
   * Nothing is planned yet.
   *
   * @param underWay how long an order may take until it is carried out
   * @param mayHold whether a resource was started on a node, and not seen stopped there since
   */
  LeftAlone(Blueprint blueprint, Duration underWay, BiPredicate<String, NodeName> mayHold) {
    this.mayHold = mayHold;
    this.blueprint = blueprint;
    this.underWay = underWay;
  }

  /** From now on this plan counts, which was made on that record. */
  void decided(Plan plan, ClusterRecord record, long nowNanos) {
    untilNanos.replaceAll((start, until) -> Math.min(until, nowNanos));
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Operation o && o.operation().equals("start")) {
        blueprint.rules().stream()
            .filter(need -> need.then().equals(o.resource().base()))
            .filter(need -> isLeftAlone(need, o.node(), record))
            .forEach(need -> untilNanos.put(new Start(need, o.node()), Long.MAX_VALUE));
      }
    }
  }

  /** Whether a start on {@code node} may do without what it needs. */
  boolean excuses(Need need, NodeName node, ClusterRecord newest, long nowNanos) {
    Long until = untilNanos.get(new Start(need, node));
    boolean planned = until != null && until > nowNanos - underWay.toNanos();
    return planned || isLeftAlone(need, node, newest);
  }

  private boolean isLeftAlone(Need need, NodeName startsOn, ClusterRecord record) {
    String base = need.first();
    boolean itself =
        blueprint.definitions().resources().values().stream()
            .filter(r -> r.primitives().stream().anyMatch(p -> p.id().value().equals(base)))
            .anyMatch(r -> record.override("unmanaged/" + r.id()).isPresent());
    return itself
        || blueprint.nodes().stream()
            .filter(n -> (!need.sameNode() || n.equals(startsOn)) && mayHold.test(base, n))
            .anyMatch(n -> record.override("maintenance/" + n).isPresent());
  }
}
