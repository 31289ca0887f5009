package ha.daemon.runtime.loop;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread that runs tasks for the core in order. The core depends on every task, so an exception
 * terminates the daemon, as it does in the core.
 */
public final class WorkThread {
  private final ExecutorService thread;
  private final Consumer<Throwable> fatal;

  /**
   * @param fatal called on an unexpected exception
   */
  public WorkThread(ThreadFactory factory, Consumer<Throwable> fatal) {
    this.thread = Executors.newSingleThreadExecutor(factory);
    this.fatal = fatal;
  }

  public void execute(Runnable work) {
    thread.execute(() -> {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        fatal.accept(e);
      }
    });
  }

  /** Rejects new tasks, and returns whether the queued ones finished within {@code time}. */
  public boolean finish(Duration time) {
    thread.shutdown();
    try {
      return thread.awaitTermination(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Discards the queued tasks. */
  public void stop() {
    thread.shutdownNow();
  }
}
