package ha.simulation.world;

import ha.agents.AgentResult;
import ha.agents.executor.ExecutorEffect;
import ha.agents.executor.ExecutorEvent;
import ha.agents.executor.ExecutorJob;
import ha.agents.executor.ExecutorMachine;
import ha.agents.executor.OperationRequest;
import ha.agents.executor.OperationResult;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Refused;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentTrait;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.PromotionScore;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One daemon's executor: the real state machine, and simulated agents. */
final class SimulatedExecutor {
  /** The maximum number of concurrent agent calls, as on a host with four CPUs. */
  private static final int LIMIT = 8;

  private static final Duration MOMENT = Duration.ofMillis(1);

  private final World world;
  private final SimulatedDaemon daemon;
  private final Dice dice;
  private final ExecutorMachine machine = new ExecutorMachine(LIMIT);
  private final Map<ResourceId, HostedDrbdAgent> drbd = new TreeMap<>();

  SimulatedExecutor(World world, SimulatedDaemon daemon, Dice dice) {
    this.world = world;
    this.daemon = daemon;
    this.dice = dice;
    step(new ExecutorEvent.LeftActive(daemon.machine().runDirectory().leftActive()));
  }

  void termBegan(Term term) {
    if (!world.has(Weakness.EXECUTOR_IGNORES_TERM)) {
      step(new ExecutorEvent.TermBegan(term));
    }
  }

  void cancelRecurring(CoreEffect.CancelRecurring order) {
    step(new ExecutorEvent.RecurringCancelled(order.operation()));
  }

  void mayArrive(ResourceId resource) {
    daemon.machine().runDirectory().mayArrive(resource);
    step(new ExecutorEvent.LeftActive(List.of(resource)));
  }

  void monitorReplicaNow() {
    drbd.values().forEach(HostedDrbdAgent::monitorNow);
  }

  void cancelQueued() {
    if (!world.has(Weakness.QUEUE_SURVIVES)) {
      step(new ExecutorEvent.QueueCancelled("authority changed"));
    }
  }

  void run(CoreEffect.RunAgent order) {
    OperationRequest request = order.request();
    PlannedAction.Operation action = request.action();
    world.observer().ordered(daemon, action, request.withoutLeader());
    world.guests().ordered(daemon, action, request.withoutLeader());
    step(new ExecutorEvent.Requested(request));
    if (action.operation().equals("start") || action.operation().equals("promote")) {
      daemon.machine().toldToStart(daemon);
    }
  }

  private void told(OperationResult result) {
    switch (result) {
      case Finished f -> told(f.request(), f.record());
      case Refused r -> {
        world.counters().count("operations refused");
        told(r.request(), r.record());
      }
      case OperationResult ignored -> {}
    }
  }

  private void told(OperationRequest request, OperationRecord record) {
    OperationRecord noted =
        record.status() == Status.TIMED_OUT && world.has(Weakness.TIMEOUT_IS_CANCELLED)
            ? OperationRecord.cancelled(request.action(), "")
            : record;
    CoreEvent ended = new CoreEvent.OperationEnded(Optional.of(request.operationId()), noted);
    daemon.later(Duration.ZERO, () -> daemon.step(ended));
  }

  private boolean isPermitted(OperationRequest order) {
    return order.withoutLeader()
        || world.has(Weakness.EXECUTOR_ASKS_NOBODY)
        || world.has(Weakness.QUEUE_SURVIVES)
        || daemon.permits(order.term());
  }

  private List<ExecutorEffect> step(ExecutorEvent event) {
    List<ExecutorEffect> effects =
        machine.step(event, daemon.machine().mono(), daemon.machine().wall());
    effects.forEach(this::carryOut);
    return effects;
  }

  private void carryOut(ExecutorEffect effect) {
    switch (effect) {
      case ExecutorEffect.Run(ExecutorJob job) -> daemon.later(dice.millis(0, 8), () -> begin(job));
      case ExecutorEffect.Begin ignored -> {}
      case ExecutorEffect.Tell(OperationResult result) -> told(result);
      case ExecutorEffect.EndWatch(ResourceId resource) ->
          drbd.values().forEach(agent -> agent.endWatch(resource));
      case ExecutorEffect.WakeAt(MonoTime moment) -> wakeAt(moment);
    }
  }

  /** A real timer uses the host's own clock, so it is never early if that clock is slow. */
  private void wakeAt(MonoTime moment) {
    daemon.later(
        moment.since(daemon.machine().mono()).plus(MOMENT),
        () -> {
          if (daemon.machine().mono().before(moment)) {
            world.counters().count(Machine.LATE_TIMERS);
            wakeAt(moment);
          } else {
            step(new ExecutorEvent.Woken());
          }
        });
  }

