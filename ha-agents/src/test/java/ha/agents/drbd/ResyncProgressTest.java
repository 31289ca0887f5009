package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ResyncProgressTest {
  private final ResyncProgress progress = new ResyncProgress();
  private final MonoTime start = MonoClock.SYSTEM.now();

  private Optional<Long> remaining(int second, long outOfSyncKib) {
    return progress.remainingSeconds("r0", outOfSyncKib, start.plus(Duration.ofSeconds(second)));
  }

  @Test
  void estimatesFromTheSpeedBetweenTwoMonitors() {
    assertThat(remaining(0, 10_000)).isEmpty();
    assertThat(remaining(10, 9_000)).contains(90L);
    assertThat(remaining(11, 8_999)).as("too soon for a new estimate").contains(90L);
  }

  @Test
  void aStalledResyncHasNoEstimate() {
    assertThat(remaining(0, 10_000)).isEmpty();
    assertThat(remaining(10, 10_000)).isEmpty();
  }
}
