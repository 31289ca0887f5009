package ha.core.api;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.OrderAccepted;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.RequestError;
import ha.core.api.CallQueue.Queued;
import ha.core.api.CallQueue.Running;
import ha.core.api.config.ApplyHandler;
import ha.core.api.request.PromisedMigrations;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.call.Lane;
import ha.core.controller.plan.Decider;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Schedules API calls. The leader answers them; without a leader, the node that received a call
 * answers it. Worker threads compute the answers, one call per {@link Lane} at a time. This class
 * keeps the calls that wait for a worker, a commit or a progress event. Not thread-safe.
 */
public final class ApiHandler {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  /** Equal to the timeout of a forwarded call. */
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  /** The maximum number of progress polls. Beyond it, the oldest one is answered early. */
  private static final int MAX_WAITING = 500;

  /** The maximum number of evaluations of a call while the cluster state keeps changing. */
  private static final int MAX_ATTEMPTS = 5;

  private static final Fix RETRY = Fix.advice("retry in a few seconds");
  private static final Fix CHECK_RESULT =
      Fix.hactl("status").after("check the result before you repeat the command");

  private final ProgressFeed feed = new ProgressFeed();
  private final CallQueue queue = new CallQueue();
  private final TreeMap<Long, Waiting> waiting = new TreeMap<>();
  private final Map<Long, Recording> recording = new TreeMap<>();
  private final List<DeferredCall> deferred = new ArrayList<>();
  private final PowerChecks powerChecks = new PowerChecks();
  private final Decider decider;
  private final ApplyHandler applyHandler;
  private final Function<ApiView, MoveForecast> failover;
  private Predicate<List<LedgerEntry>> conflicts = _ -> false;
  private long tokens;

  public ApiHandler(Decider decider, ApplyHandler applyHandler) {
    this(decider, applyHandler, _ -> MoveForecast.NONE);
  }

  /** {@code failover} gives the latest result of the failover check, for the status. */
  public ApiHandler(
      Decider decider, ApplyHandler applyHandler, Function<ApiView, MoveForecast> failover) {
    this.decider = decider.withoutWitnesses();
    this.applyHandler = applyHandler;
    this.failover = failover;
  }

  /** A long poll for progress events. */
  private record Waiting(Optional<String> since, MonoTime until) {}

  /** A call that waits for its log entries to be committed. */
  private record Recording(long number, Lane lane, CallResult.ToCommit what) {}

  /** A call that was evaluated against a state that uncommitted entries are about to change. */
  private record DeferredCall(Queued queued, List<LedgerEntry> entries) {}

  /** Sets the check of whether a call's entries must wait for uncommitted entries. */
  public void setConflictCheck(Predicate<List<LedgerEntry>> check) {
    conflicts = check;
  }

  /** The recent progress events, which the runtime adds. */
  public ProgressFeed feed() {
    return feed;
  }

  /**
   * Refuses a daemon restart outside maintenance mode, because the exiting daemon would move or
   * stop its resources.
   */
  public static Optional<ApiReply> maintenanceRefusal(ApiCall call, Supplier<ApiView> situation) {
    if (Routes.of(call).filter(route -> route.needsMaintenance).isEmpty()) {
      return Optional.empty();
    }
    ApiView s = situation.get();
    boolean handsOff =
        s.definitions()
            .filter(d -> d.witnesses().contains(s.self()) || s.isHandsOff(s.self(), d))
            .isPresent();
    return handsOff
        ? Optional.empty()
        : Optional.of(
            ApiReply.failed(
                RequestError.MAINTENANCE_REQUIRED,
                s.self()
                    + " is not in maintenance mode, so restarting the daemon would move or stop its"
                    + " resources",
                Fix.hactl("upgrade"),
                Fix.hactl("maintenance", "on", s.self()).after("first run")));
  }

