package ha.host.schedule;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs periodic work. Tasks are due at multiples of their interval, so that they share wakeups. A
 * task never overlaps itself, and skips the due times that pass while it runs. Each running task
 * has its own thread from a pool, so a hung task delays no other.
 *
 * <p>Callers take no lock and start no thread, so a real-time thread never waits for a slower one.
 */
public final class TaskScheduler {
  /** A cluster that stays busy must not suspend deferrable work forever. */
  public static final Duration MAX_DEFERRAL = Duration.ofMinutes(3);

  private static final Logger LOG = LoggerFactory.getLogger(TaskScheduler.class);
  private static final long NEVER = Long.MAX_VALUE;
  private static final Duration RETRY_WITHOUT_THREAD = Duration.ofSeconds(1);

  /** Whether a task waits during a {@linkplain #beginDeferral deferral}. */
  public enum Urgency {
    URGENT,
    DEFERRABLE
  }

  /** One run of a task. An exception is logged, and does not end the repetition. */
  @FunctionalInterface
  public interface Work {
    void run() throws InterruptedException;
  }

  private static final class Shared {
    static final TaskScheduler INSTANCE = started();
  }

  private final MonoClock clock;
  private final Executor workers;
  private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger deferrals = new AtomicInteger();
  private final AtomicBoolean changed = new AtomicBoolean();
  private volatile @Nullable Thread timer;

  /** Confined to the caller of {@link #runDue}. */
  private long deferredUntil = NEVER;

  /** Creates a scheduler without a timer, for tests with virtual time. See {@link #runDue}. */
  public TaskScheduler(MonoClock clock, Executor workers) {
    this.clock = clock;
    this.workers = workers;
  }

  /** The scheduler of this process. The first call starts its timer thread. */
  public static TaskScheduler shared() {
    return Shared.INSTANCE;
  }

  private static TaskScheduler started() {
    // Idle threads outlive the longest common interval, so that an idle daemon starts none.
    Executor pool =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            2,
            TimeUnit.HOURS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("task").factory());
    TaskScheduler scheduler = new TaskScheduler(MonoClock.SYSTEM, pool);
    scheduler.timer = Thread.ofPlatform().daemon().name("task-timer").start(scheduler::runTimer);
    return scheduler;
  }

  public MonoTime now() {
    return clock.now();
  }

  /** Adds a task that first runs at the next multiple of {@code interval}, or on request. */
  public PeriodicTask repeat(String name, Duration interval, Urgency urgency, Work work) {
    PeriodicTask task = onRequest(name, urgency, work);
    task.repeatEvery(interval);
    return task;
  }

  /** Adds a task without an interval. It causes no wakeup until a run is requested. */
  public PeriodicTask onRequest(String name, Urgency urgency, Work work) {
    Task task = new Task(name, urgency, work);
    tasks.add(task);
    return task;
  }

  /** Makes deferrable tasks wait for {@link #endDeferral}, but at most {@link #MAX_DEFERRAL}. */
  public void beginDeferral() {
    deferrals.incrementAndGet();
    wake();
  }

  /** Must be called once for each {@link #beginDeferral}. */
  public void endDeferral() {
    deferrals.decrementAndGet();
    wake();
  }

  /**
   * Starts the tasks that are due. Only the timer calls this, or a test that replaces it.
   *
   * @return the time until the next task is due, if any
   */
  public Optional<Duration> runDue() {
    long now = clock.now().nanos();
    boolean deferring = deferrals.get() > 0;
    deferredUntil = deferring ? Math.min(deferredUntil, now + MAX_DEFERRAL.toNanos()) : NEVER;
    long next = NEVER;
    for (Task task : tasks) {
      boolean waits = deferring && now < deferredUntil && task.urgency == Urgency.DEFERRABLE;
      next = Math.min(next, waits ? deferredUntil : task.startIfDue(now));
    }
    return next == NEVER
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(next - clock.now().nanos()));
  }

  private void runTimer() {
    while (true) {
      changed.set(false);
      Optional<Duration> pause = runDue();
      // A lock inside the pool may have consumed the permit of wake().
      if (!changed.get()) {
        pause.ifPresentOrElse(time -> LockSupport.parkNanos(time.toNanos()), LockSupport::park);
      }
    }
  }

  private void wake() {
    changed.set(true);
    LockSupport.unpark(timer);
  }

  private record Repetition(long interval, long due) {
    static final Repetition NONE = new Repetition(0, NEVER);

    static Repetition after(long now, long interval) {
      return new Repetition(interval, now - Math.floorMod(now, interval) + interval);
    }
  }

  private final class Task implements PeriodicTask {
    private final String name;
    private final Urgency urgency;
    private final Work work;
    private final AtomicReference<Repetition> repetition = new AtomicReference<>(Repetition.NONE);
    private final AtomicLong requestedAt = new AtomicLong(NEVER);
    private final AtomicBoolean requested = new AtomicBoolean();
    private volatile @Nullable FutureTask<?> running;
    private volatile boolean closed;

    Task(String name, Urgency urgency, Work work) {
      this.name = name;
      this.urgency = urgency;
      this.work = work;
    }

    /** Returns the next due time. */
    long startIfDue(long now) {
      Repetition current = repetition.get();
      boolean due = current.due() <= now;
      if (due) {
        repetition.compareAndSet(current, Repetition.after(now, current.interval()));
      }
      if (requestedAt.get() <= now) {
        requestedAt.set(NEVER);
        requested.set(true);
      }
      if (running == null && (requested.getAndSet(false) || due)) {
        start();
      }
      return Math.min(repetition.get().due(), requestedAt.get());
    }

    private void start() {
      FutureTask<?> run = new FutureTask<>(this::run, true);
      running = run;
      try {
        workers.execute(run);
      } catch (OutOfMemoryError e) {
        LOG.error("cannot start a thread for the task '{}'; retrying: {}", name, e.toString());
        running = null;
        runAfter(RETRY_WITHOUT_THREAD);
      }
    }

    private void run() {
      Thread thread = Thread.currentThread();
      String idleName = thread.getName();
      thread.setName(name);
      try {
        if (!closed) {
          work.run();
        }
      } catch (InterruptedException e) {
        LOG.debug("the task '{}' was interrupted", name);
      } catch (RuntimeException | Error e) {
        LOG.error("Bug: the task '{}' failed", name, e);
      } finally {
        thread.setName(idleName);
        running = null;
        if (requested.get()) {
          wake();
        }
      }
    }

    @Override
    public void runSoon() {
      if (!requested.getAndSet(true)) {
        wake();
      }
    }

    @Override
    public void runAfter(Duration delay) {
      long at = clock.now().plus(delay).nanos();
      if (at < requestedAt.getAndAccumulate(at, Math::min)) {
        wake();
      }
    }

    @Override
    public void repeatEvery(Duration interval) {
      if (!interval.isPositive()) {
        throw new IllegalArgumentException("the interval of '" + name + "' must be positive");
      }
      if (repetition.get().interval() != interval.toNanos()) {
        repetition.set(Repetition.after(clock.now().nanos(), interval.toNanos()));
        wake();
      }
    }

    @Override
    public void stopRepeating() {
      repetition.set(Repetition.NONE);
    }

    @Override
    public void close() {
      closed = true;
      tasks.remove(this);
    }

    @Override
    public void cancel() {
      close();
      FutureTask<?> run = running;
      if (run != null) {
        run.cancel(true);
      }
    }
  }
}
