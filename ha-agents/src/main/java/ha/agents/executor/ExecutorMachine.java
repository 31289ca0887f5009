package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Operation;
import ha.agents.executor.ExecutorEffect.Tell;
import ha.agents.executor.OperationResult.Excused;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Refused;
import ha.agents.executor.OperationResult.Unsolicited;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which operation runs on this node, and when. Deterministic; knows no clock, thread or agent but
 * from its events, and whoever drives it does what its effects say. Not thread-safe.
 *
 * <p>One resource's operations run one after the other, in the order of their orders; different
 * resources' run at once, up to a limit, and changes go before looks. A recurring operation repeats
 * by itself and yields to every order. The way of one job:
 *
 * <pre>
 * state     until                              then
 * waiting   its turn comes                     called
 *           dropped, or its timeout is over    answered: refused, or timed out
 *           behind an agent that hangs
 * called    the node may act in its term       running
 *           it may not                         answered: refused
 * running   the agent cannot tell, and asks    running, if the node may act still
 *           for leave to try again             answered by the agent's last word if not
 * running   the agent answers                  answered; a recurring one waits for its interval, then
 *                                              for its turn
 * answered  whoever ordered has been told      over; the resource's next job may have its turn
 * </pre>
 */
public final class ExecutorMachine {
  private final ResourceTurns turns;
  private final DueTimes dueTimes = new DueTimes();
  private final Map<ResourceId, ResourceLane> lanes = new TreeMap<>();

  /** Lanes that the present step concerns. No other is looked at, however many there are. */
  private final Map<ResourceId, ResourceLane> touched = new TreeMap<>();

  private final List<ExecutorEffect> effects = new ArrayList<>();
  private Term newestTerm = Term.NONE;
  private Optional<MonoTime> alarm = Optional.empty();
  private long jobs;
  private boolean closed;

  /** The moment of the present step. */
  private MonoTime now = new MonoTime(0);

  private Instant wall = Instant.EPOCH;

  /**
   * @param limit most agents that run at once
   */
  public ExecutorMachine(int limit) {
    this.turns = new ResourceTurns(limit);
  }

  /** Whether an operation recurs. */
  public boolean recurs(OperationKey key) {
    ResourceLane lane = lanes.get(key.resource());
    return lane != null && lane.recurring(key).isPresent();
  }

  /** The newest term that was heard of. */
  Term newestTerm() {
    return newestTerm;
  }

  /** Takes note of what has happened, and returns what is to be done. */
  public List<ExecutorEffect> step(ExecutorEvent event, MonoTime mono, Instant utc) {
    now = mono;
    wall = utc;
    effects.clear();
    switch (event) {
      case ExecutorEvent.Ordered(OperationRequest request) -> order(request);
      case ExecutorEvent.TermBegan(Term term) ->
          newestTerm = term.newerThan(newestTerm) ? term : newestTerm;
      case ExecutorEvent.RecurringCancelled(OperationKey key) ->
          lane(key.resource()).recurring(key).ifPresent(r -> cancel(lane(key.resource()), r));
      case ExecutorEvent.QueueCancelled(String reason) -> cancelQueued(reason);
      case ExecutorEvent.Closed ignored -> close();
      case ExecutorEvent.AboutToBegin e -> begin(lane(e.job()), e.job(), e.permitted());
      case ExecutorEvent.Ended e -> ended(lane(e.job()), e.job(), e.result());
      case ExecutorEvent.Released e -> release(lane(e.job()), e.job(), e.hanging());
      case ExecutorEvent.HangingEnded(ResourceId resource) ->
          lane(resource).hanging = Optional.empty();
      case ExecutorEvent.Noticed e -> noticed(lane(e.resource()), e);
      case ExecutorEvent.Changed(ResourceId resource) ->
          lane(resource).closestMonitor().ifPresent(m -> lookSoon(lane(resource), m));
      case ExecutorEvent.Woken ignored -> {}
    }
    dueTimes.due(now).forEach(this::lane);
    touched.values().forEach(this::giveUpWaiting);
    touched.values().forEach(this::repeat);
    touched.values().forEach(turns::changed);
    dispatch();
    touched.values().forEach(this::putAway);
    touched.clear();
    wake();
    return List.copyOf(effects);
  }

