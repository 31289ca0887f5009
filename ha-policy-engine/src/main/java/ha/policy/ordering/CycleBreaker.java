package ha.policy.ordering;

import ha.model.plan.PlacementProblems.OrderingCycle;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Phase: breaks ordering cycles, which would deadlock the plan. It removes one optional ordering
 * per cycle, preferring those that follow a probe, then those that follow a stop or demotion. The
 * rest of the cycle still serializes the two actions.
 */
public final class CycleBreaker {
  private final ActionGraph graph;

  /** Marks the actions in a cycle or between two cycles, by action ID. */
  private final boolean[] core;

  private CycleBreaker(ActionGraph graph) {
    this.graph = graph;
    this.core = new boolean[graph.actions().size()];
  }

  /** Breaks cycles where possible, and blocks the actions of the remaining ones. */
  public static void breakCycles(ActionGraph graph) {
    CycleBreaker breaker = new CycleBreaker(graph);
    while (breaker.findCore()) {
      breaker.weakest().ifPresentOrElse(graph::waive, breaker::blockUnbreakable);
    }
  }

  /**
   * Reports an unbreakable cycle and blocks its actions and their dependents. The rest of the plan
   * still runs.
   */
  private void blockUnbreakable() {
    List<Action> circle = cycle();
    OrderingCycle cycle = new OrderingCycle(circle.stream().map(Action::describe).toList());
    graph.facts.error(circle.getFirst().resource, null, cycle);
    Reason obstacle = Reason.of("circle", cycle.text());
    ActionReachability.without(circle.getFirst()).forEach(action -> action.forbid(obstacle));
  }

  /** Computes {@link #core} and returns whether it contains any action. */
  private boolean findCore() {
    for (Action action : graph.actions()) {
      core[action.id] = action.planned();
    }
    peel(true);
    peel(false);
    for (boolean left : core) {
      if (left) {
        return true;
      }
    }
    return false;
  }

  private void peel(boolean fromStart) {
    int[] waits = new int[core.length];
    Deque<Action> open = new ArrayDeque<>();
    for (Action action : graph.actions()) {
      if (core[action.id]) {
        waits[action.id] = count(fromStart ? action.incoming : action.outgoing);
        if (waits[action.id] == 0) {
          open.add(action);
        }
      }
    }
    while (!open.isEmpty()) {
      Action action = open.remove();
      List<Ordering> orderings = fromStart ? action.outgoing : action.incoming;
      for (int i = 0; i < orderings.size(); i++) {
        Ordering ordering = orderings.get(i);
        Action other = fromStart ? ordering.then : ordering.first;
        if (within(ordering) && --waits[other.id] == 0) {
          open.add(other);
        }
      }
      core[action.id] = false;
    }
  }

  private int count(List<Ordering> orderings) {
    int count = 0;
    for (int i = 0; i < orderings.size(); i++) {
      if (within(orderings.get(i))) {
        count++;
      }
    }
    return count;
  }

  /** Equivalent to {@link Ordering#binds} within the core, where all actions are planned. */
  private boolean within(Ordering ordering) {
    return core[ordering.first.id] && core[ordering.then.id] && !ordering.has(Flag.UNORDERED);
  }

  private List<Action> inCore() {
    return graph.actions().stream().filter(action -> core[action.id]).toList();
  }

  private Optional<Ordering> weakest() {
    return inCore().stream()
        .flatMap(action -> action.outgoing.stream())
        .filter(ordering -> within(ordering) && ordering.has(Flag.GIVES_WAY) && inCycle(ordering))
        .min(
            Comparator.comparing((Ordering ordering) -> !ordering.first.operation.equals("monitor"))
                .thenComparing(ordering -> !endsSomething(ordering.first))
                .thenComparingInt(ordering -> ordering.first.id)
                .thenComparingInt(ordering -> ordering.then.id));
  }

  /** Whether removing this ordering helps to break a cycle. */
  private static boolean inCycle(Ordering ordering) {
    boolean onlyOne =
        ordering.first.outgoing.stream()
            .filter(other -> other.then == ordering.then && other.binds())
            .allMatch(other -> other.has(Flag.GIVES_WAY));
    return onlyOne && ActionReachability.after(ordering.then).contains(ordering.first);
  }

  private static boolean endsSomething(Action action) {
    return switch (action.operation) {
      case "stop", "stopped", "stopped-told", "demote", "demoted", "demoted-told" -> true;
      default -> false;
    };
  }

  /** The actions of one unbreakable cycle, in dependency order. */
  private List<Action> cycle() {
    List<Action> path = new ArrayList<>();
    Action next = inCore().getFirst();
    while (!path.contains(next)) {
      path.add(next);
      next =
          ActionReachability.sorted(
                  next.incoming.stream()
                      .filter(this::within)
                      .map(ordering -> ordering.first)
                      .toList())
              .getFirst();
    }
    return path.subList(path.indexOf(next), path.size()).reversed();
  }
}
