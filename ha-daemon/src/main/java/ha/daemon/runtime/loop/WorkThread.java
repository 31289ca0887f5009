package ha.daemon.runtime.loop;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread that works for the core, one thing after the other. The core counts on each of them, so
 * an exception there is a bug that ends the daemon, as one in the core does.
 */
public final class WorkThread {
  private final ExecutorService thread;
  private final Consumer<Throwable> fatal;

  /**
   * @param fatal told of what must not happen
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

  /** Takes nothing new; whether all that waited was done within {@code time}. */
  public boolean finish(Duration time) {
    thread.shutdown();
    try {
      return thread.awaitTermination(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Drops what waits. */
  public void stop() {
    thread.shutdownNow();
  }
}
