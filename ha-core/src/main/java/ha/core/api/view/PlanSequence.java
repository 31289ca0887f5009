package ha.core.api.view;

import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sorts the decisions of a plan by the time at which they take effect. */
final class PlanSequence {
  private PlanSequence() {}

  static List<Decision> of(Plan plan) {
    int[] stages = stages(plan);
    Map<List<Object>, Integer> stageOf = new HashMap<>();
    for (int i = 0; i < stages.length; i++) {
      if (plan.actions().get(i) instanceof PlannedAction.Operation action) {
        stageOf.merge(
            List.of(action.resource().base(), action.node(), action.operation()),
            stages[i],
            Math::min);
      }
    }
    return plan.decisions().stream()
        .sorted(Comparator.comparingInt(one -> stage(one, stageOf)))
        .toList();
  }

  /** The instance numbers of an anonymous clone differ between decisions and actions. */
  private static int stage(Decision decision, Map<List<Object>, Integer> stageOf) {
    return Stream.concat(decision.from().stream(), decision.to().stream())
        .flatMap(node ->
            operations(decision.kind()).stream()
                .map(name -> List.<Object>of(decision.resource().base(), node, name)))
        .mapToInt(key -> stageOf.getOrDefault(key, Integer.MAX_VALUE))
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  private static List<String> operations(Decision.Kind kind) {
    return switch (kind) {
      case START, STOP, RESTART, RECOVER, MOVE -> List.of("stop", "start");
      case MIGRATE -> List.of("migrate_to");
      case PROMOTE -> List.of("promote");
      case DEMOTE, RE_PROMOTE -> List.of("demote");
      case STAY, REMAIN_STOPPED, RELOAD -> List.of();
    };
  }

  /** For each action, the length of the longest chain of actions that must precede it. */
  private static int[] stages(Plan plan) {
    int[] stages = new int[plan.actions().size()];
    int[] open = new int[stages.length];
    plan.orders().forEach(order -> open[order.after()]++);
    Map<Integer, List<Plan.Ordering>> successors =
        plan.orders().stream().collect(Collectors.groupingBy(Plan.Ordering::before));
    Deque<Integer> ready =
        new ArrayDeque<>(
            IntStream.range(0, open.length).filter(i -> open[i] == 0).boxed().toList());
    while (!ready.isEmpty()) {
      for (Plan.Ordering order : successors.getOrDefault(ready.remove(), List.of())) {
        stages[order.after()] = Math.max(stages[order.after()], stages[order.before()] + 1);
        if (--open[order.after()] == 0) {
          ready.add(order.after());
        }
      }
    }
    return stages;
  }
}
