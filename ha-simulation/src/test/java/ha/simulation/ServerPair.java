package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.StatusProblem;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.json.Json;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Operators;
import ha.simulation.oracle.Oracle;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Two simulated servers with one VM on DRBD and the default timeouts, as its guest sees them. */
final class ServerPair implements AutoCloseable {
  private static final String YAML =
      """
      cluster: {name: simulated, takeover-window: 45s}
      nodes:
        alice: {links: [10.0.0.1, 10.0.1.1], fence: [[alice-bmc]%1$s]}
        bob: {links: [10.0.0.2, 10.0.1.2], fence: [[bob-bmc]%1$s]}
        %2$s
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
        %3$s
      resources: {}
      """;

  enum AddedDevice {
    NONE,
    WITNESS,
    FENCE_DISK
  }

  final World world;
  final Machine active;
  final Machine idle;
  private final Pacer pacer;
  private boolean stopped;

  ServerPair(AddedDevice added, long seed) {
    String yaml =
        switch (added) {
          case NONE -> YAML.formatted("", "", "");
          case WITNESS ->
              YAML.formatted(
                  ", [watchdog]",
                  "carol: {links: [10.0.0.3], kind: witness}",
                  "watchdog: {agent: watchdog, auto-timeout: 15s}");
          case FENCE_DISK ->
              YAML.formatted(", [slots]", "", "slots: {agent: disk, device: /dev/shared}");
        };
    Hardware hardware =
        new Hardware(
            Duration.ofSeconds(2),
            added == AddedDevice.NONE ? Optional.empty() : Optional.of(Duration.ofSeconds(15)),
            false);
    List<VolumeWorkload> vm = List.of(VolumeWorkload.VM);
    Blueprint blueprint = VolumeWorkload.emptied(Blueprint.of(yaml, List.of(), hardware), vm);
    Dice dice = new Dice(seed);
    List<Oracle> oracle = new ArrayList<>();
    world =
        new World(
            new World.Setup(blueprint, Set.of(), Set.of(), Boolean.getBoolean("trace")),
            dice.split(),
            made -> {
              oracle.add(new Oracle(made));
              return oracle.getFirst();
            });
    pacer = new Pacer(world.timeline(), oracle.getFirst().verdict());
    world.speedUpJobs();
    world.machines().forEach(Machine::powerOn);
    awaitHealth();
    pacer.advance(Duration.ofSeconds(3));
    new VolumeRun(world, pacer, new Operators(world, dice.split()), vm, dice.split()).create();
    pass(5);
    active = writers().getFirst();
    idle = world.machine(1 - active.index());
  }

  Machine witness() {
    return world.machine(2);
  }

  void awaitHealth() {
    assertThat(pacer.await(Duration.ofMinutes(4), new ServiceCheck(world)::whyNotWell)).isEmpty();
  }

  void pass(double seconds) {
    for (int tenths = 0; tenths < seconds * 10; tenths++) {
      pacer.advance(Duration.ofMillis(100));
      stopped |= copies().findAny().isEmpty();
    }
    assertThat(pacer.verdict().violation())
        .as(() -> String.join("\n", world.trace().lines()))
        .isEmpty();
  }

  private Stream<ReplicaServer> copies() {
    return world.volumes().getFirst().servers().stream().filter(ReplicaServer::isOpen);
  }

  /** The servers on which the guest can write now. */
  List<Machine> writers() {
    return copies()
        .filter(copy -> copy.isRunning() && copy.replica().read().isPresent())
        .map(ReplicaServer::machine)
        .toList();
  }

  void assertNeverStopped() {
    assertThat(stopped).as("the VM was stopped").isFalse();
    assertThat(writers()).hasSize(1);
  }

  void loseMains(Machine server) {
    server.breakDown();
    server.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
  }

  void shutDown(Machine server) {
    server.unwant();
    assertThat(pacer.await(Duration.ofMinutes(5), () -> server.daemon().map(_ -> "still running")))
        .isEmpty();
    server.powerOff("shut down");
  }

  void boot(Machine server) {
    server.repair();
    server.want();
    server.powerOn();
  }

  void cut(Machine one, Machine other) {
    world.network().cut(one, other);
    world.network().cut(other, one);
  }

  void reachBmcs(Machine server, boolean reaches) {
    world.machines().forEach(other -> other.bmc().cut(server, !reaches));
  }

  ApiReply order(Machine at, Order order) {
    return call(at, Endpoints.ORDER, Json.text(new OrderRequest(order)));
  }

  /** By an owner who is right that the other server is off. */
  void forceQuorum(Machine at) {
    Machine off = world.machine(1 - at.index());
    world.observer().vouched(off);
    ApiReply reply = order(at, new Order.LeadAloneOrder(List.of(off.name()), "it is off"));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
  }

  Machine leader() {
    return new ServiceCheck(world).leader().orElseThrow().machine();
  }

  List<StatusProblem> problems(Machine at) {
    return call(at, Endpoints.STATUS, "").read(ClusterStatus.class).problems();
  }

  ApiReply call(Machine at, Endpoint<?, ?> endpoint, String body) {
    List<ApiReply> replies = new ArrayList<>();
    at.daemon().orElseThrow().call(ApiCall.to(endpoint, body, "root@" + at), replies::add);
    for (int i = 0; i < 90 && replies.isEmpty(); i++) {
      pass(1);
    }
    return replies.getFirst();
  }

  @Override
  public void close() {
    world.close();
  }
}
