package ha.simulation;

import ha.simulation.fault.Fault;
import ha.simulation.oracle.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Removes the faults or commands without which a violation still happens. */
final class Shrinker {
  private Shrinker() {}

  /** The smallest schedule found that violates the same rule. */
  static List<Fault> shrink(Simulation.Order order, Run failed, int maxRuns) {
    return shrink(
        failed.faults(),
        faults -> new Simulation(order.with(faults)).run().violation(),
        failed.violation().orElseThrow(),
        maxRuns);
  }

  static <T> List<T> shrink(
      List<T> items, Function<List<T>, Optional<Violation>> run, Violation original, int maxRuns) {
    List<T> best = new ArrayList<>(items);
    int chunk = Math.max(1, best.size() / 2);
    for (int runs = 0; runs < maxRuns; chunk = Math.max(1, chunk / 2)) {
      boolean cut = false;
      for (int from = 0; from < best.size() && runs < maxRuns; runs++) {
        List<T> fewer = new ArrayList<>(best.subList(0, from));
        fewer.addAll(best.subList(Math.min(best.size(), from + chunk), best.size()));
        if (run.apply(fewer).filter(found -> found.rule().equals(original.rule())).isPresent()) {
          best = fewer;
          cut = true;
        } else {
          from += chunk;
        }
      }
      if (chunk == 1 && !cut) {
        break;
      }
    }
    return best;
  }
}
