package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AlarmTest {
  private static final Duration SHORT = Duration.ofMillis(20);

  private final BlockingQueue<String> rung = new LinkedBlockingQueue<>();
  private final Alarm alarm = new Alarm("test");

  @Test
  void onlyTheNewestTaskRuns() throws InterruptedException {
    // The first one is due, and cannot begin before it is replaced.
    synchronized (alarm) {
      alarm.set(Duration.ZERO, () -> rung.add("replaced"));
      alarm.set(SHORT, () -> rung.add("newest"));
    }

    assertThat(rung.poll(30, TimeUnit.SECONDS)).isEqualTo("newest");
  }

  @Test
  void taskThatSetsTheNextIsNotDisturbed() throws InterruptedException {
    alarm.set(
        Duration.ZERO,
        () -> {
          alarm.set(Duration.ofHours(1), () -> {});
          rung.add(Thread.interrupted() ? "interrupted" : "undisturbed");
        });

    assertThat(rung.poll(30, TimeUnit.SECONDS)).isEqualTo("undisturbed");
    alarm.close();
  }

  @Test
  void nothingRunsOnceItIsClosed() throws InterruptedException {
    synchronized (alarm) {
      alarm.set(Duration.ZERO, () -> rung.add("before"));
      alarm.close();
    }
    alarm.set(Duration.ZERO, () -> rung.add("after"));

    assertThat(rung.poll(100, TimeUnit.MILLISECONDS)).isNull();
  }
}
