package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.OcfCodes;
import ha.model.MonoTime;
import ha.model.OperationKey;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import java.time.Duration;
import java.util.Optional;

/** An operation that repeats until it is canceled. */
final class RecurringOperation {
  private static final int GRAIN_SHARE = 10;
  private static final Duration COARSEST_GRAIN = Duration.ofSeconds(1);

  /** The delay of an early monitor. Changes tend to come in bursts. */
  private static final Duration HURRY = Duration.ofMillis(200);

  final OperationRequest request;
  private Optional<AgentResult> first = Optional.empty();
  private Optional<AgentResult> last = Optional.empty();
  private Optional<MonoTime> next = Optional.empty();
  private Optional<MonoTime> lastDue = Optional.empty();
  private boolean hasRun;
  private int timeouts;
  private boolean again;
  private boolean cancelled;
  private boolean soon;

  RecurringOperation(OperationRequest request) {
    this.request = request;
  }

  OperationKey key() {
    return request.action().key();
  }

  boolean cancelled() {
    return cancelled;
  }

  void cancel() {
    cancelled = true;
    next = Optional.empty();
  }

  /** The time of the next run; empty while a run is queued or in progress. */
  Optional<MonoTime> next() {
    return next;
  }

  /** Schedules the next run. After a tolerated timeout, it is due immediately. */
  void schedule(MonoTime now) {
    next = Optional.of(again ? now : soon ? now.plus(HURRY) : afterInterval(now));
  }

  /** Requests an early run. Returns false if one was already requested. */
  boolean hurry() {
    boolean news = !soon;
    soon = true;
    return news;
  }

  /** The next run begins. */
  void comesNow() {
    soon = false;
    lastDue = next;
    next = Optional.empty();
  }

  boolean hasRun() {
    return hasRun;
  }

  /**
   * True if the result is a timeout that is tolerated. A timeout is a failure if there is no
   * earlier result, or after too many consecutive timeouts.
   */
  boolean excuses(AgentResult result) {
    timeouts = result instanceof TimedOut ? timeouts + 1 : 0;
    again = timeouts > 0 && timeouts <= request.action().timeoutsAllowed() && last.isPresent();
    return again;
  }

  /**
   * Records a result. Returns true if it must be reported: the first one, a change or a failure.
   */
  boolean took(AgentResult result, boolean counted) {
    boolean changed = last.isEmpty() || !alike(last.get(), result);
    if (first.isEmpty()) {
      first = Optional.of(result);
    }
    last = Optional.of(result);
    hasRun |= counted;
    return changed || failure(result);
  }

  private static boolean alike(AgentResult one, AgentResult other) {
    // The status quotes the reason of a degraded result, so that reason must stay current.
    boolean degraded =
        (one instanceof Ok ok && ok.degraded())
            || (one instanceof Promoted promoted && promoted.degraded());
    return one.getClass() == other.getClass()
        && OcfCodes.exitCode(one) == OcfCodes.exitCode(other)
        && (!degraded || one.reason().equals(other.reason()));
  }

  /**
   * "Not running" is expected if it was the first result, as when monitoring a stopped resource.
   */
  private boolean failure(AgentResult result) {
    return switch (result) {
      case Ok _, Promoted _ -> false;
      case NotRunning _ -> first.filter(NotRunning.class::isInstance).isEmpty();
      case Failed _, TimedOut _, Unknown _ -> true;
    };
  }

  /**
   * Rounds the due time up, so that monitors run in batches. Waking the daemon for each monitor
   * would cost more than the monitors themselves. The concurrency limit still applies.
   */
  private MonoTime afterInterval(MonoTime now) {
    Duration interval = key().interval();
    // A slow monitor keeps its whole pause, so that it cannot occupy an overloaded host.
    boolean slow = lastDue.filter(at -> at.plus(interval.dividedBy(2)).before(now)).isPresent();
    if (runsInRounds() && !slow) {
      return now.plus(interval.minusNanos(Math.floorMod(now.nanos(), interval.toNanos())));
    }
    long grain = Math.clamp(interval.toNanos() / GRAIN_SHARE, 1, COARSEST_GRAIN.toNanos());
    MonoTime due = now.plus(interval);
    return due.plus(Duration.ofNanos(Math.floorMod(-due.nanos(), grain)));
  }

  /** These monitors share their queries; see {@link ha.host.view.ToolView}. */
  private boolean runsInRounds() {
    AgentRef agent = request.action().agent();
    return agent.standard().equals(AgentRef.BUILT_IN)
        && (agent.has(AgentTrait.VIRTUAL_MACHINE) || agent.has(AgentTrait.DRBD));
  }
}
