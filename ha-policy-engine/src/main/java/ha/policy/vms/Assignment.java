package ha.policy.vms;

import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Claim;
import ha.policy.vms.VmProblem.Limit;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Vm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One choice for each VM, and the cost of them all. The cost is a list of terms in decreasing
 * importance. A change updates only the terms that it affects, because a search makes very many.
 */
final class Assignment {
  /** Rules and limits that an entering VM breaks. A placement is legal if there are none. */
  private static final int BROKEN = 0;

  private static final int BROKEN_BY = 1;

  /** The running VMs, for each priority and claim. */
  private static final int RUNNING = 2;

  // The remaining terms are counted from the end.
  private static final int VIOLATED_RULES = 6;
  private static final int EXCESS = 5;
  private static final int SCORE = 4;
  private static final int MOVES = 3;
  private static final int UNEVENNESS = 2;
  private static final int PROMOTIONS = 1;

  private static final int CLAIMS = 3;
  private static final int MIB_BITS = 20;

  final VmProblem problem;
  private final Choice[] chosen;
  private final long[] cost;
  private final int[] level;
  private final long[][] needs;
  private final Rule[][] rules;
  private final int[][] limitsOf;
  private final Limit[] limits;
  private final long[] used;
  private final int[] entering;

  /** Makes the memory of unequal servers comparable. */
  private final double[] weight;

  /** Every VM has its first choice. */
  Assignment(VmProblem problem) {
    this.problem = problem;
    List<Vm> vms = problem.vms();
    List<Integer> priorities =
        vms.stream().map(Vm::priority).distinct().sorted(Comparator.reverseOrder()).toList();
    level = vms.stream().mapToInt(vm -> priorities.indexOf(vm.priority())).toArray();
    cost = new long[RUNNING + CLAIMS * priorities.size() + VIOLATED_RULES];
    needs = new long[vms.size()][];
    Arrays.setAll(needs, v -> vms.get(v).needs().stream().mapToLong(Long::longValue).toArray());
    rules = rulesByVm(problem);
    limits = problem.limits().toArray(Limit[]::new);
    limitsOf = new int[problem.servers()][];
    Arrays.setAll(limitsOf, this::findLimits);
    used = problem.limits().stream().mapToLong(Limit::used).toArray();
    entering = new int[limits.length];
    weight = weights(problem);
    chosen = new Choice[vms.size()];
    Arrays.fill(chosen, Choice.OFF);
    for (int limit = 0; limit < limits.length; limit++) {
      countLimit(limit, 1);
    }
    for (int vm = 0; vm < chosen.length; vm++) {
      set(vm, vms.get(vm).choices().getFirst());
    }
  }

  private static Rule[][] rulesByVm(VmProblem problem) {
    List<List<Rule>> all = new ArrayList<>();
    problem.vms().forEach(_ -> all.add(new ArrayList<>()));
    for (Rule rule : problem.rules()) {
      all.get(rule.vm()).add(rule);
      all.get(rule.other()).add(rule);
    }
    return all.stream().map(own -> own.toArray(Rule[]::new)).toArray(Rule[][]::new);
  }

  private int[] findLimits(int server) {
    return IntStream.range(0, limits.length)
        .filter(limit -> limits[limit].server() == server)
        .toArray();
  }

  /** The servers count as equally large until all that can take a VM have a capacity. */
  private static double[] weights(VmProblem problem) {
    List<Limit> memory = problem.limits().subList(0, problem.servers());
    boolean known =
        problem.vms().stream()
            .flatMap(vm -> vm.choices().stream())
            .filter(Choice::runs)
            .allMatch(choice -> memory.get(choice.server()).capacity() != Limit.UNKNOWN);
    double mibPerGib = 1024;
    return memory.stream()
        .mapToDouble(limit -> known ? mibPerGib / Math.max(1, limit.capacity() >> MIB_BITS) : 1)
        .map(each -> problem.spreads() ? each : 0)
        .toArray();
  }

  Choice of(int vm) {
    return chosen[vm];
  }

  List<Choice> choices() {
    return List.of(chosen);
  }

  void setAll(List<Choice> choices) {
    for (int vm = 0; vm < chosen.length; vm++) {
      set(vm, choices.get(vm));
    }
  }

  void set(int vm, Choice choice) {
    count(vm, -1);
    chosen[vm] = choice;
    count(vm, 1);
  }

  private void count(int vm, int sign) {
    Choice choice = chosen[vm];
    for (Rule rule : rules[vm]) {
      countRule(rule, sign);
    }
    add(MOVES, (long) sign * choice.moves());
    if (!choice.runs()) {
      return;
    }
    cost[RUNNING + CLAIMS * level[vm] + rank(choice.claim())] -= sign;
    add(SCORE, -sign * choice.score());
    add(PROMOTIONS, choice.promotes() ? sign : 0);
    for (int limit : limitsOf[choice.server()]) {
      long need = needs[vm][limit];
      countLimit(limit, -1);
      used[limit] += sign * need;
      entering[limit] += choice.enters() && need > 0 ? sign : 0;
      countLimit(limit, 1);
    }
  }

