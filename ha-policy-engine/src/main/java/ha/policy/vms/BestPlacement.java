package ha.policy.vms;

import ha.policy.vms.VmProblem.Choice;
import java.util.List;

/** Remembers the best reachable assignment that a search has visited. */
final class BestPlacement {
  private final Assignment current;
  private List<Choice> choices;
  private long[] cost;

  /** The best one that lacks only an order of its migrations. */
  private List<Choice> unreachable;

  private long[] unreachableCost;

  BestPlacement(Assignment current) {
    this.current = current;
    choices = current.choices();
    cost = current.cost();
    unreachable = choices;
    unreachableCost = cost;
  }

  /** Keeps the current assignment if it is the best so far, and returns whether it is. */
  boolean offer() {
    if (!current.isLegal() || !isBeaten()) {
      return false;
    }
    boolean reachable = MigrationOrder.of(current).isPresent();
    if (reachable) {
      choices = current.choices();
      cost = current.cost();
    }
    if (current.isCheaperThan(unreachableCost)) {
      unreachable = current.choices();
      unreachableCost = current.cost();
    }
    return reachable;
  }

  /** Whether the current assignment would be better, if it were legal and reachable. */
  boolean isBeaten() {
    return current.isCheaperThan(cost);
  }

  void restore() {
    current.setAll(choices);
  }

  /** Equals the best placement unless a better one has no order. */
  List<Choice> wanted() {
    return unreachable;
  }
}