  /** Accepts a call. Every call is answered exactly once, now or by a later step. */
  public List<ApiEffect> call(
      long number, ApiCall call, Supplier<ApiView> situation, MonoTime now) {
    List<ApiEffect> out = new ArrayList<>();
    Optional<Endpoint<?, ?>> endpoint = call.endpoint();
    if (endpoint.isEmpty()) {

      String message = "no such endpoint: " + call.method() + " " + call.path();
      answer(number, ApiReply.failed(RequestError.NO_SUCH_ENDPOINT, message), out);
    } else if (endpoint.get().equals(Endpoints.PROGRESS)) {
      try {
        progress(number, call, now, out);
      } catch (RuntimeException e) {
        conclude(number, Lane.SHORT, CallResult.bug(call.toString(), e), ClusterRecord.EMPTY, out);
      }
    } else {
      enqueue(new Queued(number, call, endpoint.get(), now.plus(TIMEOUT), 1), situation, now, out);
    }
    return out;
  }

  private void enqueue(
      Queued queued, Supplier<ApiView> situation, MonoTime now, List<ApiEffect> out) {
    if (queue.add(queued)) {
      next(queued.lane(), situation, now, out);
    } else {
      String message = "the daemon has too many requests in its queue";
      answer(queued.number(), ApiReply.failed(RequestError.DAEMON_BUSY, message, RETRY), out);
    }
  }

  /** Handles the result of {@link ApiEffect.CheckPower}. The waiting calls are evaluated again. */
  public List<ApiEffect> powerChecked(
      NodeName node, boolean on, Supplier<ApiView> situation, MonoTime now) {
    List<ApiEffect> out = new ArrayList<>();
    for (var held : powerChecks.release(call -> call.check().node().equals(node))) {
      if (on) {
        answer(held.queued().number(), ApiReply.failed(held.check().refusal()), out);
      } else {
        enqueue(held.queued().afterPowerCheck(), situation, now, out);
      }
    }
    return out;
  }

  /** With a silent fence device, the administrator's word counts. */
  public List<ApiEffect> tick(Supplier<ApiView> situation, MonoTime now) {
    if (powerChecks.isEmpty()) {
      return List.of();
    }
    List<ApiEffect> out = new ArrayList<>();
    powerChecks
        .release(call -> !now.before(call.until()))
        .forEach(held -> enqueue(held.queued().afterPowerCheck(), situation, now, out));
    return List.copyOf(out);
  }

  private static void answer(long number, ApiReply reply, List<ApiEffect> out) {
    out.add(new ApiEffect.Answer(number, reply));
  }

  /** Serializes the answer on a worker thread, because it may be large. */
  private static void write(long number, Lane lane, Record answer, List<ApiEffect> out) {
    out.add(
        new ApiEffect.Evaluate(
            number, lane == Lane.URGENT ? lane : Lane.SHORT, () -> serialized(answer)));
  }

  private static CallResult serialized(Record answer) {
    try {
      return answer instanceof ApiError error
          ? new CallResult.Answered(ApiReply.failed(error))
          : CallResult.answered(answer);
    } catch (RuntimeException e) {
      return CallResult.bug("writing a " + answer.getClass().getSimpleName(), e);
    }
  }

  // ---- considering ---------------------------------------------------------------------------

  private void next(Lane lane, Supplier<ApiView> situation, MonoTime now, List<ApiEffect> out) {
    Optional<Queued> next = queue.next(lane);
    while (next.isPresent() && !now.before(next.get().until())) {
      String message = "the request timed out in the daemon's queue";
      answer(next.get().number(), ApiReply.failed(RequestError.DAEMON_BUSY, message, RETRY), out);
      next = queue.next(lane);
    }
    next.ifPresent(queued -> evaluate(queued, situation.get(), out));
  }

  private void evaluate(Queued queued, ApiView s, List<ApiEffect> out) {
    CoreRequest<?> request =
        new CoreRequest<>(
            Routes.of(queued.endpoint()),
            queued.call(),
            s,
            feed.all(),
            decider,
            applyHandler,
            failover);
    queue.begun(queued, Precondition.of(s));
    out.add(new ApiEffect.Evaluate(queued.number(), queued.lane(), request::evaluate));
  }

