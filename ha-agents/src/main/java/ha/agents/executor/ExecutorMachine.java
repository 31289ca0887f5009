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
import ha.model.plan.PlannedAction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The deterministic state machine that decides which operation runs on this node, and when. It uses
 * no clock, thread or agent: the caller passes events and executes the returned effects. Not
 * thread-safe.
 *
 * <p>Operations of one resource run in the order in which they were requested. Different resources
 * run in parallel up to a limit, and operations that change a resource take priority over monitors.
 * A recurring operation repeats automatically and yields to every request. A job has these states:
 *
 * <pre>
 * state     event                              next state
 * waiting   the job is dispatched              called
 *           the job is dropped                 answered (refused)
 *           timeout behind a hanging agent     answered (timed out)
 * called    the node may act in this term      running
 *           the node may not act               answered (refused)
 * running   the result is unknown, and a       running if the node may still act,
 *           retry needs permission             otherwise answered with the last result
 *           the agent returns                  answered; a recurring operation is queued
 *                                              again after its interval
 * answered  the result is delivered            done; the resource's next job may start
 * </pre>
 */
public final class ExecutorMachine {
  private final JobSelector selector;
  private final SlowMonitors slowMonitors = new SlowMonitors();
  private final DueTimes dueTimes = new DueTimes();
  private final Map<ResourceId, ResourceQueue> queues = new TreeMap<>();

  /** The queues that the current step affects. The others are not scanned. */
  private final Map<ResourceId, ResourceQueue> touched = new TreeMap<>();

  private final List<ExecutorEffect> effects = new ArrayList<>();
  private Term newestTerm = Term.NONE;
  private Optional<MonoTime> alarm = Optional.empty();
  private long jobs;
  private boolean closed;
  private boolean shuttingDown;

  /** The time of the current step. */
  private MonoTime now = new MonoTime(0);

  private Instant wall = Instant.EPOCH;

  /**
   * @param limit the maximum number of concurrent agent calls
   */
  public ExecutorMachine(int limit) {
    this.selector = new JobSelector(limit);
  }

  /** Whether an operation recurs. */
  public boolean recurs(OperationKey key) {
    ResourceQueue queue = queues.get(key.resource());
    return queue != null && queue.recurring(key).isPresent();
  }

  /** The highest term seen so far. */
  Term newestTerm() {
    return newestTerm;
  }

  /** Processes an event, and returns the effects to execute. */
  public List<ExecutorEffect> step(ExecutorEvent event, MonoTime mono, Instant utc) {
    now = mono;
    wall = utc;
    effects.clear();
    switch (event) {
      case ExecutorEvent.Requested(OperationRequest request) -> accept(request);
      case ExecutorEvent.Searched(OperationRequest probe) -> search(probe);
      case ExecutorEvent.Lingered(ExecutorJob job) -> {
        if (!queue(job).lingers) {
          queue(job).lingers = true;
          tell(new OperationResult.Lingering(job.request()));
        }
      }
      case ExecutorEvent.TermBegan(Term term) ->
          newestTerm = term.newerThan(newestTerm) ? term : newestTerm;
      case ExecutorEvent.RecurringCancelled(OperationKey key) ->
          queue(key.resource()).recurring(key).ifPresent(r -> cancel(queue(key.resource()), r));
      case ExecutorEvent.QueueCancelled(String reason) -> cancelQueued(reason);
      case ExecutorEvent.LimitRemoved ignored -> {
        selector.removeLimit();
        shuttingDown = true;
      }
      case ExecutorEvent.LeftActive e -> slowMonitors.inherit(e.resources());
      case ExecutorEvent.VmStorageChanged e -> slowMonitors.vmStorage(e.resources());
      case ExecutorEvent.Closed ignored -> close();
      case ExecutorEvent.AboutToBegin e -> begin(queue(e.job()), e.job(), e.permitted());
      case ExecutorEvent.Ended e -> ended(queue(e.job()), e.job(), e.result());
      case ExecutorEvent.Released e -> release(queue(e.job()), e.job(), e.hanging());
      case ExecutorEvent.HangingEnded(ResourceId resource) ->
          queue(resource).hanging = Optional.empty();
      case ExecutorEvent.Noticed e -> noticed(queue(e.resource()), e);
      case ExecutorEvent.Changed(ResourceId resource) ->
          queue(resource).closestMonitor().ifPresent(m -> lookSoon(queue(resource), m));
      case ExecutorEvent.Woken ignored -> {}
    }
    dueTimes.due(now).forEach(this::queue);
    touched.values().forEach(this::giveUpWaiting);
    touched.values().forEach(this::repeat);
    touched.values().forEach(selector::changed);
    dispatch();
    touched.values().forEach(this::putAway);
    touched.clear();
    wake();
    return List.copyOf(effects);
  }

