package ha.agents.executor;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A timer for a single task, based on the monotonic clock. Thread-safe. */
public final class Alarm implements AutoCloseable {
  private final String name;
  private @Nullable Thread sleeper;
  private boolean closed;

  public Alarm(String name) {
    this.name = name;
  }

  /** Runs {@code task} once on its own thread. Replaces a task that has not started yet. */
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
      sleeper = null; // From here on, the task cannot be interrupted.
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
