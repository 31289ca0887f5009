package ha.daemon.runtime;

import ha.agents.command.MonoClock;
import ha.api.FailoverReadiness;
import ha.daemon.api.view.ApiView;
import ha.daemon.api.whatif.FailoverCheck;
import ha.daemon.controller.Controller;
import ha.daemon.controller.plan.Decider;
import ha.daemon.core.NodeCore;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.ledger.Position;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the {@link FailoverCheck} on the leader after each change, on a thread of its own. */
final class FailoverWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration MIN_PAUSE = Duration.ofMillis(500);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

  /** The check waits this long for a busy cluster, so that it does not slow down a failover. */
  private static final Duration WHILE_BUSY = Duration.ofSeconds(20);

  /** The check uses at most this fraction of one CPU. */
  private static final int CPU_SHARE = 20;

  private record Assessment(Term term, Optional<FailoverReadiness> readiness) {}

  private final Decider decider;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("failover-check").factory());

  private volatile Assessment latest = new Assessment(Term.NONE, Optional.empty());
  private volatile Optional<MonoTime> idleSince = Optional.of(MonoClock.SYSTEM.now());

  // Used by the core thread.
  private Position checked = Position.START;
  private boolean wasSettled;
  private MonoTime checkedAt = new MonoTime(0);
  private Optional<MonoTime> changedAt = Optional.empty();

  FailoverWatch(Decider decider) {
    this.decider = decider;
  }

  /** The latest result. It is outdated when the membership changes, which starts a new term. */
  Optional<FailoverReadiness> of(ApiView view) {
    Assessment known = latest;
    return known
        .readiness()
        .filter(_ -> view.leading().isPresent() && known.term().equals(view.term()))
        .map(result -> FailoverCheck.during(view.record().operations(), result));
  }

  /** True if this node leads and has no result for its term yet. */
  boolean isPending(ApiView view) {
    return view.leading().isPresent() && !latest.term().equals(view.term());
  }

  /** Called by the core thread on each tick. */
  void loopIsAlive(NodeCore core, MonoTime now) {
    Controller controller = core.controller();
    if (!controller.isLeading()) {
      changedAt = Optional.empty();
      return;
    }
    boolean settled = controller.isSettled();
    if (changedAt.isEmpty()
        && (settled != wasSettled
            || mayHaveExpired(controller, now)
            || !checked.equals(controller.record().position()))) {
      changedAt = Optional.of(now);
    }
    boolean due =
        changedAt.isPresent() && (settled || now.since(changedAt.get()).compareTo(WHILE_BUSY) >= 0);
    if (due && idleSince.filter(since -> !now.before(since)).isPresent()) {
      changedAt = Optional.empty();
      checked = controller.record().position();
      wasSettled = settled;
      checkedAt = now;
      idleSince = Optional.empty();
      ApiView view = core.situation();
      thread.execute(() -> check(view));
    }
  }

  /** A failure stops banning its node after some time, and no log entry marks that moment. */
  private boolean mayHaveExpired(Controller controller, MonoTime now) {
    Optional<FailoverReadiness> known = latest.readiness();
    return known.isPresent()
        && known.get().verdict() != FailoverReadiness.Survival.READY
        && !controller.record().failures().isEmpty()
        && now.since(checkedAt).compareTo(AFTER_FAILURE) >= 0;
  }

  private void check(ApiView view) {
    MonoTime began = MonoClock.SYSTEM.now();
    Optional<FailoverReadiness> readiness = Optional.empty();
    try {
      readiness = FailoverCheck.now(view, decider);
    } catch (RuntimeException e) {
      LOG.error("Bug: cannot predict the result of a node failure", e);
    }
    latest = new Assessment(view.term(), readiness);
    MonoTime now = MonoClock.SYSTEM.now();
    idleSince =
        Optional.of(
            now.plus(
                Durations.min(
                    WHILE_BUSY,
                    Durations.max(MIN_PAUSE, now.since(began).multipliedBy(CPU_SHARE)))));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