  /** To be changed in this step. */
  private ResourceLane lane(ResourceId resource) {
    ResourceLane lane = lanes.computeIfAbsent(resource, ResourceLane::new);
    touched.put(resource, lane);
    return lane;
  }

  private ResourceLane lane(Job job) {
    return lane(job.request().resource());
  }

  private void tell(OperationResult result) {
    effects.add(new Tell(result));
  }

  // ---- orders ----------------------------------------------------------------------------------

  private void order(OperationRequest request) {
    if (closed) {
      tell(new Refused(request, "the executor is closed"));
      return;
    }
    ResourceLane lane = lane(request.resource());
    OperationKey key = request.action().key();
    Optional<Recurring> recurring =
        key.recurs() ? Optional.of(new Recurring(request)) : Optional.empty();
    if (recurring.isPresent()) {
      lane.recurring(key).ifPresent(lane::cancel);
      lane.recurring.add(recurring.get());
    }
    lane.queue.add(new Job(request, jobs++, now, recurring, false));
  }

  private void cancel(ResourceLane lane, Recurring recurring) {
    lane.cancel(recurring);
    lane.queue.stream()
        .filter(j -> j.isOf(recurring))
        .toList()
        .forEach(j -> drop(lane, j, "the recurring operation was cancelled"));
  }

  /** Recurring operations that have run before go on: they only look. */
  private void cancelQueued(String reason) {
    touched.putAll(lanes);
    for (ResourceLane lane : lanes.values()) {
      for (Job job : List.copyOf(lane.queue)) {
        if (!job.repeat()) {
          job.recurring().ifPresent(lane::cancel);
          drop(lane, job, reason);
        }
      }
    }
  }

  private void drop(ResourceLane lane, Job job, String reason) {
    lane.queue.remove(job);
    tell(new Refused(job.request(), reason));
  }

  /** What runs is left to end; resources go on. */
  private void close() {
    closed = true;
    for (ResourceLane lane : lanes.values()) {
      List.copyOf(lane.recurring).forEach(lane::cancel);
    }
    cancelQueued("the executor was closed");
  }

  // ---- turns -----------------------------------------------------------------------------------

  /** An agent hangs before these orders: they must not run beside it, nor wait for ever. */
  private void giveUpWaiting(ResourceLane lane) {
    for (Job job : List.copyOf(lane.queue)) {
      if (lane.hanging.isEmpty() || job.repeat() || now.before(lane.hanging.get().end(job))) {
        continue;
      }
      lane.queue.remove(job);
      String why =
          "not begun within "
              + Durations.rounded(job.request().action().timeout())
              + ", because the agent still hangs in an earlier '"
              + lane.hanging.get().operation()
              + "'";
      job.recurring().ifPresent(r -> r.schedule(now));
      tell(new Finished(job.request(), new TimedOut(why), "", wall, Duration.ZERO, ""));
    }
  }

  private void repeat(ResourceLane lane) {
    for (Recurring recurring : lane.recurring) {
      if (recurring.next().filter(next -> !now.before(next)).isPresent()) {
        recurring.comesNow();
        lane.queue.add(new Job(recurring.request, jobs++, now, Optional.of(recurring), true));
      }
    }
  }

  /** Begins what can begin. */
  private void dispatch() {
    Optional<Job> next = turns.next();
    while (next.isPresent()) {
      Job job = next.get();
      lane(job).queue.remove(job);
      lane(job).running = next;
      effects.add(new ExecutorEffect.Run(job));
      turns.changed(lane(job));
      next = turns.next();
    }
  }

