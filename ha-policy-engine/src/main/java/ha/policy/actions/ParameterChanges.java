package ha.policy.actions;

import ha.model.plan.Reason;
import ha.model.snapshot.OperationRecord;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.Node;
import ha.policy.facts.OperationOptions;
import ha.policy.facts.ParameterComparison;
import ha.policy.facts.ParameterComparison.Verdict;
import ha.policy.facts.RecurringOperations;
import ha.policy.facts.Resource;
import java.util.Set;

/**
 * Phase: restarts resources whose parameters have changed, or reloads them if the agent supports
 * that. Changed recurring operations are rescheduled.
 */
public final class ParameterChanges {
  private static final Set<String> CHECKED = Set.of("monitor", "start", "promote", "migrate_from");

  private final ActionGraph graph;

  private ParameterChanges(ActionGraph graph) {
    this.graph = graph;
  }

  public static void apply(ActionGraph graph) {
    ParameterChanges changes = new ParameterChanges(graph);
    for (DecisionFacts.History history : graph.facts.histories) {
      Resource r = history.resource();
      Node node = history.node();
      boolean concerned =
          !r.orphan
              && r.active.contains(node)
              && (node.availableFor(r) || node.maintenance)
              && history.agent().equals(r.agent());
      if (concerned) {
        for (OperationRecord op : history.life()) {
          changes.compare(history, op);
        }
      }
    }
  }

  private void compare(DecisionFacts.History history, OperationRecord op) {
    Resource r = history.resource();
    Node node = history.node();
    if (!CHECKED.contains(op.operation()) || op.given().parametersDigest().isEmpty()) {
      return;
    }
    boolean recurs = !op.interval().isZero();
    if (recurs && OperationOptions.find(r, op.operation(), op.interval()).isEmpty()) {
      return;
    }
    Verdict verdict = verdict(history, op);
    if (verdict == Verdict.SAME || isTakenOver(history, op)) {
      return;
    }
    HistoryCleanup.changed(graph, r, node);
    Reason why = Reason.of("definition", "the configuration of " + r.base() + " has changed");
    if (r.isFenceDevice() && graph.facts.unfences) {
      graph.redefinitions.unfences.putIfAbsent(node, why);
    }
    if (verdict == Verdict.OTHER && recurs) {
      graph.redefinitions.repeated.add(
          RecurringOperations.key(r, op.operation(), op.interval().toMillis(), node));
    } else if (verdict == Verdict.OTHER
        && !op.given().restartDigest().isEmpty()
        && r.pendingStart == null) {
      graph.redefinitions.reloads.putIfAbsent(r, why);
    } else {
      graph.redefinitions.restarts.putIfAbsent(r, why);
    }
  }

  /**
   * Whether a reload has already applied the current parameters. The start record has the
   * parameters of the last reload, including those specific to the reload operation.
   */
  private boolean isTakenOver(DecisionFacts.History history, OperationRecord op) {
    return op.interval().isZero()
        && history.life().stream()
            .filter(other -> other.operation().equals(Reloads.RELOAD))
            .filter(
                reload -> reload.given().parametersDigest().equals(op.given().parametersDigest()))
            .anyMatch(reload -> verdict(history, reload) == Verdict.SAME);
  }

  private Verdict verdict(DecisionFacts.History history, OperationRecord op) {
    Resource r = history.resource();
    return ParameterComparison.of(graph.facts, r, history.node(), op, graph.hostOf(r));
  }
}