  /** Returns the resource's queue, and marks it as affected by this step. */
  private ResourceQueue queue(ResourceId resource) {
    ResourceQueue queue = queues.computeIfAbsent(resource, ResourceQueue::new);
    touched.put(resource, queue);
    return queue;
  }

  private ResourceQueue queue(ExecutorJob job) {
    return queue(job.request().resource());
  }

  private void tell(OperationResult result) {
    if (result instanceof Finished finished) {
      slowMonitors.ended(finished.request().action(), finished.result());
    }
    effects.add(new Tell(result));
  }

  // ---- requests --------------------------------------------------------------------------------

  private void accept(OperationRequest request) {
    if (closed) {
      tell(new Refused(request, "the executor is closed"));
      return;
    }
    ResourceQueue queue = queue(request.resource());
    OperationKey key = request.action().key();
    Optional<RecurringOperation> recurring =
        key.recurs() ? Optional.of(new RecurringOperation(request)) : Optional.empty();
    if (recurring.isPresent()) {
      queue.recurring(key).ifPresent(queue::cancel);
      queue.recurring.add(recurring.get());
    }
    queue.waiting.add(new ExecutorJob(request, jobs++, now, recurring, false));
  }

  private void search(OperationRequest probe) {
    ResourceQueue queue = queue(probe.resource());
    if (!closed && queue.unused()) {
      queue.waiting.add(new ExecutorJob(probe, jobs++, now, Optional.empty(), true));
    }
  }

  private void cancel(ResourceQueue queue, RecurringOperation recurring) {
    queue.cancel(recurring);
    queue.waiting.stream()
        .filter(j -> j.isOf(recurring))
        .toList()
        .forEach(j -> drop(queue, j, "the recurring operation was cancelled"));
  }

  /** Recurring operations that have already run continue, because they are read-only. */
  private void cancelQueued(String reason) {
    touched.putAll(queues);
    for (ResourceQueue queue : queues.values()) {
      for (ExecutorJob job : List.copyOf(queue.waiting)) {
        if (!job.repeat()) {
          job.recurring().ifPresent(queue::cancel);
          drop(queue, job, reason);
        }
      }
    }
  }

  private void drop(ResourceQueue queue, ExecutorJob job, String reason) {
    queue.waiting.remove(job);
    tell(new Refused(job.request(), reason));
  }

  /** Operations in progress finish, and resources keep running. */
  private void close() {
    closed = true;
    for (ResourceQueue queue : queues.values()) {
      List.copyOf(queue.recurring).forEach(queue::cancel);
    }
    cancelQueued("the executor was closed");
  }

  // ---- turns -----------------------------------------------------------------------------------

  /**
   * Times out the requests that are queued behind a hanging agent. They must not run while it
   * hangs, and must not wait forever.
   */
  private void giveUpWaiting(ResourceQueue queue) {
    for (ExecutorJob job : List.copyOf(queue.waiting)) {
      if (queue.hanging.isEmpty() || job.repeat() || now.before(queue.hanging.get().end(job))) {
        continue;
      }
      queue.waiting.remove(job);
      String why =
          "not started within "
              + Durations.rounded(job.request().action().timeout())
              + ", because the agent is still hanging in an earlier '"
              + queue.hanging.get().operation()
              + "'";
      job.recurring().ifPresent(r -> r.schedule(now));
      AgentResult late = new TimedOut(why);
      if (retryProbe(queue, job, late)) {
        continue;
      }
      AgentResult result = slowMonitors.substitute(job.request().action(), late).orElse(late);
      tell(new Finished(job.request(), result, "", wall, Duration.ZERO, ""));
    }
  }

  private void repeat(ResourceQueue queue) {
    for (RecurringOperation recurring : queue.recurring) {
      if (recurring.next().filter(next -> !now.before(next)).isPresent()) {
        recurring.comesNow();
        queue.waiting.add(
            new ExecutorJob(recurring.request, jobs++, now, Optional.of(recurring), true));
      }
    }
  }

  /** Starts every job that can run now. */
  private void dispatch() {
    Optional<ExecutorJob> next = selector.next();
    while (next.isPresent()) {
      ExecutorJob job = next.get();
      queue(job).waiting.remove(job);
      queue(job).running = next;
      effects.add(new ExecutorEffect.Run(job));
      selector.changed(queue(job));
      next = selector.next();
    }
  }

  /** The final permission check. A repeat is read-only, and needs no permission. */
  private void begin(ResourceQueue queue, ExecutorJob job, boolean permitted) {
    Optional<Refused> refused = job.repeat() ? Optional.empty() : refusal(job.request(), permitted);
    if (refused.isPresent() && queue.begun) {
      return; // An earlier attempt may have had an effect, so its result is reported.
    }
    if (refused.isPresent()) {
      job.recurring().ifPresent(queue::cancel);
      tell(refused.get());
      return;
    }
    if (job.ends()) {
      endMonitors(queue);
    }
    queue.begun = true;
    effects.add(new ExecutorEffect.Begin(job));
  }

