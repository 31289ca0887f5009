package ha.policy.vms;

import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Vm;
import java.util.stream.IntStream;

/** Finds the best placement that one migration per VM can reach. A pure function. */
public final class VmPlacer {
  /** Eight VMs with two replicas each. The limit is not a time, so that plans are deterministic. */
  private static final int MAX_PLACEMENTS = 6561;

  private VmPlacer() {}

  public static VmPlan place(VmProblem problem) {
    Assignment current = new Assignment(problem);
    stopOrphans(current);
    BestPlacement best = new BestPlacement(current);
    if (IntStream.range(0, current.size()).anyMatch(current::mayGain)) {
      if (isSmall(problem)) {
        tryAll(current, 0, best);
      } else {
        LocalSearch.run(current, best);
      }
      best.restore();
    }
    return new VmPlan(current, best.wanted());
  }

  /** A search needs a legal start, in which no VM runs without a VM that it needs. */
  private static void stopOrphans(Assignment current) {
    while (!current.isLegal()) {
      for (Rule rule : current.problem.rules()) {
        if (current.isBroken(rule)) {
          current.set(rule.vm(), Choice.OFF);
        }
      }
    }
  }

  /** Counts servers instead of choices, so that the next plan uses the same search. */
  private static boolean isSmall(VmProblem problem) {
    long placements = 1;
    for (Vm vm : problem.vms()) {
      placements *=
          1 + vm.choices().stream().filter(Choice::runs).map(Choice::server).distinct().count();
      if (placements > MAX_PLACEMENTS) {
        return false;
      }
    }
    return true;
  }

  private static void tryAll(Assignment current, int from, BestPlacement best) {
    int vm = from;
    while (vm < current.size() && current.choicesOf(vm).size() == 1) {
      vm++;
    }
    if (vm == current.size()) {
      best.offer();
      return;
    }
    for (Choice choice : current.choicesOf(vm)) {
      current.set(vm, choice);
      tryAll(current, vm + 1, best);
    }
  }
}
