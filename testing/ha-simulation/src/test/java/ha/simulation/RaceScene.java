package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction;
import ha.model.vm.VmOperation.VmMigration;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Operators;
import ha.simulation.world.Machine;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Trouble;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A run with several VMs that advances event by event, so that a script can hit a short window. */
final class RaceScene implements AutoCloseable {
  static final ResourceId VM = new ResourceId(VolumeWorkload.VM.user());
  static final ResourceId DISK = VolumeWorkload.VM.volume();

  final World world;
  private final Simulation simulation;
  private BiPredicate<Machine, Object> awaited = (_, _) -> false;
  private boolean seen;

  /** The server that runs the VM when the race begins. */
  Machine source;

  Machine target;

  RaceScene(int nodes) {
    simulation =
        new Simulation(
            new Simulation.Order(
                1,
                nodes,
                false,
                Variant.SOUND,
                Boolean.getBoolean("trace"),
                Optional.empty(),
                RunKind.VMS));
    world = simulation.world();
    assertThat(simulation.runOutage()).isEmpty();
    source = server(true);
    target = server(false);
    world.observeCores((daemon, event, effects) -> {
      see(daemon, event);
      effects.forEach(effect -> see(daemon, effect));
    });
  }

  private void see(SimulatedDaemon daemon, Object happening) {
    seen |= awaited.test(daemon.machine(), happening);
  }

  private Machine server(boolean active) {
    return volume().servers().stream()
        .map(ReplicaServer::machine)
        .filter(host -> runsOn(host) == active)
        .findFirst()
        .orElseThrow();
  }

  SimulatedVolume volume() {
    return world.volumes().getFirst();
  }

  boolean runsOn(Machine host) {
    return host.instance(VM.value()).isUp();
  }

  Optional<SimulatedDaemon> leader() {
    return world.machines().stream()
        .flatMap(host -> host.daemon().stream())
        .filter(daemon -> !daemon.isPaused() && daemon.core().controller().isLeading())
        .findFirst();
  }

  /** Empty while there is no leader. */
  ClusterRecord record() {
    return leader().map(daemon -> daemon.core().controller().record()).orElse(ClusterRecord.EMPTY);
  }

  /** The leader's knowledge of a member. */
  Optional<NodeReport> report(Machine host) {
    return leader().flatMap(ServiceCheck::view).map(view -> view.members().get(host.name()));
  }

  boolean isShuttingDown(Machine host) {
    return report(host).filter(NodeReport::leaving).isPresent();
  }

  boolean isInFlight(Machine host, Predicate<OperationKey> operation) {
    return report(host).stream()
        .flatMap(report -> report.inFlight().stream())
        .map(InFlight::key)
        .anyMatch(operation);
  }

  boolean hasMigration(Predicate<VmMigration> condition) {
    return record().operations().stream()
        .anyMatch(operation ->
            operation instanceof VmMigration migration
                && migration.resource().equals(VM)
                && condition.test(migration));
  }

  /** Returns the list that will receive the reply. */
  List<ApiReply> send(Order order) {
    List<ApiReply> reply = new ArrayList<>();
    SimulatedDaemon leader = leader().orElseThrow();
    String request = Json.text(new OrderRequest(order, Optional.of(List.of())));
    leader.call(ApiCall.to(Endpoints.ORDER, request, "root@" + leader.machine()), reply::add);
    return reply;
  }

  void order(Order order) {
    List<ApiReply> reply = send(order);
    await("the reply", () -> !reply.isEmpty());
    assertThat(reply.getFirst()).matches(ApiReply::succeeded);
  }

  void migrateTo(Machine host) {
    Optional<NodeName> to = Optional.of(host.name());
    send(new Order.MigrateOrder(VM, to, Optional.empty(), ""));
    await(
        "a recorded move", () -> Operators.moves(record()).anyMatch(move -> move.to().equals(to)));
  }

  /** Messages can cross only between different nodes. */
  void startOnFollower() {
    if (leader().orElseThrow().machine() == source) {
      migrateTo(target);
      await("the first migration", () -> runsOn(target) && record().overrides().isEmpty());
      source = server(true);
      target = server(false);
    }
  }

  void trouble(Machine host, Trouble.Kind kind, ResourceId resource, int seconds) {
    host.trouble()
        .set(kind, resource.value(), world.timeline().now().plusSeconds(seconds).toNanos());
  }

  void pass(Duration time) {
    simulation.pacer().advance(time);
    assertNoViolation();
  }

  /**
   * Fails unless the condition becomes true. Returns immediately after the event that causes it.
   */
  void await(String what, BooleanSupplier condition) {
    long deadlineNanos = world.timeline().now().plusMinutes(2).toNanos();
    boolean more = true;
    while (more && !condition.getAsBoolean() && !simulation.pacer().isStopped()) {
      more = world.timeline().advance(deadlineNanos);
    }
    assertNoViolation();
    assertThat(more).as("the race needs %s", what).isTrue();
  }

  /** Waits for an event or an effect of the host's core. */
  <T> void await(Machine host, Class<T> type, Predicate<T> condition) {
    seen = false;
    awaited =
        (at, happening) ->
            at == host && type.isInstance(happening) && condition.test(type.cast(happening));
    await(type.getSimpleName() + " on " + host, () -> seen);
  }

  /** Waits until the host calls an agent, and returns the operation. */
  PlannedAction.Operation awaitAgent(Machine host, Predicate<OperationKey> operation) {
    List<PlannedAction.Operation> calls = new ArrayList<>();
    world.setTrap((at, action) -> at == host && operation.test(action.key()) && calls.add(action));
    await("an agent call on " + host, () -> !calls.isEmpty());
    return calls.getFirst();
  }

  /** Lets the race take effect. Then ends all faults, and requires a complete recovery. */
  void finish() {
    pass(Duration.ofSeconds(30));
    simulation.repair();
    assertNoViolation();
  }

  private void assertNoViolation() {
    assertThat(simulation.pacer().verdict().violation()).isEmpty();
  }

  @Override
  public void close() {
    world.trace().lines().forEach(System.out::println);
    world.close();
  }
}