  // ---- agents ----------------------------------------------------------------------------------

  private void begin(ExecutorJob job) {
    boolean permitted = job.repeat() || isPermitted(job.request());
    List<ExecutorEffect> effects = step(new ExecutorEvent.AboutToBegin(job, permitted));
    if (!effects.contains(new ExecutorEffect.Begin(job))) {
      step(new ExecutorEvent.Released(job, Optional.empty()));
      return;
    }
    OperationRequest order = job.request();
    PlannedAction.Operation action = order.action();
    if (!job.repeat()) {
      world.counters().count("operations");
      note(action, "begins" + (order.withoutLeader() ? " (retreat)" : ""));
      world.observer().operationBegins(daemon, order.term(), action, order.withoutLeader());
      world.guests().begins(daemon, action);
    }
    daemon.machine().runDirectory().beginning(action);
    MonoTime began = daemon.machine().mono();
    Instant wall = daemon.machine().wall();
    Optional<HostedDrbdAgent> real = realAgent(action);
    if (real.isPresent()) {
      real.get()
          .perform(
              order,
              result -> {
                world.observer().operationEnded(daemon.machine(), action, Outcome.of(result));
                ended(job, Outcome.of(result), result, began, wall);
              });
      return;
    }
    daemon
        .machine()
        .rig()
        .run(
            action,
            outcome ->
                daemon.post(() -> {
                  scores(action, outcome);
                  ended(job, outcome, outcome.result(), began, wall);
                }));
  }

  private Optional<HostedDrbdAgent> realAgent(PlannedAction.Operation action) {
    for (SimulatedVolume volume : world.volumes()) {
      if (volume.name().value().equals(action.resource().base())) {
        return volume
            .on(daemon.machine())
            .map(server ->
                drbd.computeIfAbsent(
                    volume.name(), _ -> new HostedDrbdAgent(daemon, volume, server, this::step)));
      }
    }
    return Optional.empty();
  }

  private void ended(
      ExecutorJob job, Outcome outcome, AgentResult result, MonoTime began, Instant wall) {
    PlannedAction.Operation action = job.request().action();
    note(action, "ends: " + outcome.status() + " " + outcome.exitCode());
    Duration took = daemon.machine().mono().since(began);
    world.guests().ended(daemon, action, outcome);
    boolean fails =
        world.has(Weakness.SLOW_MONITOR_FAILS)
            && job.repeat()
            && result instanceof AgentResult.TimedOut;
    Finished end =
        new Finished(
            job.request(), fails ? AgentResult.failed("timed out") : result, "", wall, took, "");
    daemon.machine().runDirectory().ended(action, outcome, end.record());
    step(new ExecutorEvent.Ended(job, end));
    daemon.later(dice.millis(0, 4), () -> step(new ExecutorEvent.Released(job, Optional.empty())));
  }

  private void note(PlannedAction.Operation action, String what) {
    if (action.interval().isZero()) {
      daemon.machine().note(action.operation() + " " + action.resource() + " " + what);
    }
  }

  /** Sets the promotion score, as the agent of a promotable resource does. */
  private void scores(PlannedAction.Operation action, Outcome outcome) {
    boolean replica = action.agent().has(AgentTrait.DRBD);
    if (!replica && !action.agent().toString().contains("stateful")) {
      return;
    }
    String attribute = PromotionScore.attribute(action.resource());
    // The agent of a managed volume gives replicas that are in sync the same score.
    ResourceId base = new ResourceId(action.resource().base());
    String unpromoted = daemon.core().controller().record().volume(base).isPresent() ? "10" : "5";
    Optional<String> score =
        switch (action.operation()) {
          case "start", "demote" -> Optional.of(unpromoted);
          case "promote" -> Optional.of("10");
          case "monitor" ->
              Optional.of(outcome.is(OcfExitCode.RUNNING_PROMOTED) ? "10" : unpromoted);
          default -> Optional.empty();
        };
    boolean up = outcome.isOk() || outcome.is(OcfExitCode.RUNNING_PROMOTED);
    boolean says = up && (score.isPresent() || action.operation().equals("stop"));
    if (says) {
      daemon.later(Duration.ZERO, () -> daemon.step(new CoreEvent.AttributeSet(attribute, score)));
    }
    if (says && replica) {
      String volume = action.resource().base();
      boolean primary =
          action.operation().equals("promote") || outcome.is(OcfExitCode.RUNNING_PROMOTED);
      Optional<String> state =
          score.map(_ -> world.storage().replicaState(daemon.machine().name(), volume, primary));
      daemon.later(
          Duration.ZERO, () -> daemon.step(new CoreEvent.AttributeSet("drbd-" + volume, state)));
    }
  }
}
