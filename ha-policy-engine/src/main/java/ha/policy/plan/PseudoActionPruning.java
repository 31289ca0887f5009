package ha.policy.plan;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Removes pseudo actions that have no predecessor or no successor. */
final class PseudoActionPruning {
  private final boolean[] in;

  private PseudoActionPruning(ActionGraph graph) {
    in = new boolean[graph.actions().size()];
    graph.actions().forEach(a -> in[a.id] = a.planned());
  }

  static List<Action> planned(ActionGraph graph) {
    PseudoActionPruning pruning = new PseudoActionPruning(graph);
    ArrayDeque<Action> open = new ArrayDeque<>(graph.actions());
    while (!open.isEmpty()) {
      Action action = open.remove();
      if (pruning.in[action.id]
          && action.pseudo
          && action.kind != Action.Kind.FENCE
          && !pruning.endsWithGuest(action)
          && !(pruning.waits(action) && pruning.awaited(action))) {
        pruning.in[action.id] = false;
        action.incoming.forEach(ordering -> open.add(ordering.first));
        action.outgoing.forEach(ordering -> open.add(ordering.then));
      }
    }
    List<Action> planned = new ArrayList<>(graph.actions().size());
    for (Action action : graph.actions()) {
      if (pruning.in[action.id]) {
        planned.add(action);
      }
    }
    return planned;
  }

  /** Operations implied by a guest fence stay, because no real action shows their effect. */
  private boolean endsWithGuest(Action action) {
    return action.kind == Action.Kind.OPERATION
        && action.incoming.stream()
            .anyMatch(e -> in[e.first.id] && e.first.kind == Action.Kind.FENCE && e.first.pseudo);
  }

  private boolean waits(Action action) {
    for (Ordering ordering : action.incoming) {
      if (in[ordering.first.id] && !ordering.has(Ordering.Flag.UNORDERED)) {
        return true;
      }
    }
    return false;
  }

  private boolean awaited(Action action) {
    for (Ordering ordering : action.outgoing) {
      if (in[ordering.then.id] && !ordering.has(Ordering.Flag.UNORDERED)) {
        return true;
      }
    }
    return false;
  }
}