  private static int rank(Claim claim) {
    return switch (claim) {
      case RESIDENT -> 0;
      case EVICTED -> 1;
      case STOPPED -> 2;
    };
  }

  private void countRule(Rule rule, int sign) {
    if (rule.bond() == VmProblem.Bond.SCORED) {
      add(SCORE, areOnOneServer(rule) ? (long) -sign * rule.score() : 0);
    } else if (isBroken(rule)) {
      cost[BROKEN] += sign;
    } else if (isViolated(rule)) {
      add(VIOLATED_RULES, sign);
    }
  }

  private void countLimit(int limit, int sign) {
    long excess = Math.max(0, -free(limit));
    if (excess > 0 && entering[limit] > 0) {
      cost[BROKEN] += sign;
      cost[BROKEN_BY] += sign * excess;
    } else if (limits[limit].typed()) {
      add(EXCESS, sign * excess);
    }
    if (limit < weight.length) {
      double mib = (double) (used[limit] >> MIB_BITS);
      add(UNEVENNESS, sign * (long) (mib * mib * weight[limit]));
    }
  }

  private void add(int fromEnd, long amount) {
    cost[cost.length - fromEnd] += amount;
  }

  private boolean areOnOneServer(Rule rule) {
    return chosen[rule.vm()].runs() && chosen[rule.vm()].server() == chosen[rule.other()].server();
  }

  /** Whether the rule does not get its way. That is permitted unless it {@link #isBroken}. */
  boolean isViolated(Rule rule) {
    boolean bothRun = chosen[rule.vm()].runs() && chosen[rule.other()].runs();
    return switch (rule.bond()) {
      case TOGETHER -> bothRun && !areOnOneServer(rule);
      case APART -> areOnOneServer(rule);
      case SCORED -> areOnOneServer(rule) != (rule.score() > 0);
      case NEEDS -> chosen[rule.vm()].runs() && !chosen[rule.other()].runs();
    };
  }

  /** Whether the placement itself would cause the violation of a mandatory rule. */
  boolean isBroken(Rule rule) {
    return switch (rule.bond()) {
      case TOGETHER, APART ->
          (chosen[rule.vm()].enters() || chosen[rule.other()].enters()) && isViolated(rule);
      case NEEDS -> isViolated(rule);
      case SCORED -> false;
    };
  }

  boolean isBroken(int limit) {
    return entering[limit] > 0 && free(limit) < 0;
  }

  long free(int limit) {
    return limits[limit].capacity() - used[limit];
  }

  long need(int vm, int limit) {
    return needs[vm][limit];
  }

  int[] limitsOf(int server) {
    return limitsOf[server];
  }

  Rule[] rulesOf(int vm) {
    return rules[vm];
  }

  int size() {
    return chosen.length;
  }

  List<Choice> choicesOf(int vm) {
    return problem.vms().get(vm).choices();
  }

  boolean isLegal() {
    return cost[BROKEN] == 0;
  }

  long score() {
    return -cost[cost.length - SCORE];
  }

  long[] cost() {
    return cost.clone();
  }

  /** Compares everything except legality. */
  boolean isCheaperThan(long[] other) {
    return Arrays.compare(cost, RUNNING, cost.length, other, RUNNING, cost.length) < 0;
  }

  boolean breaksLessThan(long[] other) {
    return Arrays.compare(cost, 0, RUNNING, other, 0, RUNNING) < 0;
  }

  /** The most important respect in which this assignment is worse than the other. */
  Obstacle.Drawback drawbackAgainst(long[] other) {
    int term = Arrays.mismatch(cost, other);
    return switch (term < 0 ? PROMOTIONS : cost.length - term) {
      case PROMOTIONS -> Obstacle.Drawback.NONE;
      case UNEVENNESS -> Obstacle.Drawback.MEMORY_LESS_EVEN;
      case MOVES -> Obstacle.Drawback.MORE_MOVES;
      case SCORE -> Obstacle.Drawback.LOWER_SCORE;
      case EXCESS, VIOLATED_RULES -> Obstacle.Drawback.VIOLATION;
      default -> Obstacle.Drawback.FEWER_RUNNING;
    };
  }

  /**
   * Whether some change of this VM could lower the cost. If that holds for none, all is optimal.
   */
  boolean mayGain(int vm) {
    Choice now = chosen[vm];
    List<Choice> choices = choicesOf(vm);
    if (choices.size() == 1) {
      return false;
    } else if (now.step() != VmProblem.Step.STAY) {
      return true;
    }
    for (Choice other : choices) {
      if (other.runs() && other.score() > now.score()) {
        return true;
      }
    }
    for (Rule rule : rules[vm]) {
      if (isViolated(rule)) {
        return true;
      }
    }
    for (int limit : limitsOf[now.server()]) {
      if (limits[limit].typed() && free(limit) < 0) {
        return true;
      }
    }
    return false;
  }
}