  /** The last gate before the agent. A repeat only looks and needs no leave. */
  private void begin(ResourceLane lane, Job job, boolean permitted) {
    Optional<Refused> refused = job.repeat() ? Optional.empty() : refusal(job.request(), permitted);
    if (refused.isPresent() && lane.begun) {
      return; // It may have happened: what the agent said last is told as its end.
    }
    if (refused.isPresent()) {
      job.recurring().ifPresent(lane::cancel);
      tell(refused.get());
      return;
    }
    if (job.ends()) {
      endMonitors(lane);
    }
    lane.begun = true;
    effects.add(new ExecutorEffect.Begin(job));
  }

  private Optional<Refused> refusal(OperationRequest request, boolean permitted) {
    if (newestTerm.newerThan(request.term())) {
      String why = "term " + request.term() + " ended, it is now " + newestTerm;
      return Optional.of(new Refused(request, why));
    }
    return permitted
        ? Optional.empty()
        : Optional.of(new Refused(request, "this node may not act at the moment"));
  }

  /** Those that have not run yet were ordered for the time after the operation. */
  private void endMonitors(ResourceLane lane) {
    lane.recurring.stream().filter(Recurring::hasRun).toList().forEach(lane::cancel);
    effects.add(new ExecutorEffect.EndWatch(lane.resource));
  }

  private void release(ResourceLane lane, Job job, Optional<String> hanging) {
    lane.running = Optional.empty();
    lane.begun = false;
    lane.hanging = hanging.map(operation -> new ResourceLane.Hanging(operation, now));
    job.recurring().filter(r -> !r.cancelled() && !closed).ifPresent(r -> r.schedule(now));
  }

  private void putAway(ResourceLane lane) {
    dueTimes.set(lane.resource, lane.nextMomentAfter(now));
    if (lane.unused()) {
      lanes.remove(lane.resource);
    }
  }

  private void wake() {
    Optional<MonoTime> next = dueTimes.soonest();
    if (next.isPresent() && !next.equals(alarm.filter(now::before))) {
      effects.add(new ExecutorEffect.WakeAt(next.get()));
      alarm = next;
    }
  }

  // ---- results ---------------------------------------------------------------------------------

  private void ended(ResourceLane lane, Job job, Finished finished) {
    AgentResult result = finished.result();
    boolean sent = job.request().action().operation().equals(Operation.MIGRATE_TO.wireName());
    if (sent && result instanceof Ok) {
      endMonitors(lane);
    }
    if (job.recurring().isEmpty()) {
      tell(finished);
      return;
    }
    Recurring recurring = job.recurring().get();
    boolean excused = recurring.excuses(result) && !recurring.cancelled();
    if (excused && result instanceof TimedOut timedOut) {
      tell(new Excused(job.request(), timedOut));
      return;
    }
    boolean news = recurring.took(result, true);
    if (recurring.cancelled() ? !job.repeat() : news) {
      tell(finished);
    }
  }

  /** An agent says that a resource has ended by itself. */
  private void noticed(ResourceLane lane, ExecutorEvent.Noticed end) {
    AgentResult result = end.result();
    boolean ending = lane.running.filter(Job::ends).isPresent();
    if (closed || ending || result instanceof Ok || result instanceof Promoted) {
      return;
    }
    Optional<Recurring> monitor = lane.closestMonitor();
    monitor.ifPresent(told -> told.took(result, false));
    tell(
        monitor
            .<OperationResult>map(
                told -> new Finished(told.request, result, "", wall, Duration.ZERO, ""))
            .orElseGet(() -> new Unsolicited(lane.resource, end.agent(), result, wall)));
  }

  /** A run that waits for its turn is soon enough; one that has begun may have looked too early. */
  private void lookSoon(ResourceLane lane, Recurring monitor) {
    boolean waits = lane.queue.stream().anyMatch(j -> j.isOf(monitor));
    boolean runs = lane.running.filter(job -> job.isOf(monitor)).isPresent();
    if (!closed && !waits && monitor.hurry() && !runs) {
      monitor.schedule(now);
    }
  }
}
