package ha.model.plan;

import java.util.List;

/**
 * The planned actions and their reasons. The same configuration, snapshot and time give the same
 * plan on every node, byte for byte.
 *
 * @param placement where every instance is when all actions have succeeded
 * @param decisions what changes for each instance, including "stays", with its reason
 * @param actions numbered from 0 by their place in the list
 * @param orders which action must have finished before which may begin
 * @param problems the obstacles and their fixes
 */
public record Plan(
    List<Placement> placement,
    List<Decision> decisions,
    List<PlannedAction> actions,
    List<Ordering> orders,
    List<Problem> problems) {
  public static final Plan EMPTY = new Plan(List.of(), List.of(), List.of(), List.of(), List.of());

  public Plan {
    placement = List.copyOf(placement);
    decisions = List.copyOf(decisions);
    actions = List.copyOf(actions);
    orders = List.copyOf(orders);
    problems = List.copyOf(problems);
  }

  /**
   * {@code before} must have succeeded before {@code after} begins; both index {@link #actions}.
   */
  public record Ordering(int before, int after) {}
}
