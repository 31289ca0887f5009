package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The warm-up runs a complete life cycle. */
class WarmUpTest {
  @Test
  void warmUpRunsToCompletion() {
    assertThat(WarmUp.run(Duration.ofMinutes(5))).isEqualTo(WarmUp.End.WHOLE);
  }

  @Test
  void warmUpIsAbortedAtItsTimeLimit() {
    assertThat(WarmUp.run(Duration.ZERO)).isEqualTo(WarmUp.End.OUT_OF_TIME);
  }
}
