package ha.host.view;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.agents.command.MonoClock;
import ha.host.ToolEnvironment;
import ha.host.ToolQuery;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One tool's event stream, and its latest answer about all resources. Thread-safe.
 *
 * <p>Monitors run in <i>rounds</i>, which begin at the multiples of their interval. The first
 * monitor of a round runs the query, and the others share the reading. A monitor never gets a
 * reading that began before its round, before the resource's latest event, or before the end of the
 * resource's previous operation. Sharing therefore delays no detection, even if events are lost.
 */
public final class ToolView<T> {
  /** The usual monitor interval with a margin. */
  private static final Duration MAX_AGE = Duration.ofSeconds(15);

  /** One run of a recurring monitor. */
  public record MonitorRun(
      ResourceId resource, Duration interval, Commands commands, MonoTime deadline) {}

  /** The value is empty if the query has failed. {@code limit} is the time that the tool had. */
  record Reading<T>(
      long number,
      MonoTime began,
      Instant at,
      Optional<T> value,
      boolean timedOut,
      Duration limit) {}

  private static final class Subscriber {
    final Predicate<String> concerns;
    final Runnable notification;

    boolean changed = true;

    Subscriber(Predicate<String> concerns, Runnable notification) {
      this.concerns = concerns;
      this.notification = notification;
    }
  }

  private final List<String> eventCommand;
  private final MonoClock clock;
  private final ReentrantLock querying = new ReentrantLock();

  // Guarded by this.
  private final Map<ResourceId, Subscriber> subscribers = new TreeMap<>();
  private final List<Consumer<String>> listeners = new ArrayList<>();

  /** For each resource, the number of the latest reading that is too old for it. */
  private final Map<ResourceId, Long> lastOutdated = new HashMap<>();

  private Following events = Following.NONE;
  private @Nullable Reading<T> last;
  private long queries;
  private long queriesAtLastChange;

  ToolView(List<String> eventCommand, MonoClock clock) {
    this.eventCommand = eventCommand;
    this.clock = clock;
  }

  /**
   * Runs {@code notification} after each line that {@code concerns} accepts. The stream is open
   * only while a resource is watched.
   */
  public synchronized Following watch(
      ResourceId resource, Commands commands, Predicate<String> concerns, Runnable notification) {
    Subscriber subscriber = new Subscriber(concerns, notification);
    open(commands);
    subscribers.put(resource, subscriber);
    return () -> remove(resource, subscriber);
  }

  /** Passes each line of the event stream to {@code listener}, which must not block. */
  synchronized Following listen(Commands commands, Consumer<String> listener) {
    open(commands);
    listeners.add(listener);
    return () -> remove(listener);
  }

  private boolean isUnused() {
    return subscribers.isEmpty() && listeners.isEmpty();
  }

  private void open(Commands commands) {
    if (isUnused()) {
      events = commands.follow(command(eventCommand), this::onEvent);
    }
  }

  private synchronized void remove(Consumer<String> listener) {
    listeners.remove(listener);
    closeIfUnused();
  }

  private synchronized void remove(ResourceId resource, Subscriber subscriber) {
    subscribers.remove(resource, subscriber);
    closeIfUnused();
  }

  private void closeIfUnused() {
    if (isUnused()) {
      events.close();
      events = Following.NONE;
    }
  }

  private void onEvent(String line) {
    List<Runnable> notifications = new ArrayList<>();
    synchronized (this) {
      listeners.forEach(listener -> notifications.add(() -> listener.accept(line)));
      subscribers.forEach((resource, subscriber) -> {
        if (subscriber.concerns.test(line)) {
          outdate(resource, true);
          notifications.add(subscriber.notification);
        }
      });
    }
    // The executor closes watches while it holds its own lock.
    notifications.forEach(Runnable::run);
  }

  /**
   * Keeps the resource from using any reading that has already begun.
   *
   * @param changed whether the resource may have changed
   */
  public synchronized void outdate(ResourceId resource, boolean changed) {
    lastOutdated.put(resource, queries);
    Subscriber subscriber = subscribers.get(resource);
    if (subscriber != null) {

      subscriber.changed |= changed;
    }
    if (changed) {
      queriesAtLastChange = queries;
    }
  }

  /** True if the event stream is open, and the resource has not changed since the previous call. */
  public synchronized boolean wasQuiet(ResourceId resource) {
    Subscriber subscriber = subscribers.get(resource);
    if (subscriber == null) {
      return false;
    }
    boolean changed = subscriber.changed;
    subscriber.changed = !events.isRunning();
    return !changed && !subscriber.changed;
  }

  /**
   * The reading of the monitor's round. Empty if the query has failed; the monitor must then ask
   * the tool itself.
   *
   * @throws TimeoutException if the tool did not answer
   */
  public Optional<T> read(MonitorRun run, ToolQuery<T> query)
      throws InterruptedException, TimeoutException {

    MonoTime now = clock.now();
    MonoTime round =
        now.plus(Duration.ofNanos(-Math.floorMod(now.nanos(), run.interval().toNanos())));
    if (querying.tryLock(run.deadline().since(now).toNanos(), TimeUnit.NANOSECONDS)) {
      try {
        Reading<T> reading = usable(run.resource(), round);
        // A monitor that had little time left must not make the tool look hung to the others.
        Duration halfOfOwn = run.deadline().since(clock.now()).dividedBy(2);
        if (reading == null || (reading.timedOut() && reading.limit().compareTo(halfOfOwn) < 0)) {
          reading = ask(run, query);
        }
        if (!reading.timedOut()) {
          return reading.value();
        }
      } finally {
        querying.unlock();
      }
    }
    throw new TimeoutException(query.words().getFirst() + " did not answer in time");
  }

  private synchronized @Nullable Reading<T> usable(ResourceId resource, MonoTime round) {
    return last != null
            && last.number() > lastOutdated.getOrDefault(resource, queries)
            && !last.began().before(round)
        ? last
        : null;
  }

  private Reading<T> ask(MonitorRun run, ToolQuery<T> query) throws InterruptedException {
    long number;
    synchronized (this) {
      number = ++queries;
    }
    MonoTime began = clock.now();
    CommandOutcome outcome = run.commands().run(command(query.words()), run.deadline());
    Optional<T> value =
        outcome instanceof CommandOutcome.Exited exited && exited.code() == 0
            ? query.tryRead(exited.output())
            : Optional.empty();
    Reading<T> reading =
        new Reading<>(
            number,
            began,
            Instant.now(),
            value,
            outcome instanceof CommandOutcome.Expired,
            run.deadline().since(began));
    synchronized (this) {
      last = reading;
    }
    return reading;
  }

  /**
   * Empty if the reading is old, a resource has changed since, or the event stream is lost (S17).
   */
  synchronized Optional<Reading<T>> latest() {
    return Optional.ofNullable(last)
        .filter(reading ->
            !subscribers.isEmpty()
                && events.isRunning()
                && reading.number() > queriesAtLastChange
                && clock.now().before(reading.began().plus(MAX_AGE)));
  }

  /** For statistics only, because the reading can have any age. Empty if nothing is watched. */
  synchronized Optional<Reading<T>> lastOfAnyAge() {
    return Optional.ofNullable(last).filter(_ -> !subscribers.isEmpty());
  }

  static Command command(List<String> words) {
    return Command.of(words, ToolEnvironment.VARIABLES).forParsing();
  }
}
