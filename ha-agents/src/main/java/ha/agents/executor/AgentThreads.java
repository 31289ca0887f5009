package ha.agents.executor;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pool of platform threads on which agents run. An agent can block in the kernel, for example
 * on a file system that waits for a lost node, and a virtual thread would then block one of the few
 * shared carrier threads. Threads are reused, because creating one costs more than a built-in
 * monitor. Thread-safe.
 */
final class AgentThreads {
  private static final Logger LOG = LoggerFactory.getLogger(AgentThreads.class);
  private static final Duration SHORT_OF_THREADS = Duration.ofSeconds(1);
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("agent").factory());
  private static final ScheduledThreadPoolExecutor TIMER = timer();

  private AgentThreads() {}

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("timeouts").factory());
    timer.setRemoveOnCancelPolicy(true);
    // Scheduling a task wakes the timer thread if that task is the next one due. This empty task is
    // due before the usual timeouts, and so avoids those wakeups.
    var _ = timer.scheduleWithFixedDelay(() -> {}, 0, 5, TimeUnit.SECONDS);
    return timer;
  }

  /** Runs the work on a dedicated thread. */
  static void begin(Runnable work) {
    try {
      THREADS.execute(work);
    } catch (OutOfMemoryError noThread) {
      LOG.warn(
          "An agent is waiting because no thread can be created ({}). Check whether memory is low"
              + " or the daemon has reached its task limit (see 'systemctl status had')",
          noThread.getMessage());
      var _ = after(SHORT_OF_THREADS, () -> begin(work));
    }
  }

  /** Runs the work after a delay. Uses a virtual thread, which can always be created. */
  static Future<?> after(Duration delay, Runnable work) {
    long nanos = TimeUnit.NANOSECONDS.convert(delay);
    return TIMER.schedule(() -> Thread.startVirtualThread(work), nanos, TimeUnit.NANOSECONDS);
  }
}
