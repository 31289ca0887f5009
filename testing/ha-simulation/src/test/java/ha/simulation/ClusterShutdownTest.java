package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.core.call.ApiCall;
import ha.core.controller.Controller;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.snapshot.Standing;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hactl shutdown --all} on random clusters, and the boot that follows. */
@Slow
final class ClusterShutdownTest {
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final long SEED = Long.getLong("from", 1);
  private static final OrderRequest SHUTDOWN =
      new OrderRequest(new Order.ShutdownOrder(DEADLINE, true, ""));

  private static ScriptedCluster cluster(long seed, int nodes) {
    return new ScriptedCluster(SEED + seed, nodes, BlueprintWriter::withVolume);
  }

  private static Machine host(ScriptedCluster cluster) {
    return cluster.world.machines().stream()
        .filter(m -> m.instance("vm").isUp())
        .findFirst()
        .orElseThrow();
  }

  private static void shutDown(ScriptedCluster cluster) {
    assertThat(cluster.ask(Endpoints.ORDER, SHUTDOWN).succeeded()).isTrue();
  }

  private static void assertOffWithin(Duration time, ScriptedCluster cluster) {
    cluster.pacer.advance(time);
    assertThat(cluster.world.machines())
        .as(() -> String.join("\n", cluster.world.trace().lines()))
        .noneMatch(Machine::isPowered);
  }

  private static void assertNoFence(ScriptedCluster cluster) {
    assertThat(cluster.record().fences())
        .as(() -> String.join("\n", cluster.world.trace().lines()))
        .isEmpty();
  }

  private static void boot(ScriptedCluster cluster, int first, Duration gap) {
    for (int i = 0; i < cluster.world.machines().size(); i++) {
      cluster.world.machine(first + i).powerOn();
      cluster.pacer.advance(gap);
    }
    cluster.awaitHealth();
    assertThat(cluster.record().override("shutdown")).isEmpty();
  }

  @ParameterizedTest(name = "node {1} of {0} boots first")
  @CsvSource({"2,0", "2,1", "3,0", "3,1", "3,2", "5,1"})
  void stopsEverythingInPlaceAndReturnsInAnyBootOrder(int nodes, int first) {
    ScriptedCluster cluster = cluster(nodes, nodes);
    Set<String> operations = new TreeSet<>();
    cluster.world.setTrap((_, action) -> {
      operations.add(action.operation());
      if (action.operation().equals("stop") && Blueprint.service(action).equals("disk")) {
        assertThat(cluster.world.machines())
            .allMatch(m -> m.isPowered() && !m.instance("disk").isUpPromoted());
      }
      return false;
    });
    shutDown(cluster);
    assertOffWithin(DEADLINE.dividedBy(2), cluster);
    assertThat(operations)
        .contains("demote", "stop")
        .doesNotContain("start", "promote", "migrate_to");
    cluster.world.clearTraps();
    boot(cluster, first, Duration.ofMinutes(3));
    assertNoFence(cluster);
  }

  @ParameterizedTest
  @CsvSource({"2,0", "2,1", "3,0", "3,1"})
  void aNodeThatCrashesIsFencedAndStaysOff(int nodes, int victim) {
    ScriptedCluster cluster = cluster(10 + victim, nodes);
    shutDown(cluster);
    cluster.world.machine(victim).killDaemon(Duration.ofHours(1));
    assertOffWithin(DEADLINE, cluster);
    boot(cluster, victim, Duration.ofSeconds(20));
  }

