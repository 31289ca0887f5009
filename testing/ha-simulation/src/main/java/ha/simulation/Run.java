package ha.simulation;

import ha.simulation.fault.Fault;
import ha.simulation.oracle.RunVerdict;
import ha.simulation.oracle.Violation;
import ha.simulation.world.Counters;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of one simulation.
 *
 * @param simulated virtual time
 * @param recovery the time from the repair to full recovery; zero if the cluster did not recover
 * @param lines the trace, if it was kept
 */
record Run(
    long seed,
    int nodes,
    Optional<Violation> violation,
    long hash,
    long events,
    Duration simulated,
    Duration recovery,
    Counters counters,
    List<Fault> faults,
    List<String> lines) {
  /** The result of a run that has no schedule of faults. */
  static Run of(long seed, World world, RunVerdict verdict) {
    return new Run(
        seed,
        world.machines().size(),
        verdict.violation(),
        world.trace().hash(),
        world.timeline().sequence(),
        world.timeline().now(),
        Duration.ZERO,
        world.counters(),
        List.of(),
        world.trace().lines());
  }
}
