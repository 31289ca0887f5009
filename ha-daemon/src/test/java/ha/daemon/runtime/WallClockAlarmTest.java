package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.schedule.VirtualTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WallClockAlarmTest {
  private final VirtualTasks daemon = new VirtualTasks();
  private final List<String> rung = new ArrayList<>();
  private Instant start = Instant.EPOCH;
  private final WallClockAlarm alarm =
      new WallClockAlarm(daemon.tasks, () -> start.plusNanos(daemon.tasks.now().nanos()));

  @Test
  void acceptsAnyMomentAndRunsAnOverdueActionImmediately() {
    alarm.set(Instant.MAX, () -> rung.add("far"));
    daemon.pass(Duration.ofMinutes(1));
    alarm.set(Instant.EPOCH, () -> rung.add("past"));
    daemon.scheduler.runDue();
    assertThat(rung).containsExactly("past");
  }

  @Test
  void aNewActionReplacesAPendingOne() {
    alarm.set(start.plusSeconds(2), () -> rung.add("replaced"));
    daemon.pass(Duration.ofSeconds(1));
    alarm.set(start.plusSeconds(3), () -> rung.add("newest"));
    daemon.pass(Duration.ofSeconds(1));
    assertThat(rung).isEmpty();
    daemon.pass(Duration.ofSeconds(1));
    assertThat(rung).containsExactly("newest");
  }

  @Test
  void noticesAJumpOfTheClock() {
    alarm.set(start.plusSeconds(3600), () -> rung.add("due"));
    daemon.pass(Duration.ofSeconds(1));
    start = start.plusSeconds(3600);
    daemon.pass(Duration.ofMinutes(1));
    assertThat(rung).containsExactly("due");
  }
}
