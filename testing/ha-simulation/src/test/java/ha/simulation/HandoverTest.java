package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.model.ResourceId;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.world.Machine;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The live migration of a VM on its own volume, with a power loss at each step and with random
 * faults.
 */
@Slow
final class HandoverTest {
  private static final ResourceId VM = new ResourceId("vm");

  static Stream<Arguments> faults() {
    List<Arguments> all = new ArrayList<>();
    for (String step :
        List.of("promote disk", "migrate_to vm", "migrate_from vm", "stop vm", "demote disk")) {
      for (int nodes = 2; nodes <= 3; nodes++) {
        for (int victim = 0; victim < nodes; victim++) {
          for (int delayMillis : List.of(0, 250)) {
            all.add(Arguments.of(step, nodes, victim, delayMillis));
          }
        }
      }
    }
    return all.stream();
  }

  /**
   * The victims are the source, the target and, with three nodes, the bystander; one of them leads.
   */
  @ParameterizedTest(name = "{0}: node {2} of {1} loses power after {3} ms")
  @MethodSource("faults")
  void powerLossAtEachStep(String step, int nodes, int victim, int delayMillis) {
    ScriptedCluster cluster =
        new ScriptedCluster(
            step.hashCode() + delayMillis + victim, nodes, BlueprintWriter::withVolume);
    Machine source = hostOfVm(cluster);
    Machine target = cluster.world.machine(source.index() + 1);
    AtomicBoolean struck = new AtomicBoolean();
    cluster.world.setTrap((_, action) -> {
      if ((action.operation() + " " + Blueprint.service(action)).equals(step)) {
        struck.set(true);
        cluster.losePower(
            cluster.world.machine(source.index() + victim), Duration.ofMillis(delayMillis));
      }
      return struck.get();
    });

    Order move =
        new Order.MigrateOrder(
            VM, Optional.of(target.name()), Optional.of(Duration.ofSeconds(100)), "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(move)).succeeded()).isTrue();
    cluster.await(step, struck::get);
    cluster.pacer.advance(Duration.ofMinutes(2));
    cluster.awaitHealth();

    assertThat(cluster.world.counters().of("promotions for a migration")).isPositive();
    assertThat(cluster.world.machines())
        .allMatch(
            machine -> machine.instance("vm").isUp() == machine.instance("disk").isUpPromoted());
  }

  @Test
  void aVmThatMustLeaveDuringItsStartMigratesAfterward() {
    ScriptedCluster cluster = new ScriptedCluster(1, 2, BlueprintWriter::withVolume);
    List<String> operations = new ArrayList<>();
    cluster.world.setTrap((_, action) -> {
      if (action.resource().equals(VM) && !action.operation().equals("monitor")) {
        operations.add(action.operation());
      }
      return false;
    });
    Machine source = hostOfVm(cluster);
    source.trouble().set(Trouble.Kind.SLOW, "vm", Long.MAX_VALUE);
    Order restart = new Order.RestartOrder(VM, "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(restart)).succeeded()).isTrue();
    cluster.await("the start", () -> operations.contains("start"));

    Order standby = new Order.StandbyOrder(source.name(), true, Optional.empty(), "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(standby)).succeeded()).isTrue();
    assertThat(source.instance("vm").isUp()).as("the start has completed").isFalse();
    cluster.await(
        "the move", () -> cluster.world.machine(source.index() + 1).instance("vm").isUp());

    assertThat(operations).startsWith("stop", "start", "migrate_to");
  }

  @Test
  void aVmThatWasMovedWithoutATargetFailsOverToItsFormerNode() {
    ScriptedCluster cluster = new ScriptedCluster(1, 2, BlueprintWriter::withVolume);
    Machine source = hostOfVm(cluster);
    Machine target = cluster.world.machine(source.index() + 1);
    Order move = new Order.MigrateOrder(VM, Optional.empty(), Optional.empty(), "");
    assertThat(cluster.ask(Endpoints.ORDER, new OrderRequest(move)).succeeded()).isTrue();
    cluster.await("the migration", () -> !source.instance("vm").isUp());

    target.breakDown();
    cluster.pacer.advance(Duration.ofMinutes(1));

    assertThat(source.instance("vm").isUp()).isTrue();
    assertThat(cluster.verdict.violation()).isEmpty();
  }

  private static Machine hostOfVm(ScriptedCluster cluster) {
    return cluster.world.machines().stream()
        .filter(machine -> machine.instance("vm").isUp())
        .findFirst()
        .orElseThrow();
  }

  /** {@code -Dfrom=SEED -Dseeds=NUMBER} runs others. */
  @Test
  void randomFaults() {
    long from = Long.getLong("from", 1);
    long handovers = 0;
    List<String> violations = new ArrayList<>();
    for (long seed = from; seed < from + Long.getLong("seeds", 40); seed++) {
      Simulation.Order order =
          new Simulation.Order(
              seed, 0, false, Variant.SOUND, Boolean.getBoolean("trace"), Optional.empty());
      Run run = new Simulation(order, BlueprintWriter::withVolume).run();
      handovers += run.counters().of("promotions for a migration");
      run.violation()
          .ifPresent(found ->
              violations.add(String.join("\n", run.lines()) + "seed " + run.seed() + ": " + found));
    }
    assertThat(violations).isEmpty();
    assertThat(handovers).isPositive();
  }
}
