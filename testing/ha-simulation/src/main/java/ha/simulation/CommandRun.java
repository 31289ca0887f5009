package ha.simulation;

import ha.simulation.commands.CommandSequence;
import ha.simulation.oracle.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One seed of {@code --commands}. */
final class CommandRun {
  private static final int MAX_SHRINKING_RUNS = 200;

  private CommandRun() {}

  static Run play(long seed) {
    CommandSequence sequence = new CommandSequence();
    Optional<Violation> violation = sequence.runRandom(seed);
    return new Run(
        seed,
        2,
        violation,
        sequence.lines().hashCode(),
        sequence.commands().size(),
        sequence.elapsed(),
        Duration.ZERO,
        sequence.counters(),
        List.of(),
        sequence.lines());
  }

  /** The shortest script found that violates the same rule as this seed, and its violation. */
  static List<String> shrunk(long seed) {
    CommandSequence whole = new CommandSequence();
    Violation original = whole.runRandom(seed).orElseThrow();
    CommandSequence shortest = new CommandSequence();
    Optional<Violation> violation =
        shortest.run(
            Shrinker.shrink(
                whole.commands(),
                commands -> new CommandSequence().run(commands),
                original,
                MAX_SHRINKING_RUNS));
    return Stream.concat(shortest.lines().stream(), violation.map(found -> "# " + found).stream())
        .toList();
  }
}
