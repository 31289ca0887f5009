package ha.cli.situation;

import ha.model.NodeName;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One line of a printed plan. Probes of one node with the same predecessors form one step.
 *
 * @param number starts at 1
 * @param node the node on which it runs, or empty
 * @param after a text with the numbers of the preceding steps, or empty
 * @param action the first action of the step
 */
record PlanStep(int number, String node, String what, String after, PlannedAction action) {
  /** How many actions are not shown as steps. */
  static int hidden(Plan plan, boolean everything) {
    return everything
        ? 0
        : (int) plan.actions().stream().filter(ActionDescriptions::isWatching).count();
  }

  /** The steps in topological order. */
  static List<PlanStep> of(PlanGraph graph, boolean everything) {
    int size = graph.actions().size();
    int[] numbers = new int[size]; // Each action's step number, or 0 if it is hidden.
    int[] firsts = new int[size];
    int[] sizes = new int[size + 1];
    Map<ProbeGroup, Integer> groups = new HashMap<>();
    int count = 0;
    for (int i = 0; i < size; i++) {
      PlannedAction action = graph.actions().get(i);
      if (!everything && ActionDescriptions.isWatching(action)) {
        continue;
      }
      Integer joined = null;
      if (!everything
          && action instanceof PlannedAction.Operation op
          && ActionDescriptions.isProbe(op)) {
        joined = groups.putIfAbsent(new ProbeGroup(op.node(), graph.before(i)), count + 1);
      }
      numbers[i] = joined == null ? ++count : joined;
      if (joined == null) {
        firsts[count - 1] = i;
      }
      sizes[numbers[i]]++;
    }
    SortedUnion union = new SortedUnion();
    int[][] standsFor = standsFor(graph, numbers, union);
    List<PlanStep> steps = new ArrayList<>(count);
    for (int number = 1; number <= count; number++) {
      int first = firsts[number - 1];
      PlannedAction action = graph.actions().get(first);
      String what =
          sizes[number] > 1
              ? "probe the resources (" + sizes[number] + " probes)"
              : ActionDescriptions.what(action);
      String after = words(union.of(graph.before(first), standsFor));
      steps.add(new PlanStep(number, node(action), what, after, action));
    }
    return steps;
  }

  /** Groups the probes of one node that have the same predecessors. */
  private static final class ProbeGroup {
    private final NodeName node;
    private final int[] before;

    ProbeGroup(NodeName node, int[] before) {
      this.node = node;
      this.before = before;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof ProbeGroup look
          && look.node.equals(node)
          && Arrays.equals(look.before, before);
    }

    @Override
    public int hashCode() {
      return 31 * node.hashCode() + Arrays.hashCode(before);
    }
  }

  private static String node(PlannedAction action) {
    return ActionDescriptions.node(action).map(NodeName::value).orElse("");
  }

  /** For each action the step that it is part of, or those that it waits for if it is not shown. */
  private static int[][] standsFor(PlanGraph graph, int[] numbers, SortedUnion union) {
    int[][] standsFor = new int[numbers.length][];
    for (int i = 0; i < numbers.length; i++) {
      standsFor[i] = numbers[i] > 0 ? new int[] {numbers[i]} : union.of(graph.before(i), standsFor);
    }
    return standsFor;
  }

  private static String words(int[] after) {
    if (after.length == 0) {
      return "";
    }
    StringBuilder words = new StringBuilder("after ");
    for (int i = 0; i < after.length; i++) {
      words.append(i == 0 ? "" : ", ").append(after[i]);
    }
    return words.toString();
  }
}
