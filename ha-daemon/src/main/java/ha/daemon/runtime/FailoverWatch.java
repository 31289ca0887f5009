package ha.daemon.runtime;

import ha.api.FailoverReadiness;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.controller.plan.Decider;
import ha.daemon.runtime.loop.ViewSource;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews the {@link MoveForecast} on the leader after each change. */
public final class FailoverWatch {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration MIN_PAUSE = Duration.ofMillis(500);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

  /** The check waits this long for a cluster that has not settled. */
  private static final Duration WHILE_BUSY = Duration.ofSeconds(20);

  /** The check uses at most this fraction of one CPU. */
  private static final int CPU_SHARE = 20;

  /** A result is reported as outdated once a change has been unchecked for this time. */
  private static final Duration MAX_AGE = Duration.ofSeconds(2);

  private record Assessment(Term term, MoveForecast forecast) {}

  private final Decider decider;
  private final DaemonTasks tasks;
  private final ViewSource core;
  private final PeriodicTask task;

  /** The time of the first change that no check has begun to cover. */
  private final AtomicReference<Optional<MonoTime>> changedAt =
      new AtomicReference<>(Optional.empty());

  /** The time of the first change that the running check covers. */
  private volatile Optional<MonoTime> checking = Optional.empty();

  private volatile Assessment latest = new Assessment(Term.NONE, MoveForecast.NONE);
  private MonoTime notBefore;

  public FailoverWatch(Decider decider, DaemonTasks tasks, ViewSource core) {
    this.decider = decider;
    this.tasks = tasks;
    this.core = core;
    this.notBefore = tasks.now();
    this.task = tasks.onRequest("failover-check", Urgency.DEFERRABLE, this::checkIfDue);
    tasks.onChange(this::changed);
  }

  /** The latest result. It is outdated when the membership changes, which starts a new term. */
  public MoveForecast of(ApiView view) {
    boolean outdated = isOld(changedAt.get()) || isOld(checking);
    Assessment known = latest;
    if (view.leading().isEmpty() || !known.term().equals(view.term())) {
      return MoveForecast.NONE;
    }
    return outdated ? known.forecast().asOutdated() : known.forecast();
  }

  private boolean isOld(Optional<MonoTime> change) {
    return change.isPresent() && !tasks.now().before(change.get().plus(MAX_AGE));
  }

  /** True if this node leads and has no result for its term yet. */
  boolean isPending(ApiView view) {
    return view.leading().isPresent() && !latest.term().equals(view.term());
  }

  private void changed(CoreSnapshot before, CoreSnapshot after) {
    if (!after.leading()) {
      changedAt.set(Optional.empty());
    } else if (!before.leading()
        || before.settled() != after.settled()
        || !before.record().position().equals(after.record().position())) {
      changedAt.updateAndGet(first -> first.or(() -> Optional.of(tasks.now())));
      task.runAfter(after.settled() ? Duration.ZERO : WHILE_BUSY);
    }
  }

  private void checkIfDue() throws InterruptedException {
    CoreSnapshot state = tasks.latest();
    if (!state.leading()) {
      return;
    }
    MonoTime now = tasks.now();
    MonoTime first = changedAt.updateAndGet(at -> at.or(() -> Optional.of(now))).orElse(now);
    MonoTime due = state.settled() ? notBefore : notBefore.max(first.plus(WHILE_BUSY));
    if (now.before(due)) {
      task.runAfter(due.since(now));
      return;
    }
    checking = Optional.of(first);
    changedAt.set(Optional.empty());
    check(core.view());
    checking = Optional.empty();
  }

  private void check(ApiView view) {
    MonoTime began = tasks.now();
    MoveForecast forecast = MoveForecast.NONE;
    try {
      forecast = MoveForecast.of(view, decider);
    } catch (RuntimeException e) {
      LOG.error("Bug: cannot predict the result of a node failure", e);
    }
    latest = new Assessment(view.term(), forecast);
    Duration share = tasks.now().since(began).multipliedBy(CPU_SHARE);
    Duration pause = Durations.min(WHILE_BUSY, Durations.max(MIN_PAUSE, share));
    notBefore = tasks.now().plus(pause);
    // A failure stops banning its node after some time, and no log entry marks that moment.
    if (!view.record().failures().isEmpty()
        && forecast
            .readiness()
            .filter(result -> result.verdict() != FailoverReadiness.Survival.READY)
            .isPresent()) {
      task.runAfter(Durations.max(AFTER_FAILURE, pause));
    }
  }
}
