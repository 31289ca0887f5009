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
 * The threads on which agents run. Not virtual ones: the kernel may hold them (a file system that
 * waits for a lost node), and with each one of the few carriers that all virtual threads share. Nor
 * new ones, which cost more than a built-in monitor. Thread-safe.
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
    // A timer is woken for each task that is due before all others; usual timeouts come after this.
    var _ = timer.scheduleWithFixedDelay(() -> {}, 0, 5, TimeUnit.SECONDS);
    return timer;
  }

  /** Begins work that has a thread to itself until it ends. */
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

  /**
   * Does something later, unless it is cancelled; on a virtual thread, which is always to be had.
   */
  static Future<?> after(Duration delay, Runnable work) {
    long nanos = TimeUnit.NANOSECONDS.convert(delay);
    return TIMER.schedule(() -> Thread.startVirtualThread(work), nanos, TimeUnit.NANOSECONDS);
  }
}
