package ha.agents.command;

import ha.model.MonoTime;
import java.time.Duration;

/** The monotonic clock. */
@FunctionalInterface
public interface MonoClock {
  MonoClock SYSTEM = () -> new MonoTime(System.nanoTime());

  MonoTime now();

  /** Waits until this clock has advanced by {@code time}. */
  default void sleep(Duration time) throws InterruptedException {
    Pause.of(time);
  }
}
