package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PauseTimerTest {
  @Test
  void measuresFromTheSuspendRequestToTheRemoval() {
    assertThat(pauseAfterEventsAt(0, 60, 61, 64)).contains(Duration.ofSeconds(4));
  }

  @Test
  void reportsNothingIfAnEventIsMissing() {
    assertThat(pauseAfterEventsAt(0, 64)).isEmpty();
    assertThat(pauseAfterEventsAt(0, 60, 61)).isEmpty();
  }

  private static Optional<Duration> pauseAfterEventsAt(int... seconds) {
    PauseTimer timer = new PauseTimer();
    for (int second : seconds) {
      timer.onEvent(new MonoTime(Duration.ofSeconds(second).toNanos()));
    }
    return timer.pause();
  }
}
