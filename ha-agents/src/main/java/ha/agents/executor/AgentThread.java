package ha.agents.executor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Work that has a thread to itself until it ends. Not a virtual one: the kernel may hold it (a file
 * system that waits for a lost node), and with it one of the few carriers that all virtual threads
 * share. Nor a new one, which costs more than a built-in monitor. Thread-safe.
 */
final class AgentThread {
  private static final String IDLE = "agent";
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name(IDLE).factory());

  private final CountDownLatch ended = new CountDownLatch(1);
  private @Nullable Thread thread;
  private boolean interrupted;

  private AgentThread() {}

  /** Begins it; its thread has that name meanwhile. */
  static AgentThread begin(String name, Runnable work) {
    AgentThread worker = new AgentThread();
    THREADS.execute(() -> {
      Thread.currentThread().setName(name);
      worker.runsOn(Thread.currentThread());
      try {
        work.run();
      } finally {
        worker.runsOn(null);
        Thread.currentThread().setName(IDLE);
        worker.ended.countDown();
      }
    });
    return worker;
  }

  private synchronized void runsOn(@Nullable Thread present) {
    thread = present;
    if (interrupted) {
      interrupt();
    }
  }

  /** Interrupts this work, also if it has not begun, and never what the thread does next. */
  synchronized void interrupt() {
    interrupted = true;
    if (thread != null) {
      thread.interrupt();
    }
  }

  /** Where it is, innermost first; empty unless it runs. */
  synchronized List<StackTraceElement> stack() {
    return thread == null ? List.of() : List.of(thread.getStackTrace());
  }

  /** Whether it has ended in that time. */
  boolean join(Duration longest) throws InterruptedException {
    return ended.await(TimeUnit.NANOSECONDS.convert(longest), TimeUnit.NANOSECONDS);
  }

  void join() throws InterruptedException {
    ended.await();
  }
}
