package ha.daemon.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A delayed loop reports the delay and its longest step. */
class LoopStallDetectorTest {
  private static final Duration TICK = Duration.ofMillis(500);
  private static final long MILLI = 1_000_000;

  private final LoopStallDetector stalls = new LoopStallDetector();

  @Test
  void stallIsReportedWithTheLongestStep() {
    stalls.stepped(new CoreEvent.RecheckDue(), 0, 1_900 * MILLI);
    stalls.stepped(new CoreEvent.Tick(), 0, 5 * MILLI);

    assertThat(stalls.ticked(0, 2_000 * MILLI, TICK))
        .contains(
            "this daemon was stalled for 2500 ms and sent no heartbeats; the longest processing"
                + " step during that time took 1900 ms (RecheckDue)");
  }

  @Test
  void shortDelayIsNotReported() {
    assertThat(stalls.ticked(0, 900 * MILLI, TICK)).isEmpty();
  }

  @Test
  void reportsAreRateLimitedAndShowTheLongestStall() {
    assertThat(stalls.ticked(0, 2_000 * MILLI, TICK)).isPresent();
    assertThat(stalls.ticked(0, 9_000 * MILLI, TICK)).isEmpty();
    assertThat(stalls.ticked(0, 3_000 * MILLI, TICK)).isEmpty();
    assertThat(stalls.ticked(12_000 * MILLI, 12_000 * MILLI, TICK))
        .hasValueSatisfying(r -> assertThat(r).contains("9500 ms"));
  }
}