  @Test
  void theLeaderOfTwoCanStartAlone() {
    ScriptedCluster cluster = cluster(15, 2);
    Machine leader = cluster.leader().machine();
    shutDown(cluster);
    assertOffWithin(DEADLINE.dividedBy(2), cluster);
    leader.powerOn();
    cluster.await("the VM", () -> leader.instance("vm").isUp());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aNodeWhoseLastStopFailsIsFencedAndStaysOff(int afterLeader) {
    ScriptedCluster cluster = cluster(20, 2);
    Machine failing = cluster.world.machine(cluster.leader().machine().index() + afterLeader);
    failing.trouble().set(Trouble.Kind.STOP_FAILS, "disk", Long.MAX_VALUE);
    shutDown(cluster);
    assertOffWithin(DEADLINE.minusSeconds(10), cluster);
    assertThat(failing.isFenced()).isTrue();

    failing.trouble().clear();
    cluster.world.machines().forEach(Machine::powerOn);
    Machine other = cluster.world.machine(failing.index() + 1);
    cluster.await("the VM", () -> other.instance("vm").isUp());
  }

  /** Otherwise the shutdown would raise an alert for each service. */
  @Test
  void theStatusReportsTheShutdownInsteadOfUnplacedResources() {
    ScriptedCluster cluster = cluster(25, 2);
    host(cluster).trouble().set(Trouble.Kind.STOP_HANGS, "vm", Long.MAX_VALUE);
    shutDown(cluster);
    cluster.pacer.advance(Duration.ofSeconds(3));
    assertThat(cluster.ask(Endpoints.STATUS, new Queries.All()).body())
        .contains("cluster-shutting-down")
        .doesNotContain("no-eligible-node");
  }

  /** A guest that is destroyed stops after two thirds of the deadline. */
  @Test
  void aLateStopStillEndsWithTwoRecordedDepartures() {
    ScriptedCluster cluster = withVmThatStopsAfter(Duration.ofSeconds(90));
    Controller leader = cluster.leader().core().controller();
    shutDown(cluster);
    cluster.pacer.advance(Duration.ofSeconds(85));
    assertThat(cluster.world.machines()).allMatch(Machine::isPowered);
    assertOffWithin(Duration.ofSeconds(25), cluster);
    assertThat(leader.record().nodes().values()).allMatch(node -> node.standing() == Standing.LEFT);
  }

  @Test
  void anIdleNodeLeavesCleanlyIfItsPeerMissesTheDeadline() {
    ScriptedCluster cluster = withVmThatStopsAfter(Duration.ofMinutes(4));
    Machine late = host(cluster);
    Controller controller = late.daemon().orElseThrow().core().controller();
    shutDown(cluster);
    assertOffWithin(DEADLINE.plusSeconds(2), cluster);
    assertThat(controller.record().node(late.name()).standing()).isEqualTo(Standing.MEMBER);
    assertThat(controller.record().nodes().values())
        .anyMatch(node -> node.standing() == Standing.LEFT);
  }

  private static ScriptedCluster withVmThatStopsAfter(Duration delay) {
    ScriptedCluster cluster =
        new ScriptedCluster(
            SEED,
            2,
            random -> {
              String yaml =
                  random.yaml().substring(0, random.yaml().indexOf("\nresources:\n"))
                      + "\nresources: {vm: {agent: dummy, operations: {stop: {timeout: 5min}}}}\n";
              return Blueprint.of(yaml, List.of(), random.hardware());
            });
    host(cluster)
        .trouble()
        .set(Trouble.Kind.DEVICE_HELD, "vm", cluster.world.timeline().nowNanos() + delay.toNanos());
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(strings = {"promote", "migrate_to", "migrate_from"})
  void duringALiveMigration(String operation) {
    ScriptedCluster cluster = cluster(30, 2);
    cluster.world.setTrap((machine, action) -> {
      if (action.operation().equals(operation)) {
        cluster.world.timeline().after(Duration.ZERO, () -> shutDownAt(machine));
      }
      return action.operation().equals(operation);
    });
    Order move =
        new Order.MigrateOrder(new ResourceId("vm"), Optional.empty(), Optional.of(DEADLINE), "");
    cluster.ask(Endpoints.ORDER, new OrderRequest(move));
    assertOffWithin(DEADLINE, cluster);
    boot(cluster, 0, Duration.ZERO);
    assertNoFence(cluster);
  }

  private static void shutDownAt(Machine machine) {
    machine
        .daemon()
        .orElseThrow()
        .call(ApiCall.to(Endpoints.ORDER, Json.text(SHUTDOWN), "root@" + machine), _ -> {});
  }

  private static void loseTheSwitch(ScriptedCluster cluster) {
    for (Machine from : cluster.world.machines()) {
      cluster.world.machines().forEach(to -> cluster.world.network().cut(from, to));
    }
  }

  @Test
  void withoutQuorumEachNodeShutsDownOnItsOwn() {
    ScriptedCluster cluster = cluster(40, 3);
    loseTheSwitch(cluster);
    cluster.pacer.advance(Duration.ofSeconds(10));
    cluster.world.machines().forEach(ClusterShutdownTest::shutDownAt);
    assertOffWithin(DEADLINE.dividedBy(2), cluster);
    cluster.world.network().heal();
    boot(cluster, 0, Duration.ZERO);
  }

  @Test
  void theDeadlineAppliesWhenNothingCanBeStoppedOrFenced() {
    ScriptedCluster cluster = cluster(50, 3);
    Machine host = host(cluster);
    host.trouble().set(Trouble.Kind.STOP_HANGS, "vm", Long.MAX_VALUE);
    shutDown(cluster);
    cluster.pacer.advance(Duration.ofSeconds(1));
    loseTheSwitch(cluster);
    cluster.pacer.advance(DEADLINE.minusSeconds(5));
    assertThat(host.isPowered()).isTrue();
    assertOffWithin(Duration.ofSeconds(7), cluster);
    host.trouble().clear();
    cluster.world.network().heal();
    boot(cluster, 0, Duration.ZERO);
  }

  @Test
  void aWitnessKeepsRunning() {
    ScriptedCluster cluster =
        new ScriptedCluster(SEED, 2, _ -> BlueprintWriter.withWitness(new Dice(SEED)));
    Set<NodeName> witnesses = cluster.world.blueprint().definitions().witnesses();
    shutDown(cluster);
    cluster.pacer.advance(DEADLINE);
    assertThat(cluster.world.machines())
        .allMatch(m -> m.isPowered() == witnesses.contains(m.name()));
    boot(cluster, 1, Duration.ofMinutes(3));
    assertNoFence(cluster);
  }

  @Test
  void refusesADeadlineThatLeavesGuestsNoTime() {
    ScriptedCluster cluster = cluster(60, 2);
    Order order = new Order.ShutdownOrder(Duration.ofSeconds(5), true, "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(order)).body())
        .contains("between 1min and 1h");
    assertThat(cluster.record().overrides()).isEmpty();
  }
}
