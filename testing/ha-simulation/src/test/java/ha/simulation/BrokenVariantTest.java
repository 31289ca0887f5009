package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.fault.Fault;
import ha.testing.Slow;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulator detects deliberate defects. {@code bin/simulate --variants} checks all of them. */
@Slow
final class BrokenVariantTest {
  private static final int MAX_SEEDS = 60;

  /** Larger clusters take many times longer. */
  private static final int NODES = 2;

  private static Run caught(String name, long first, Predicate<Run> wanted) {
    Variant variant = Variant.named(name).orElseThrow();
    for (long seed = first; seed < first + MAX_SEEDS; seed++) {
      Run run = SimulationTest.run(seed, NODES, variant);
      if (run.violation().isPresent() && wanted.test(run)) {
        return run;
      }
    }
    throw new AssertionError(name + " is not noticed by " + MAX_SEEDS + " seeds from " + first);
  }

  /** To save time, the search starts at the first seed that detects the defect. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "FENCE_IS_NOT_WAITED_FOR, 1",
    "IGNORE_LAST_MAN, 2",
  })
  void isNoticed(String name, long first) {
    long seed = caught(name, first, _ -> true).seed();
    assertThat(SimulationTest.run(seed, NODES, Variant.SOUND).violation())
        .as("what seed %d finds is due to the variant", seed)
        .isEmpty();
  }

  @Test
  void aScheduleIsCutDownToWhatMatters() {
    Run run = caught("FENCE_IS_NOT_WAITED_FOR", 8, failed -> !failed.faults().isEmpty());
    Variant variant = Variant.named("FENCE_IS_NOT_WAITED_FOR").orElseThrow();
    Simulation.Order order =
        new Simulation.Order(run.seed(), NODES, false, variant, false, Optional.empty());
    List<Fault> fewer = Shrinker.shrink(order, run, 20);
    assertThat(fewer).hasSizeLessThan(run.faults().size());
    assertThat(new Simulation(order.with(fewer)).run().violation().orElseThrow().rule())
        .isEqualTo(run.violation().orElseThrow().rule());
  }
}
