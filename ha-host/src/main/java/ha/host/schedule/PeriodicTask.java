package ha.host.schedule;

import java.time.Duration;

/** A task that a {@link TaskScheduler} repeats. Its methods return immediately. Thread-safe. */
public interface PeriodicTask extends AutoCloseable {
  /** Requests an early run. Requests are merged, and one during a run causes another run. */
  void runSoon();

  /** Requests one additional run after {@code delay}. The earliest request applies. */
  void runAfter(Duration delay);

  /** Sets the interval. Costs nothing if the interval is unchanged. */
  void repeatEvery(Duration interval);

  /** Removes the interval, so that the task runs only on request. */
  void stopRepeating();

  /** Ends the repetition. A run that has begun is not interrupted. */
  @Override
  void close();

  /** Like {@link #close}, but also interrupts a run that has begun. */
  void cancel();
}
