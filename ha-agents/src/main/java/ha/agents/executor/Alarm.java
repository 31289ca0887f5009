package ha.agents.executor;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One task that waits for its time, by the monotonic clock. Thread-safe. */
public final class Alarm implements AutoCloseable {
  private final String name;
  private @Nullable Thread sleeper;
  private boolean closed;

  public Alarm(String name) {
    this.name = name;
  }

  /** Runs {@code task} once, on a thread of its own; instead of one that has not begun. */
  public synchronized void set(Duration delay, Runnable task) {
    if (!closed) {
      replace(Thread.ofVirtual().name("wake " + name).start(() -> sleep(delay, task)));
    }
  }

  private void sleep(Duration delay, Runnable task) {
    try {
      Thread.sleep(delay);
    } catch (InterruptedException e) {
      return;
    }
    synchronized (this) {
      if (!Thread.currentThread().equals(sleeper)) {
        return;
      }
      sleeper = null; // Only the sleep is interrupted: the task runs undisturbed.
    }
    task.run();
  }

  private void replace(@Nullable Thread next) {
    if (sleeper != null) {
      sleeper.interrupt();
    }
    sleeper = next;
  }

  @Override
  public synchronized void close() {
    closed = true;
    replace(null);
  }
}
