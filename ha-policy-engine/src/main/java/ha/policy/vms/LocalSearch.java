package ha.policy.vms;

import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Step;
import ha.policy.vms.VmProblem.Vm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The heuristic for many VMs. It applies strict improvements until none remains, so the next plan
 * finds none either (S10). An improvement changes one VM, and then the VMs that are in its way.
 */
final class LocalSearch {
  private final Assignment current;
  private final BestPlacement best;

  /** The changes of the improvement that is being tried, with the choices that they replaced. */
  private final List<Change> undo = new ArrayList<>();

  private final BitSet changed = new BitSet();

  private record Change(int vm, Choice choice) {}

  private LocalSearch(Assignment current, BestPlacement best) {
    this.current = current;
    this.best = best;
  }

  static void run(Assignment current, BestPlacement best) {
    LocalSearch search = new LocalSearch(current, best);
    List<Integer> order = byImportance(current.problem.vms());
    order.forEach(search::admit);
    boolean improved;
    do {
      improved = false;
      for (int vm : order) {
        for (Choice choice : current.choicesOf(vm)) {
          improved |= choice.runs() && current.mayGain(vm) && search.improve(vm, choice);
        }
      }
    } while (improved);
  }

  /** Small VMs come first, so that as many as possible fit. */
  private static List<Integer> byImportance(List<Vm> vms) {
    Comparator<Vm> order =
        Comparator.comparingInt(Vm::priority)
            .reversed()
            .thenComparing(
                vm -> vm.choices().stream().map(Choice::claim).sorted().findFirst().orElseThrow())
            .thenComparingLong(vm -> vm.needs().getFirst());
    return IntStream.range(0, vms.size())
        .boxed()
        .sorted(Comparator.comparing(vms::get, order))
        .toList();
  }

  /** Begins with the promoted volumes, so that the plans of one cold start agree. */
  private void admit(int vm) {
    if (current.of(vm).runs()) {
      return;
    }
    List<Choice> choices = new ArrayList<>(current.choicesOf(vm));
    choices.sort(Comparator.comparing(Choice::promotes));
    for (Choice choice : choices) {
      Choice before = current.of(vm);
      current.set(vm, choice);
      if (!best.offer()) {
        current.set(vm, before);
      } else if (!choice.promotes()) {
        return;
      }
    }
  }

  private boolean improve(int vm, Choice choice) {
    if (choice.equals(current.of(vm))) {
      return false;
    }
    change(new Change(vm, choice));
    boolean improved = best.offer() || completes(vm);
    if (improved) {
      best.restore();
    } else {
      undo.reversed().forEach(old -> current.set(old.vm(), old.choice()));
    }
    undo.clear();
    changed.clear();
    return improved;
  }

  /** Tries each single further change. If none suffices, makes the cheapest that helps. */
  private boolean completes(int first) {
    while (true) {
      long[] broken = current.cost();
      boolean legal = current.isLegal();
      boolean improved = false;
      Change cheapest = null;
      long[] cheapestCost = broken;
      BitSet others = inTheWay(first);
      for (int vm = others.nextSetBit(0); vm >= 0; vm = others.nextSetBit(vm + 1)) {
        Choice before = current.of(vm);
        for (Choice choice : current.choicesOf(vm)) {
          if (choice.equals(before) || (legal && !choice.runs())) {
            continue;
          }
          current.set(vm, choice);
          improved |= best.offer();
          if (helps(vm, broken, legal)
              && (cheapest == null || current.isCheaperThan(cheapestCost))) {
            cheapest = new Change(vm, choice);
            cheapestCost = current.cost();
          }
        }
        current.set(vm, before);
      }
      if (improved || cheapest == null) {
        return improved;
      }
      change(cheapest);
    }
  }

  /** A VM that follows a partner helps, although it may leave its own next partner behind. */
  private boolean helps(int vm, long[] broken, boolean wasLegal) {
    if (current.isLegal() || !best.isBeaten()) {
      return false;
    }
    boolean follows = false;
    for (Rule rule : current.rulesOf(vm)) {
      int partner = rule.partnerOf(vm);
      follows |=
          rule.bond() == VmProblem.Bond.TOGETHER
              && changed.get(partner)
              && current.of(vm).runs()
              && current.of(partner).server() == current.of(vm).server();
    }
    return wasLegal || follows || current.breaksLessThan(broken);
  }

  /** The partners of the changed VMs, the VMs on a full server, and smaller ones to swap with. */
  private BitSet inTheWay(int first) {
    BitSet others = new BitSet();
    BitSet full = new BitSet();
    for (Change change : undo) {
      for (Rule rule : current.rulesOf(change.vm())) {
        if (current.isViolated(rule)) {
          others.set(rule.partnerOf(change.vm()));
        }
      }
    }
    for (int limit = 0; limit < current.problem.limits().size(); limit++) {
      if (current.isBroken(limit)) {
        full.set(current.problem.limits().get(limit).server());
      }
    }
    Choice own = current.of(first);
    for (int vm = 0; vm < current.size(); vm++) {
      Choice other = current.of(vm);
      boolean swaps =
          own.enters()
              && other.enters()
              && other.server() == own.server()
              && current.need(vm, own.server()) < current.need(first, own.server());
      if (other.step() != Step.OFF && (swaps || full.get(other.server()))) {
        others.set(vm);
      }
    }
    others.andNot(changed);
    return others;
  }

  private void change(Change change) {
    undo.add(new Change(change.vm(), current.of(change.vm())));
    changed.set(change.vm());
    current.set(change.vm(), change.choice());
  }
}
