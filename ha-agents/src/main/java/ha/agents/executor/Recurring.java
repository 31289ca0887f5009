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
import java.time.Duration;
import java.util.Optional;

/** An operation that goes on until it is cancelled. */
final class Recurring {
  private static final int GRAIN_SHARE = 10;
  private static final Duration COARSEST_GRAIN = Duration.ofSeconds(1);

  /** One change seldom comes alone. */
  private static final Duration HURRY = Duration.ofMillis(200);

  final OperationRequest request;
  private Optional<AgentResult> first = Optional.empty();
  private Optional<AgentResult> last = Optional.empty();
  private Optional<MonoTime> next = Optional.empty();
  private boolean hasRun;
  private int timeouts;
  private boolean again;
  private boolean cancelled;
  private boolean soon;

  Recurring(OperationRequest request) {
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

  /** When it runs again; empty while it runs or waits for its turn. */
  Optional<MonoTime> next() {
    return next;
  }

  /** Lets it come again; at once after an excused timeout. */
  void schedule(MonoTime now) {
    next = Optional.of(again ? now : soon ? now.plus(HURRY) : afterInterval(now));
  }

  /** The next run is not to wait for the interval; whether that is news. */
  boolean hurry() {
    boolean news = !soon;
    soon = true;
    return news;
  }

  /** The next run begins. */
  void comesNow() {
    soon = false;
    next = Optional.empty();
  }

  boolean hasRun() {
    return hasRun;
  }

  /**
   * Whether this timeout is no failure yet; one that follows no answer, or too many others, is.
   * Answers end a row of timeouts.
   */
  boolean excuses(AgentResult result) {
    timeouts = result instanceof TimedOut ? timeouts + 1 : 0;
    again = timeouts > 0 && timeouts <= request.action().timeoutsAllowed() && last.isPresent();
    return again;
  }

  /** Takes a result in; whether it is worth a report: the first, a change, a failure. */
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
   * "Not running" is none where it was so from the beginning: it was requested for a stopped one.
   */
  private boolean failure(AgentResult result) {
    return switch (result) {
      case Ok _, Promoted _ -> false;
      case NotRunning _ -> first.filter(NotRunning.class::isInstance).isEmpty();
      case Failed _, TimedOut _, Unknown _ -> true;
    };
  }

  /**
   * A little later than the interval says, at a round moment: a daemon that is woken for each
   * monitor by itself spends more on waking than on monitors. How many run at once is limited
   * anyway.
   */
  private MonoTime afterInterval(MonoTime now) {
    Duration interval = key().interval();
    long grain = Math.clamp(interval.toNanos() / GRAIN_SHARE, 1, COARSEST_GRAIN.toNanos());
    MonoTime due = now.plus(interval);
    return due.plus(Duration.ofNanos(Math.floorMod(-due.nanos(), grain)));
  }
}
