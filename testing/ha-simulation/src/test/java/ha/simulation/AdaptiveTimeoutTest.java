package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.RoughHour.Ending;
import ha.simulation.RoughHour.Trial;
import ha.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs only the first minutes. {@code bin/simulate --rough} runs the whole hour. */
@Slow
final class AdaptiveTimeoutTest {
  private static Ending run(Trial trial, int nodes) {
    Ending ending = RoughHour.run(trial, 1, nodes, Duration.ofMinutes(4), Duration.ofSeconds(50));
    assertThat(ending.violation()).isEmpty();
    assertThat(ending.freezes()).isPositive();
    return ending;
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {2, 3})
  void lostHeartbeatsRaiseTheTimeoutBeforeTheFirstFreeze(int nodes) {
    Ending ending = run(Trial.LOSSY, nodes);
    assertThat(ending.fences()).isZero();
    assertThat(ending.detection()).isGreaterThan(Duration.ofSeconds(3));
  }

  @ParameterizedTest(name = "{0} nodes")
  @ValueSource(ints = {2, 3})
  void timeoutRisesAfterAFrozenNodeWasFenced(int nodes) {
    Ending ending = run(Trial.UNWARNED, nodes);
    assertThat(ending.fences()).isBetween(1L, 2L).isLessThan(ending.freezes());
    assertThat(ending.detection()).isGreaterThan(Duration.ofSeconds(3));
  }

  @Test
  void configuredTimeoutIsKeptEvenIfNodesAreFenced() {
    Ending ending = run(Trial.FIXED, 3);
    assertThat(ending.fences()).isPositive();
    assertThat(ending.detection()).isEqualTo(Duration.ofSeconds(1));
  }
}
