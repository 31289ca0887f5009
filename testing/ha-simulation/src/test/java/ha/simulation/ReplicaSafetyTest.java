package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.fault.Fault;
import ha.simulation.fault.Fault.Kind;
import ha.simulation.oracle.Violation;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Weakness;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with a volume. {@code bin/simulate --volume} runs any number of seeds. */
@Slow
final class ReplicaSafetyTest {
  private static final int MAX_SEEDS = 40;

  private static Simulation.Order order(long seed, Variant variant) {
    return new Simulation.Order(seed, 2, false, variant, false, Optional.empty(), RunKind.VOLUME);
  }

  private static Fault fault(Kind kind, int atSeconds, int node, int spanSeconds) {
    return new Fault(
        kind, Duration.ofSeconds(atSeconds), node, node, Duration.ofSeconds(spanSeconds), 0);
  }

  /** The other seeds are needed only if a change in the product has altered the runs. */
  private static LongStream seeds(long known) {
    return LongStream.concat(
        LongStream.of(known), LongStream.rangeClosed(1, MAX_SEEDS).filter(seed -> seed != known));
  }

  /** The seed determines the timing and the VM's node, so not every seed reveals the weakness. */
  private static void assertFoundOnlyWith(
      Weakness weakness, String rule, long knownSeed, Fault... faults) {
    Variant broken = Variant.named(weakness.name()).orElseThrow();
    Run found =
        seeds(knownSeed)
            .mapToObj(seed -> new Simulation(order(seed, broken).with(List.of(faults))).run())
            .filter(run -> run.violation().isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError(weakness + " is not found"));
    assertThat(found.violation().map(Violation::rule))
        .as("seed %d: %s", found.seed(), found.violation())
        .contains(rule);
    assertThat(
            new Simulation(order(found.seed(), Variant.SOUND).with(List.of(faults)))
                .run()
                .violation())
        .as("seed %d", found.seed())
        .isEmpty();
  }

  @Test
  void aDiskThatReturnsWithOldDataIsNotPromoted() {
    assertFoundOnlyWith(
        Weakness.FAILED_DISK_IS_NOT_MARKED,
        "S15",
        1,
        fault(Kind.REPLICA_DISK_FAILS, 1, 1, 20),
        fault(Kind.REPLICA_HOST_DIES, 10, 0, 200),
        fault(Kind.POWER_LOSS, 50, 1, 1));
  }

  @Test
  void aMarkSurvivesWhileOneSideHasNotNoticedTheCut() {
    assertFoundOnlyWith(
        Weakness.ONE_SIDE_LIFTS_MARK,
        "S15",
        2,
        fault(Kind.REPLICATION_CUT, 1, 0, 60),
        fault(Kind.REPLICA_HOST_DIES, 20, 0, 60));
  }

  @Test
  void aRollbackStopsTheVmBeforeItsVolume() {
    assertFoundOnlyWith(Weakness.REMOVAL_FORGETS_ORDER, "S7", 23, fault(Kind.ROLLBACK, 1, 0, 30));
  }

  @Test
  void theVmRunsAgainAfterTheSourceOfAResynchronizationHasFailed() {
    List<Fault> faults =
        List.of(fault(Kind.REPLICATION_CUT, 1, 0, 15), fault(Kind.REPLICA_DISK_FAILS, 18, 0, 30));

    assertThat(
            seeds(5)
                .mapToObj(seed -> new Simulation(order(seed, Variant.SOUND).with(faults)).run())
                .filter(run ->
                    run.violation().isPresent() || run.counters().of("accepted replicas") > 0)
                .findFirst()
                .orElseThrow()
                .violation())
        .isEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void randomFaultsLoseNoWrite(long seed) {
    Run run = new Simulation(order(seed, Variant.SOUND)).run();
    assertThat(run.violation()).isEmpty();
    assertThat(run.counters().of(SimulatedVolume.WRITES)).isPositive();
  }

  @Test
  void theThreadsOfTheAgentKeepARunDeterministic() {
    Simulation.Order order = order(5, Variant.SOUND);
    assertThat(new Simulation(order).run().hash()).isEqualTo(new Simulation(order).run().hash());
  }
}