  private Optional<Refused> refusal(OperationRequest request, boolean permitted) {
    if (newestTerm.newerThan(request.term())) {
      String why =
          "term " + request.term() + " has ended; the current leader term is " + newestTerm;
      return Optional.of(new Refused(request, why));
    }
    return permitted
        ? Optional.empty()
        : Optional.of(
            new Refused(
                request,
                "this node currently has no membership lease (a time-limited confirmation that it"
                    + " belongs to the cluster), so it cannot run operations"));
  }

  /** Keeps monitors that have not run yet, because they are meant for after this operation. */
  private void endMonitors(ResourceQueue queue) {
    queue.recurring.stream().filter(RecurringOperation::hasRun).toList().forEach(queue::cancel);
    effects.add(new ExecutorEffect.EndWatch(queue.resource));
  }

  private void release(ResourceQueue queue, ExecutorJob job, Optional<String> hanging) {
    queue.running = Optional.empty();
    queue.begun = false;
    queue.lingers = false;
    queue.hanging = hanging.map(operation -> new ResourceQueue.Hanging(operation, now));
    job.recurring().filter(r -> !r.cancelled() && !closed).ifPresent(r -> r.schedule(now));
  }

  private void putAway(ResourceQueue queue) {
    dueTimes.set(queue.resource, queue.nextMomentAfter(now));
    if (queue.unused()) {
      queues.remove(queue.resource);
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

  private void ended(ResourceQueue queue, ExecutorJob job, Finished finished) {
    AgentResult result = finished.result();
    boolean sent = job.request().action().operation().equals(Operation.MIGRATE_TO.wireName());
    if (sent && result instanceof Ok) {
      endMonitors(queue);
    }
    if (job.recurring().isEmpty()) {
      if (job.repeat() && result instanceof Ok) {
        tell(new OperationResult.Found(queue.resource));
      } else if (!job.repeat() && !retryProbe(queue, job, result)) {
        tell(finished);
      }
      return;
    }
    RecurringOperation recurring = job.recurring().get();
    PlannedAction.Operation action = job.request().action();
    Optional<AgentResult> degraded = slowMonitors.substitute(action, result);
    boolean excused = recurring.excuses(result) && !recurring.cancelled();
    if (excused && result instanceof TimedOut timedOut) {
      tell(new Excused(job.request(), timedOut));
    }
    if (degraded.isPresent()) {
      // Also after an excused timeout, because an agent that hangs is not called again.
      report(
          job,
          new Finished(job.request(), degraded.get(), "", finished.began(), finished.took(), ""));
    } else if (!excused && !(job.repeat() && slowMonitors.isUnansweredOnSpare(action, result))) {
      report(job, finished);
    }
  }

  /** Queues an unanswered probe again, unless that would delay a stop or a cluster shutdown. */
  private boolean retryProbe(ResourceQueue queue, ExecutorJob job, AgentResult result) {
    if (closed
        || shuttingDown
        || queue.waiting.stream().anyMatch(ExecutorJob::ends)
        || !slowMonitors.retriesProbe(job.request().action(), result)) {
      return false;
    }
    tell(new Excused(job.request(), new TimedOut(result.reason())));
    queue.waiting.addFirst(new ExecutorJob(job.request(), jobs++, now, Optional.empty(), false));
    return true;
  }

  private void report(ExecutorJob job, Finished finished) {
    RecurringOperation recurring = job.recurring().orElseThrow();
    boolean news = recurring.took(finished.result(), true);
    if (recurring.cancelled() ? !job.repeat() : news) {
      tell(finished);
    }
  }

  /** Handles an agent's report that a resource has exited unexpectedly. */
  private void noticed(ResourceQueue queue, ExecutorEvent.Noticed end) {
    AgentResult result = end.result();
    boolean ending = queue.running.filter(ExecutorJob::ends).isPresent();
    if (closed || ending || result instanceof Ok || result instanceof Promoted) {
      return;
    }
    slowMonitors.forget(queue.resource);
    Optional<RecurringOperation> monitor = queue.closestMonitor();
    monitor.ifPresent(told -> told.took(result, false));
    tell(
        monitor
            .<OperationResult>map(
                told -> new Finished(told.request, result, "", wall, Duration.ZERO, ""))
            .orElseGet(() -> new Unsolicited(queue.resource, end.agent(), result, wall)));
  }

  /** Requests an early monitor. A queued run is enough, but a running one may miss the change. */
  private void lookSoon(ResourceQueue queue, RecurringOperation monitor) {
    boolean waits = queue.waiting.stream().anyMatch(j -> j.isOf(monitor));
    boolean runs = queue.running.filter(job -> job.isOf(monitor)).isPresent();
    if (!closed && !waits && monitor.hurry() && !runs) {
      monitor.schedule(now);
    }
  }
}
