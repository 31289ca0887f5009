package ha.simulation.world;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.AttributeSink;
import ha.agents.Observer;
import ha.agents.Operation;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.agents.command.MonoClock;
import ha.agents.drbd.DrbdAgent;
import ha.agents.executor.ExecutorEvent;
import ha.agents.executor.OperationRequest;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.agent.ClusterFacts;
import ha.host.view.HostView;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.ledger.OutdatedCause;
import ha.model.ledger.ReplicaEvidence;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.PromotionScore;
import ha.simulation.drbd.ModelLink;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs the product's DRBD agent for one daemon, and is its clock, its tools and its API socket. */
final class HostedDrbdAgent implements MonoClock, Commands, AttributeSink {
  private final World world;
  private final SimulatedDaemon daemon;
  private final SimulatedVolume volume;
  private final ReplicaServer server;
  private final Consumer<ExecutorEvent> executor;
  private final DrbdAgent agent;
  private final Map<ResourceId, Watch> watches = new TreeMap<>();

  HostedDrbdAgent(
      SimulatedDaemon daemon,
      SimulatedVolume volume,
      ReplicaServer server,
      Consumer<ExecutorEvent> executor) {
    this.world = daemon.world();
    this.daemon = daemon;
    this.volume = volume;
    this.server = server;
    this.executor = executor;
    ClusterFacts cluster =
        new ClusterFacts(
            daemon.machine().name(),
            this::ask,
            () -> daemon.core().controller().record(),
            Optional::empty,
            () -> Optional.of(daemon.definitions()),
            new HostView(this),
            _ -> volume.isProbeFailing());
    Path root = volume.systemRoot();
    this.agent =
        new DrbdAgent(new AgentSettings(root, root, root, root, this, this, cluster), root);
  }

  void perform(OperationRequest request, Consumer<AgentResult> whenDone) {
    PlannedAction.Operation action = request.action();
    Operation operation = Operation.named(action.operation()).orElseThrow();
    Duration timeout =
        action.timeOpen() && agent.describe() instanceof AgentMetadata metadata
            ? Durations.max(action.timeout(), metadata.timeout(operation).orElse(Duration.ZERO))
            : action.timeout();
    AgentCall call =
        new AgentCall(
            action.resource(),
            action.agent(),
            operation,
            action.interval(),
            daemon.machine().runDirectory().parameters(action),
            action.environment(),
            timeout,
            now().plus(timeout),
            request.term(),
            daemon.machine().name(),
            action.migrationSource(),
            action.migrationTarget(),
            this,
            this,
            this);
    volume.observer().operationBegins(server, action);
    world.operationBegan(daemon.machine(), action);
    volume
        .tasks()
        .start(() -> {
          AgentResult result = agent.perform(call);
          daemon.later(
              Duration.ZERO,
              () -> {
                watch(call, result);
                whenDone.accept(result);
              });
        });
  }

  private void watch(AgentCall call, AgentResult result) {
    boolean active = result instanceof AgentResult.Ok || result instanceof AgentResult.Promoted;
    if (!active || call.operation() == Operation.STOP || call.operation() == Operation.NOTIFY) {
      return;
    }
    watches.computeIfAbsent(
        call.resource(),
        resource ->
            agent.watch(
                call,
                new Observer() {
                  @Override
                  public void ended(AgentResult end) {
                    executor.accept(new ExecutorEvent.Noticed(resource, call.agent(), end));
                  }

                  @Override
                  public void changed() {
                    executor.accept(new ExecutorEvent.Changed(resource));
                  }
                }));
  }

  void endWatch(ResourceId resource) {
    Optional.ofNullable(watches.remove(resource)).ifPresent(Watch::close);
  }

  void monitorNow() {
    List.copyOf(watches.keySet()).forEach(id -> executor.accept(new ExecutorEvent.Changed(id)));
  }

  @Override
  public MonoTime now() {
    return daemon.machine().mono();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    volume.tasks().suspend(resume -> daemon.later(time, resume));
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    if (daemon.machine().trouble().has(Trouble.Kind.SLOW_TOOLS, "", world.timeline().nowNanos())) {
      sleep(Durations.min(volume.dice().millis(1000, 25_000), deadline.since(now())).plusMillis(5));
      if (!now().before(deadline)) {
        return new CommandOutcome.Expired("", List.of(command.arguments().getFirst()), List.of());
      }
    }
    sleep(volume.dice().millis(2, volume.dice().chance(0.03) ? 600 : 30));
    return server
        .tools()
        .run(
            command.arguments(),
            condition -> {
              while (!condition.getAsBoolean() && now().before(deadline)) {
                sleep(ModelLink.TICK);
              }
              return condition.getAsBoolean();
            });
  }

  @Override
  public Following follow(Command command, Consumer<String> lines) {
    return server.follow(
        text -> daemon.later(Duration.ofMillis(5), () -> text.lines().forEach(lines)));
  }

  @Override
  public void set(String name, Optional<String> value) {
    if (!world.has(Weakness.ONE_SIDE_LIFTS_MARK)) {
      publish(name, value);
      return;
    }
    // Deliberate bug: the node itself publishes the confirmation that should come from its peer.
    String peers = ReplicaEvidence.peersAttribute(volume.name());
    if (name.equals(ReplicaEvidence.ownAttribute(volume.name()))) {
      publish(
          peers,
          value.flatMap(epoch ->
              ReplicaEvidence.peersValue(
                  new TreeMap<>(Map.of(daemon.machine().name(), Long.valueOf(epoch))))));
    }
    if (!name.equals(peers)) {
      publish(name, value);
    }
  }

  @Override
  public void promotionScore(ResourceId resource, Optional<Score> score) {
    publish(PromotionScore.attribute(resource), score.map(Score::toString));
  }

  private void publish(String name, Optional<String> value) {
    daemon.later(Duration.ZERO, () -> daemon.step(new CoreEvent.AttributeSet(name, value)));
  }

  /** The agent waits for the reply in virtual time. */
  private CompletableFuture<ApiReply> ask(ApiCall call) {
    if (call.isTo(Endpoints.FENCE_PEER)
        && call.read(FencePeerRequest.class).cause().filter(this::isDropped).isPresent()) {
      return CompletableFuture.completedFuture(
          ApiReply.ok(new FencePeerAnswer(FencePeerAnswer.Word.WAIT, 0, "")));
    }
    return new CompletableFuture<>() {
      @Override
      public ApiReply get(long timeout, TimeUnit unit)
          throws InterruptedException, ExecutionException, TimeoutException {
        volume
            .tasks()
            .suspend(resume -> {
              daemon.later(Duration.ofNanos(unit.toNanos(timeout)), resume);
              daemon.later(
                  Duration.ZERO,
                  () ->
                      daemon.call(
                          call,
                          reply -> {
                            complete(reply);
                            daemon.later(Duration.ZERO, resume);
                          }));
            });
        return super.get(0, unit);
      }
    };
  }

  private boolean isDropped(OutdatedCause cause) {
    return world.has(
        cause == OutdatedCause.DISCONNECTED
            ? Weakness.ONE_SIDE_LIFTS_MARK
            : Weakness.FAILED_DISK_IS_NOT_MARKED);
  }
}
