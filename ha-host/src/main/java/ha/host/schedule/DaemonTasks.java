package ha.host.schedule;

import ha.agents.command.MonoClock;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.ledger.ToolEvidence;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The background tasks of one daemon, and the state of the core on which they depend. */
public final class DaemonTasks implements AutoCloseable {
  /** Keeps deferred tasks out of the gaps between the operations of one failover. */
  private static final Duration BETWEEN_OPERATIONS = Duration.ofSeconds(3);

  private final TaskScheduler scheduler;
  private final MonoClock clock;
  private final Predicate<Term> lease;
  private final List<PeriodicTask> tasks = new CopyOnWriteArrayList<>();
  private final List<BiConsumer<CoreSnapshot, CoreSnapshot>> listeners =
      new CopyOnWriteArrayList<>();
  private volatile CoreSnapshot latest = CoreSnapshot.NONE;

  // Used by the core thread.
  private Optional<MonoTime> deferringUntil = Optional.empty();

  /** One run of a task. The state has a configuration. */
  @FunctionalInterface
  public interface StateWork {
    public void run(CoreSnapshot state) throws InterruptedException;
  }

  /** {@code lease} checks on any thread whether this node has its lease for a term now. */
  public DaemonTasks(TaskScheduler scheduler, MonoClock clock, Predicate<Term> lease) {
    this.scheduler = scheduler;
    this.clock = clock;
    this.lease = lease;
  }

  public MonoTime now() {
    return clock.now();
  }

  /** The state at the core's last tick. Use {@link #current} to decide on an action. */
  public CoreSnapshot latest() {
    return latest;
  }

  /** The latest state, unless its lease has expired since, as it does when the core is stalled. */
  public Optional<CoreSnapshot> current() {
    CoreSnapshot state = latest;
    return !state.mayAct() || lease.test(state.term()) ? Optional.of(state) : Optional.empty();
  }

  /** Adds a task without an interval. */
  public PeriodicTask onRequest(String name, Urgency urgency, TaskScheduler.Work work) {
    PeriodicTask task = scheduler.onRequest(name, urgency, work);
    tasks.add(task);
    return task;
  }

  /** Adds a publisher that ends with the other tasks. */
  public EvidencePublisher evidence(
      ToolEvidence evidence, BiConsumer<String, Optional<String>> attributes) {
    var publisher = new EvidencePublisher(evidence, scheduler, InstantSource.system(), attributes);
    tasks.add(publisher.expiry);
    return publisher;
  }

  /** Adds a task that runs now and then repeatedly. */
  public void repeat(String name, Duration interval, Urgency urgency, TaskScheduler.Work work) {
    PeriodicTask task = onRequest(name, urgency, work);
    task.repeatEvery(interval);
    task.runSoon();
  }

  /**
   * Adds a task that runs when it becomes {@code needed}, and repeats while it is. The condition is
   * checked again before each run. It gets only states with a configuration, and must be cheap
   * enough for the core thread.
   */
  public PeriodicTask repeatWhile(
      String name,
      Duration interval,
      Urgency urgency,
      Predicate<CoreSnapshot> needed,
      StateWork work) {
    Predicate<CoreSnapshot> applies =
        state -> state.definitions().isPresent() && needed.test(state);
    PeriodicTask task =
        onRequest(
            name,
            urgency,
            () -> {
              Optional<CoreSnapshot> state = current().filter(applies);
              if (state.isPresent()) {
                work.run(state.get());
              }
            });
    onChange((before, after) -> {
      if (!applies.test(after)) {
        task.stopRepeating();
      } else if (!applies.test(before)) {
        task.repeatEvery(interval);
        task.runSoon();
      }
    });
    return task;
  }

  /** The core thread calls the listener with the previous and the new state. It must not block. */
  public void onChange(BiConsumer<CoreSnapshot, CoreSnapshot> listener) {
    listeners.add(listener);
  }

  /** Called by the core thread on each tick. */
  public void publish(CoreSnapshot state) {
    if (state.isBusy()) {
      if (deferringUntil.isEmpty()) {
        scheduler.beginDeferral();
      }
      deferringUntil = Optional.of(now().plus(BETWEEN_OPERATIONS));
    }
    CoreSnapshot before = latest;
    if (!state.isSameAs(before)) {
      latest = state;
      listeners.forEach(listener -> listener.accept(before, state));
    }
    if (deferringUntil.isPresent()
        && !state.isBusy()
        && (state.settled() || !now().before(deferringUntil.get()))) {
      endDeferral();
    }
  }

  private void endDeferral() {
    deferringUntil.ifPresent(_ -> scheduler.endDeferral());
    deferringUntil = Optional.empty();
  }

  /** A run that has begun continues, but may no longer act. */
  @Override
  public void close() {
    latest = CoreSnapshot.NONE;
    tasks.forEach(PeriodicTask::close);
    endDeferral();
  }
}