  /** Handles the result of {@link ApiEffect.Evaluate}. */
  public List<ApiEffect> evaluated(
      long number,
      CallResult what,
      Precondition precondition,
      Supplier<ApiView> situation,
      MonoTime now) {
    List<ApiEffect> out = new ArrayList<>();
    Running running = queue.ended(number).orElse(null);
    if (running == null) { // The worker only serialized an answer.
      conclude(number, Lane.SHORT, what, precondition.record(), out);
      return out;
    }
    Queued queued = running.queued();
    if (what instanceof CallResult.UnlessPoweredOn check && queued.powerChecked()) {
      what = check.result();
    } else if (what instanceof CallResult.UnlessPoweredOn check) {
      powerChecks.hold(queued, check, now);
    }
    boolean acts =
        what instanceof CallResult.ToCommit
            || what instanceof CallResult.Leaderless
            || what instanceof CallResult.NeedsFence;
    boolean stale =
        (acts && !precondition.isSameAs(running.ground()))
            || (what instanceof CallResult.ToCommit request
                && PromisedMigrations.isOutdated(request, situation));
    if (stale && queued.tries() < MAX_ATTEMPTS) {
      evaluate(queued.again(), situation.get(), out);
      return out;
    }
    if (stale) {
      String message = "the cluster state kept changing while the request was being checked";
      answer(number, ApiReply.failed(RequestError.CLUSTER_STATE_CHANGED, message, RETRY), out);
    } else if (what instanceof CallResult.ToCommit request
        && !isSecondConfiguration(request)
        && conflicts.test(request.entries())) {
      deferred.add(new DeferredCall(queued, request.entries()));
    } else {
      conclude(number, queued.lane(), what, precondition.record(), out);
    }
    next(queued.lane(), situation, now, out);
    return out;
  }

  /** Such a change is refused, because its author has not seen the other one. */
  private boolean isSecondConfiguration(CallResult.ToCommit request) {
    return request.definitions()
        && recording.values().stream().anyMatch(o -> o.what().definitions());
  }

  /** Evaluates the deferred calls again if their conflict has ended. Call after each commit. */
  public List<ApiEffect> resumeDeferred(Supplier<ApiView> situation, MonoTime now) {
    List<ApiEffect> out = new ArrayList<>();
    for (Iterator<DeferredCall> all = deferred.iterator(); all.hasNext(); ) {
      DeferredCall call = all.next();
      if (!conflicts.test(call.entries())) {
        all.remove();
        enqueue(call.queued(), situation, now, out);
      }
    }
    return out;
  }

  private void conclude(
      long number, Lane lane, CallResult what, ClusterRecord record, List<ApiEffect> out) {
    switch (what) {
      case CallResult.Answered a -> {
        a.bug().ifPresent(text -> out.add(new ApiEffect.Bug(text)));
        answer(number, a.reply(), out);
      }
      case CallResult.Refused(ApiError error) -> answer(number, ApiReply.failed(error), out);
      case CallResult.UnlessPoweredOn check -> out.add(new ApiEffect.CheckPower(check.node()));
      case CallResult.NeedsFence fence -> out.add(new ApiEffect.FenceWithoutLeader(number, fence));
      case CallResult.NeedsNodeQuery asking -> out.add(new ApiEffect.AskNodes(number, asking));
      case CallResult.Leaderless word -> {
        out.addAll(word.effects());
        answer(number, ApiReply.ok(new OrderAccepted(feed.cursor(), word.text())), out);
      }
      case CallResult.ToCommit r -> {
        if (isSecondConfiguration(r)) {
          String message = "another configuration change is being recorded";
          Fix compare =
              Fix.hactl("config", "diff", "FILE")
                  .after("review the other change before you apply again");
          answer(
              number, ApiReply.failed(RequestError.CONFIGURATION_CONFLICT, message, compare), out);
        } else if (r.entries().isEmpty()) {
          write(number, lane, r.answer().apply(feed.cursor(), record), out);
        } else {
          tokens++;
          // Negative, to avoid collisions with the controller's tokens.
          recording.put(-tokens, new Recording(number, lane, r));
          out.add(new ApiEffect.Commit(-tokens, r.entries()));
        }
      }
    }
  }

