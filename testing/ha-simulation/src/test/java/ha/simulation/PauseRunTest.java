package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.oracle.PauseRule;
import ha.simulation.oracle.Violation;
import ha.testing.Slow;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code bin/simulate --pauses} runs any number of seeds. */
@Slow
final class PauseRunTest {
  /** Each seed has another setup. */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void uninvolvedVmsPauseOnlyBriefly(long seed) {
    assertThat(new PauseRun(seed, Variant.SOUND, false).run().violation()).isEmpty();
  }

  @Test
  void theRuleReportsAPauseAndAStop() {
    assertThat(violation(pair -> pair.loseMains(pair.idle)).rule()).isEqualTo("PAUSE");
    assertThat(violation(pair -> pair.active.kill("web")).rule()).isEqualTo("S16");
  }

  private static Violation violation(Consumer<ServerPair> fault) {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      var verdict = pair.pacer.verdict();
      var rule =
          new PauseRule(pair.world, verdict, pair.world.volumes(), Duration.ofSeconds(3), "a test");
      fault.accept(pair);
      pair.pacer.advance(Duration.ofSeconds(5));
      rule.end();
      return verdict.violation().orElseThrow();
    }
  }
}
