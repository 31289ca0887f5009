package ha.policy.ordering;

import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Reachability queries on the planned actions. */
final class ActionReachability {
  private ActionReachability() {}

  /** The action and all of its direct and indirect successors. */
  static Set<Action> after(Action action) {
    return reached(action, Ordering::binds);
  }

  /** The actions that cannot run without this one: its successors and colocated dependents. */
  static Set<Action> without(Action action) {
    return reached(
        action,
        ordering ->
            ordering.binds()
                || (ordering.has(Ordering.Flag.NEEDS_FIRST) && ordering.then.planned()));
  }

  private static Set<Action> reached(Action action, Predicate<Ordering> follows) {
    Set<Action> seen = new HashSet<>(Set.of(action));
    Deque<Action> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      for (Ordering ordering : open.remove().outgoing) {
        if (follows.test(ordering) && seen.add(ordering.then)) {
          open.add(ordering.then);
        }
      }
    }
    return seen;
  }

  /**
   * Because {@code action} causes {@code end}, it cannot wait for successors of {@code end}. Makes
   * it wait for their other predecessors instead.
   */
  static void bypass(ActionGraph graph, Action action, Action end) {
    Set<Action> late = after(end);
    Set<Action> before = new HashSet<>();
    Set<Action> seen = new HashSet<>(Set.of(action, end));
    Deque<Action> open = new ArrayDeque<>();
    for (Ordering ordering : List.copyOf(action.incoming)) {
      if (ordering.binds() && late.contains(ordering.first)) {
        graph.waive(ordering);
        if (seen.add(ordering.first)) {
          open.add(ordering.first);
        }
      }
    }
    while (!open.isEmpty()) {
      for (Ordering ordering : open.remove().incoming) {
        if (ordering.binds() && seen.add(ordering.first)) {
          (late.contains(ordering.first) ? open : before).add(ordering.first);
        }
      }
    }
    sorted(before).forEach(first -> graph.order(first, action));
  }

  /** Sorts by creation order, so that the plan does not depend on set iteration order. */
  static List<Action> sorted(Collection<Action> actions) {
    return actions.stream().sorted((a, b) -> Integer.compare(a.id, b.id)).toList();
  }
}