  /** Handles the result of {@link ApiEffect.Commit}. */
  public List<ApiEffect> recorded(long token, boolean committed, String why, ClusterRecord record) {
    List<ApiEffect> out = new ArrayList<>();
    Recording what = recording.remove(token);
    if (what == null) {
      return out;
    }
    if (!committed) {
      answer(
          what.number(),
          ApiReply.failed(
              RequestError.REQUEST_NOT_COMMITTED,
              "the request may not have been recorded: " + why,
              CHECK_RESULT),
          out);
    } else {
      Record answer = what.what().answer().apply(feed.cursor(), record);
      write(what.number(), what.lane(), answer, out);
    }
    return out;
  }

  // ---- news ----------------------------------------------------------------------------------

  private void progress(long number, ApiCall call, MonoTime now, List<ApiEffect> out) {
    Queries.OfProgress query;
    try {
      query = QueryString.read(call.query(), Queries.OfProgress.class);
    } catch (IllegalArgumentException e) {
      answer(number, ApiReply.malformed(e), out);
      return;
    }
    Duration timeout = query.patience().orElse(Duration.ZERO);
    if (timeout.compareTo(LONGEST_WAIT) > 0) {
      timeout = LONGEST_WAIT;
    }
    boolean nothingToWaitFor = timeout.isZero() || feed.hasNews(query.since());
    if (nothingToWaitFor) {
      write(number, Lane.SHORT, feed.after(query.since()), out);
      return;
    }
    Optional<String> since = Optional.of(query.since().orElse(feed.cursor()));
    waiting.put(number, new Waiting(since, now.plus(timeout)));
    if (waiting.size() > MAX_WAITING) {
      var first = waiting.pollFirstEntry();
      write(first.getKey(), Lane.SHORT, feed.after(first.getValue().since()), out);
    }
  }

  /** Answers the progress polls that have new events or have timed out. Call after each step. */
  public List<ApiEffect> afterStep(MonoTime now) {
    List<ApiEffect> out = new ArrayList<>();
    Iterator<Map.Entry<Long, Waiting>> all = waiting.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<Long, Waiting> one = all.next();
      Waiting w = one.getValue();
      if (feed.hasNews(w.since()) || !now.before(w.until())) {
        write(one.getKey(), Lane.SHORT, feed.after(w.since()), out);
        all.remove();
      }
    }
    return out;
  }

  /** Whether any progress poll is waiting for {@link #afterStep}. */
  public boolean hasProgressPolls() {
    return !waiting.isEmpty();
  }

  /** Answers all waiting calls when this node loses the leadership, so that callers can retry. */
  public List<ApiEffect> leadershipEnded() {
    feed.settled(false);
    List<ApiEffect> out = new ArrayList<>();
    waiting.forEach((number, w) -> write(number, Lane.SHORT, feed.after(w.since()), out));
    waiting.clear();
    recording.forEach((token, what) ->
        answer(
            what.number(),
            ApiReply.failed(
                RequestError.REQUEST_NOT_COMMITTED,
                "the request may not have been recorded: the leader changed",
                CHECK_RESULT),
            out));
    recording.clear();
    String message = "the leader changed while the request was waiting, so nothing was changed";
    for (DeferredCall call : deferred) {
      answer(
          call.queued().number(),
          ApiReply.failed(RequestError.LEADER_CHANGED, message, RETRY),
          out);
    }
    deferred.clear();
    return out;
  }
}
