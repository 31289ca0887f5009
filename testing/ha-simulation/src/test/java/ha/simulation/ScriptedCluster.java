package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.membership.agreement.Unsafe;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.oracle.Oracle;
import ha.simulation.oracle.RunVerdict;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A healthy simulated cluster for a test that scripts its own faults. */
final class ScriptedCluster {
  final World world;
  final RunVerdict verdict;
  final Pacer pacer;
  final ServiceCheck health;

  ScriptedCluster(long seed, int nodes, UnaryOperator<Blueprint> changed) {
    this(seed, nodes, changed, Set.of());
  }

  ScriptedCluster(long seed, int nodes, UnaryOperator<Blueprint> changed, Set<Unsafe> unsafe) {
    Dice dice = new Dice(seed);
    Blueprint blueprint =
        changed.apply(
            BlueprintWriter.timed(
                dice.split(), nodes, List.of("heartbeat: 200ms", "detection: 2s")));
    List<Oracle> oracle = new ArrayList<>();
    world =
        new World(
            new World.Setup(blueprint, Set.of(), unsafe, Boolean.getBoolean("trace")),
            dice.split(),
            made -> {
              oracle.add(new Oracle(made));
              return oracle.getFirst();
            });
    verdict = oracle.getFirst().verdict();
    pacer = new Pacer(world.timeline(), verdict);
    health = new ServiceCheck(world);
    world.machines().forEach(Machine::powerOn);
    awaitHealth();
  }

  /** Two nodes with a resource {@code vm} that has a VM agent and a volume. */
  static ScriptedCluster withVm() {
    return new ScriptedCluster(
        1,
        2,
        random -> {
          Blueprint base = BlueprintWriter.withVolume(random);
          String yaml =
              base.yaml()
                  .replace("dummy, with: {service: vm}", "xen, with: {config: /etc/xen/vm.cfg}");
          return Blueprint.of(yaml, base.rules(), base.hardware());
        });
  }

  SimulatedDaemon leader() {
    return health.leader().orElseThrow();
  }

  ClusterRecord record() {
    return leader().core().controller().record();
  }

  ApiReply ask(Endpoint<?, ?> endpoint, Record request) {
    List<ApiReply> reply = new ArrayList<>();
    leader()
        .call(ApiCall.to(endpoint, Json.text(request), "root@" + leader().machine()), reply::add);
    await("an answer", () -> !reply.isEmpty());
    return reply.getFirst();
  }

  /** The machine comes back half a minute later, unless the cluster has powered it on earlier. */
  void losePower(Machine machine, Duration delay) {
    world.timeline().after(delay, () -> machine.powerOff("lost"));
    world.timeline().after(delay.plusSeconds(30), machine::powerOn);
  }

  void await(String what, BooleanSupplier condition) {
    pacer.require(
        Duration.ofMinutes(10),
        what,
        () ->
            condition.getAsBoolean() ? Optional.empty() : Optional.of("still waiting for " + what));
    assertNoViolation();
  }

  void awaitHealth() {
    pacer.require(Simulation.LIVENESS, "the last fault", health::whyNotWell);
    assertNoViolation();
  }

  private void assertNoViolation() {
    assertThat(verdict.violation()).as(() -> String.join("\n", world.trace().lines())).isEmpty();
  }
}
