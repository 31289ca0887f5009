package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class QuartzClockTest {
  private final BlockingQueue<String> rung = new LinkedBlockingQueue<>();

  @Test
  void acceptsAMomentThatDateCannotRepresent() throws Exception {
    try (QuartzClock clock = new QuartzClock("far")) {
      clock.set(Instant.MAX, () -> rung.add("far"));
      clock.set(Instant.EPOCH, () -> rung.add("past"));
      assertThat(rung.poll(30, TimeUnit.SECONDS)).isEqualTo("past");
    }
  }

  @Test
  void overdueTaskRunsImmediatelyAndANewTaskReplacesAPendingOne() throws Exception {
    try (QuartzClock clock = new QuartzClock("test")) {
      clock.set(Instant.EPOCH, () -> rung.add("past"));
      assertThat(rung.poll(30, TimeUnit.SECONDS)).isEqualTo("past");

      Instant soon = Instant.now().plusSeconds(2);
      clock.set(soon, () -> rung.add("replaced"));
      clock.set(soon.plusMillis(100), () -> rung.add("newest"));
      assertThat(rung.poll(30, TimeUnit.SECONDS)).isEqualTo("newest");
    }
  }
}
