package ha.simulation.oracle;

import ha.simulation.world.World;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The first violation of a run, and the documented limits that the run has reached. */
public final class RunVerdict {
  /** The counter of power-offs that fall under {@link Limit#REPEATED_FENCE}. */
  public static final String REPEATED_FENCES = "repeated fences";

  private final World world;
  private final Set<Limit> reached = EnumSet.noneOf(Limit.class);
  private Optional<Violation> violation = Optional.empty();

  RunVerdict(World world) {
    this.world = world;
  }

  public Optional<Violation> violation() {
    return violation;
  }

  /** Records a violation, unless there is one already. */
  public void report(String rule, String text) {
    if (violation.isEmpty()) {
      world.trace().note("ORACLE", rule + ": " + text);
      violation = Optional.of(new Violation(rule, text, world.timeline().now()));
    }
  }

  /** Records that the run has reached a limit. The totals count each limit once per run. */
  void excuse(Limit limit) {
    if (reached.add(limit)) {
      world.trace().note("ORACLE", limit.counter());
      world.counters().count(limit.counter());
    }
  }

  /** Whether a running node was treated as off through no fault of the cluster. */
  boolean isMisled() {
    return reached.contains(Limit.FALSE_CONFIRMATION) || reached.contains(Limit.RESTORED_LAST_MAN);
  }

  /** Whether the replicated log may have two histories. */
  boolean mayFork() {
    return isMisled() || reached.contains(Limit.RESTORED_STATE);
  }

  /** Whether the manual promises that the cluster recovers without an administrator. */
  public boolean promisesRecovery() {
    return !isMisled() && !reached.contains(Limit.SLOW_BMC);
  }
}
