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
 * Excuses starts whose dependency is in maintenance or on a node in maintenance, and therefore
 * keeps its last known state. The excuse applies from the time of planning: a command in transit
 * cannot be recalled when the maintenance ends, and the next plan corrects the result.
 */
final class LeftAlone {
  private final Blueprint blueprint;
  private final Duration maxCommandDelay;
  private final BiPredicate<String, NodeName> mayHold;

  /** The starts that were planned with this excuse, and until when their plan was current. */
  private final Map<Start, Long> untilNanos = new HashMap<>();

  private record Start(Need need, NodeName node) {}

  /**
   * @param maxCommandDelay the maximum time until a command is executed
   * @param mayHold whether a resource was started on a node and not seen stopped there since
   */
  LeftAlone(Blueprint blueprint, Duration maxCommandDelay, BiPredicate<String, NodeName> mayHold) {
    this.mayHold = mayHold;
    this.blueprint = blueprint;
    this.maxCommandDelay = maxCommandDelay;
  }

  /** Registers the current plan, which was made from {@code record}. */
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

  /** Whether a start on {@code node} may proceed without its dependency. */
  boolean excuses(Need need, NodeName node, ClusterRecord newest, long nowNanos) {
    Long until = untilNanos.get(new Start(need, node));
    boolean planned = until != null && until > nowNanos - maxCommandDelay.toNanos();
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
            .anyMatch(n -> record.maintenance(n).isPresent());
  }
}
