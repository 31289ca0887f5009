package ha.agents.executor;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.SecretFiles;
import ha.agents.SecretParameters;
import ha.agents.VmStorageFlag;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.agents.command.Pressure;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Forcing;
import ha.agents.vm.GuestShutdown;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;
import ha.model.system.SecretFile;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations that are requested on this node, in the order that an {@link ExecutorMachine}
 * determines. Thread-safe.
 */
public final class Executor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Executor.class);

  private final ExecutorSettings settings;
  private final ExecutorMachine machine;
  private final Consumer<OperationRequest> beginning;
  private final ResourceWatches watches = new ResourceWatches(this::take);
  private final Alarm alarm = new Alarm("operations");
  private final AtomicReference<PressureReading> pressure =
      new AtomicReference<>(new PressureReading(Pressure.now(), now()));

  private final AtomicLong cancellations = new AtomicLong();
  private volatile Set<String> vmStorage = Set.of();
  private volatile Runnable beforeMigration = () -> {};

  public Executor(ExecutorSettings settings) {
    this(settings, _ -> {});
  }

  /**
   * @param beginning called on the operation's thread, immediately before the agent is called
   */
  public Executor(ExecutorSettings settings, Consumer<OperationRequest> beginning) {
    this.beginning = beginning;
    this.settings = settings;
    this.machine = new ExecutorMachine(settings.limit());
  }

  /**
   * Sets work that precedes each {@code migrate_to} on the operation's thread. Like a wait in the
   * queue, it comes before the timeout starts and before the lease is checked.
   */
  public void beforeMigration(Runnable work) {
    beforeMigration = work;
  }

  /** Queues an operation. Submit each request only once. */
  public void run(OperationRequest request) {
    post(new ExecutorEvent.Requested(request));
  }

  /**
   * Probes a resource that should be stopped here, and reports only {@link OperationResult.Found}.
   * Does nothing while the resource has another operation or a recurring monitor.
   */
  public void search(PlannedAction.Operation probe) {
    post(new ExecutorEvent.Searched(new OperationRequest("search", Term.NONE, probe, false)));
  }

  /**
   * Asks the agent whether the resource could run on this node. Bypasses the queue, because it
   * changes nothing.
   */
  public AgentResult validate(PlannedAction.Operation action) throws InterruptedException {
    Optional<ResourceAgent> agent = settings.agents().find(action.agent());
    if (agent.isEmpty()) {
      return missing(action);
    }
    try {
      Commands commands = settings.agents().settings().commands();
      AgentCall call = call(agent.get(), Operation.VALIDATE, action, Term.NONE, commands);
      AgentCall whole = SecretFiles.read(call, agent.get(), settings.secrets());
      return Invocation.await(agent.get(), whole, () -> true).orElseThrow().result();
    } catch (SecretFile.Unusable e) {
      return AgentResult.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static Failed missing(PlannedAction.Operation action) {
    return new Failed(Kind.NOT_INSTALLED, "this node has no agent '" + action.agent() + "'");
  }

  /** From now on, requests of an older term are refused. */
  public void termBegan(Term term) {
    post(new ExecutorEvent.TermBegan(term));
  }

  /**
   * Cancels a recurring operation, and returns whether it existed. The result of a repeat that is
   * in progress is not reported.
   */
  public synchronized boolean cancelRecurring(OperationKey operation) {
    boolean recurs = machine.recurs(operation);
    post(new ExecutorEvent.RecurringCancelled(operation));
    return recurs;
  }

  /**
   * Drops every request whose agent has not been called yet, and reports it as refused. Recurring
   * operations that have already run continue, because they are read-only.
   */
  public void cancelQueued(String reason) {
    cancellations.incrementAndGet();
    post(new ExecutorEvent.QueueCancelled(reason));
  }

  /** From now on, any number of resources may be changed at the same time. */
  public void removeLimit() {
    post(new ExecutorEvent.LimitRemoved());
  }

  /** Sets the base names of the storage resources that VMs depend on. */
  public void vmStorage(Set<String> resources) {
    vmStorage = resources;
    post(new ExecutorEvent.VmStorageChanged(resources));
  }

  /** Adds resources that the previous daemon or an incoming migration may have left active. */
  public void inherit(List<ResourceId> resources) {
    post(new ExecutorEvent.LeftActive(resources));
  }

  /** Runs the recurring monitor of each active instance of the resource now. */
  public void monitorNow(ResourceId resource) {
    watches.instances(resource).forEach(instance -> post(new ExecutorEvent.Changed(instance)));
  }

  /** Notifies all watches that a node is confirmed off. */
  public void nodeIsOff(NodeName node) {
    watches.nodeIsOff(node);
  }

  /**
   * Refuses new requests, drops queued ones and cancels all recurring operations. Operations in
   * progress finish, and resources keep running.
   */
  @Override
  public void close() {
    post(new ExecutorEvent.Closed());
    watches.close();
    alarm.close();
  }

  // ---- state machine effects -------------------------------------------------------------------

  /** Processes an event and starts its jobs. The caller must deliver the results. */
  private List<ExecutorEffect> step(ExecutorEvent event) {
    return step(event, this::begin);
  }

  private synchronized List<ExecutorEffect> step(ExecutorEvent event, Consumer<ExecutorJob> run) {
    List<ExecutorEffect> effects = machine.step(event, now(), Instant.now());
    for (ExecutorEffect effect : effects) {
      switch (effect) {
        case ExecutorEffect.Run(ExecutorJob job) -> run.accept(job);
        case ExecutorEffect.EndWatch(ResourceId resource) -> watches.end(resource);
        case ExecutorEffect.WakeAt(MonoTime moment) -> wakeAt(moment);
        case ExecutorEffect.Begin _, ExecutorEffect.Tell _ -> {}
      }
    }
    return effects;
  }

  private void wakeAt(MonoTime moment) {
    try {
      alarm.set(moment.since(now()), () -> take(new ExecutorEvent.Woken()));
    } catch (RuntimeException e) {
      LOG.error("Bug: recurring operations have stopped", e);
    }
  }

  private void take(ExecutorEvent event) {
    tell(step(event));
  }

  private void tell(List<ExecutorEffect> effects) {
    for (ExecutorEffect effect : effects) {
      if (effect instanceof ExecutorEffect.Tell(OperationResult result)) {
        tell(result);
      }
    }
  }

  /** Delivers a result. A listener's exception must not affect the executor. */
  private void tell(OperationResult result) {
    try {
      settings.told().accept(result);
    } catch (RuntimeException e) {
      LOG.error("Bug: the result of an operation could not be delivered", e);
    }
  }

  /** Delivers the results on another thread, because the caller may hold locks. */
  private void post(ExecutorEvent event) {
    List<ExecutorEffect> effects = step(event);
    if (!effects.isEmpty()) {
      Thread.startVirtualThread(() -> tell(effects));
    }
  }

  private static MonoTime now() {
    return MonoClock.SYSTEM.now();
  }

  // ---- agents ----------------------------------------------------------------------------------

  private void begin(ExecutorJob job) {
    AgentThreads.begin(() -> {
      Queue<ExecutorJob> own = new ArrayDeque<>(List.of(job));
      try {
        while (!own.isEmpty()) {
          new JobRun(own.remove(), own).begin();
        }
      } finally {
        own.forEach(this::begin);
      }
    });
  }

  /** A repeat runs in the current term, even if an earlier leader requested it. */
  private synchronized Term term(ExecutorJob job) {
    Term term = job.request().term();
    return job.repeat() && machine.newestTerm().newerThan(term) ? machine.newestTerm() : term;
  }

  /** Builds the agent's call. Its timeout starts now. */
  private AgentCall call(
      ResourceAgent agent,
      Operation operation,
      PlannedAction.Operation action,
      Term term,
      Commands commands) {
    Duration limit = limit(agent, operation, action);
    return new AgentCall(
        action.resource(),
        action.agent(),
        operation,
        action.interval(),
        settings.parameters().apply(action),
        vmStorage.contains(action.resource().base())
            ? VmStorageFlag.addedTo(action.environment())
            : GuestShutdown.environment(action),
        limit,
        now().plus(limit),
        term,
        settings.node(),
        action.migrationSource(),
        action.migrationTarget(),
        settings.attributes(),
        commands,
        MonoClock.SYSTEM);
  }

  /** The operation's timeout. The first call may run a script to read its suggested timeout. */
  private static Duration limit(
      ResourceAgent agent, Operation operation, PlannedAction.Operation action) {
    Duration least = action.timeout();
    return action.timeOpen() && agent.describe() instanceof AgentMetadata metadata
        ? metadata.timeout(operation).filter(t -> t.compareTo(least) > 0).orElse(least)
        : least;
  }

  /** The final permission check before the agent is called. */
  private boolean isAdmitted(ExecutorJob job, boolean canceled) {
    boolean permitted = job.repeat() || (!canceled && settings.permitted().test(job.request()));
    List<ExecutorEffect> effects = step(new ExecutorEvent.AboutToBegin(job, permitted));
    tell(effects);
    boolean admitted = effects.contains(new ExecutorEffect.Begin(job));
    if (admitted) {
      beginning.accept(job.request());
    }
    return admitted;
  }

  /** Runs one job from dispatch to release. If the agent hangs, another thread finishes the job. */
  private final class JobRun {
    private final ExecutorJob job;
    private final PlannedAction.Operation action;
    private final Queue<ExecutorJob> own;
    private final MonoTime began = now();
    private final Instant wall = Instant.now();
    private final PressureReading before = pressure.updateAndGet(last -> last.at(began));
    private final OutputKeeper output = new OutputKeeper(settings.agents().settings().commands());
    private Optional<CompletionStage<?>> hanging = Optional.empty();
    private boolean released;

    /** The job has left its first thread, so that endless attempts cannot fill the stack. */
    private boolean detached;

    /**
     * @param own receives the next job for this thread, which avoids waking another thread
     */
    JobRun(ExecutorJob job, Queue<ExecutorJob> own) {
      this.job = job;
      this.action = job.request().action();
      this.own = own;
    }

    void begin() {
      guarded(() -> {
        Optional<ResourceAgent> agent = settings.agents().find(action.agent());
        Optional<Operation> operation = Operation.named(action.operation());
        if (agent.isEmpty()) {
          end(missing(action), "", "");
        } else if (operation.isEmpty()) {
          String why = "there is no operation '" + action.operation() + "'";
          end(new Failed(Kind.UNIMPLEMENTED, why), "", "");
        } else {
          ask(agent.get(), operation.get());
        }
      });
    }

    private void guarded(Runnable part) {
      try {
        part.run();
      } catch (RuntimeException e) {
        LOG.error("Bug: {} could not be run", job.request(), e);
        if (!released) {
          end(new AgentResult.Unknown("bug in the executor: " + e), "", "");
        }
      }
    }

    /** False if the queue was canceled meanwhile. */
    private boolean prepareMigration() {
      long earlier = cancellations.get();
      beforeMigration.run();
      return cancellations.get() == earlier;
    }

    private void ask(ResourceAgent agent, Operation operation) {
      boolean canceled = operation == Operation.MIGRATE_TO && !prepareMigration();
      AgentCall call;
      try {
        AgentCall requested = call(agent, operation, action, term(job), output);
        call = SecretFiles.read(requested, agent, settings.secrets());
      } catch (SecretFile.Unusable e) {
        end(AgentResult.invalid(String.valueOf(e.getMessage())), "", "");
        return;
      }
      StopEscalation escalation = new StopEscalation(action.force(), agent.provesStopped());
      invoke(
          agent,
          call,
          () -> isAdmitted(job, canceled),
          result -> {
            if (operation == Operation.STOP) {
              escalate(escalation, agent, call, result);
            } else {
              answered(agent, call, result, "");
            }
          });
    }

    private void invoke(
        ResourceAgent agent, AgentCall call, BooleanSupplier gate, Consumer<AgentResult> then) {
      Invocation.call(
          agent,
          call,
          gate,
          ended -> {
            hanging = ended.flatMap(Invocation.Ended::hanging);
            guarded(() -> ended.map(Invocation.Ended::result).ifPresentOrElse(then, this::release));
          });
    }

    /** Takes the next escalation step of a stop, based on the agent's last result. */
    private void escalate(
        StopEscalation escalation, ResourceAgent agent, AgentCall stop, AgentResult last) {
      if (last.equals(GuestShutdown.PENDING)) {
        take(new ExecutorEvent.Lingered(job));
        detached = true;
        AgentThreads.begin(() ->
            invoke(
                agent,
                stop.from(stop.clock().now()),
                () -> true,
                result -> escalate(escalation, agent, stop, result)));
        return;
      }
      Optional<Operation> next = escalation.next(last, hanging.isPresent());
      if (next.isEmpty()) {
        answered(agent, stop, escalation.result(), escalation.remark());
        return;
      }
      if (next.get() == Operation.FORCE_STOP) {
        LOG.warn("{} of {}; forcing the resource to stop", escalation.failed(), stop.resource());
        tell(new Forcing(job.request(), escalation.failed()));
      }
      AgentCall call = stop.asking(next.get()).from(stop.clock().now());
      invoke(agent, call, () -> true, result -> escalate(escalation, agent, stop, result));
    }

    private void answered(ResourceAgent agent, AgentCall call, AgentResult result, String remark) {
      watches.begin(agent, call, result);
      String said = SecretParameters.masked(output.text(), call.parameters());
      end(before.explain(result, now()), said, remark);
    }

    private void end(AgentResult result, String said, String remark) {
      LOG.debug("{}: {}", job.request(), result);
      Finished end = new Finished(job.request(), result, said, wall, now().since(began), remark);
      take(new ExecutorEvent.Ended(job, end));
      release();
    }

    private void release() {
      released = true;
      tell(step(new ExecutorEvent.Released(job, hanging.map(_ -> action.operation())), this::next));
      hanging.ifPresent(agent -> {
        LOG.error(
            "The agent is hanging in {}; other operations on this resource must wait",
            job.request());
        var _ = agent.thenRun(() -> take(new ExecutorEvent.HangingEnded(action.resource())));
      });
    }

    private void next(ExecutorJob next) {
      if (hanging.isEmpty() && !detached && own.isEmpty()) {
        own.add(next);
      } else {
        Executor.this.begin(next);
      }
    }
  }
}
