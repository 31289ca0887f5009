package ha.storage.host;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import java.time.Duration;

/** The time in which a step waits for a tool. A simulation binds its own. */
public record WaitClock(MonoClock clock, Sleeper sleeper) {
  public static final ScopedValue<WaitClock> SIMULATED = ScopedValue.newInstance();
  private static final WaitClock REAL = new WaitClock(MonoClock.SYSTEM, Thread::sleep);

  /** Like {@link Thread#sleep(Duration)}. */
  @FunctionalInterface
  public interface Sleeper {
    void sleep(Duration time) throws InterruptedException;
  }

  public static WaitClock current() {
    return SIMULATED.orElse(REAL);
  }

  MonoTime now() {
    return clock.now();
  }

  public void sleep(Duration time) throws InterruptedException {
    sleeper.sleep(time);
  }
}
