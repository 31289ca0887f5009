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

/** Who waits for whom among what is planned. */
final class Waits {
  private Waits() {}

  /** What waits for the action, directly or not, and itself. */
  static Set<Action> after(Action action) {
    return reached(action, Ordering::binds);
  }

  /** What is not done unless the action is: what waits for it, and what must be with it. */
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
   * Where {@code action} brings about {@code end}, it cannot wait for what waits for {@code end}:
   * instead it waits for whatever else that waits for.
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

  /** By age, so that the order in which a set lists its elements does not count. */
  static List<Action> sorted(Collection<Action> actions) {
    return actions.stream().sorted((a, b) -> Integer.compare(a.id, b.id)).toList();
  }
}
