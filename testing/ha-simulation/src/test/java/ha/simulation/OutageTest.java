package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.oracle.Violation;
import ha.testing.Slow;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each outage on its own, with the product's safeguards and without one of them. */
@Slow
final class OutageTest {
  private static final int MAX_SEEDS = 2000;

  /** A change in the product alters the runs, so that a later seed may be needed. */
  private static final int MAX_RUNS = 20;

  /** In place of a number of nodes: two servers and a witness. */
  private static final int WITH_WITNESS = -1;

  private static Simulation simulation(long seed, int nodes, Variant variant) {
    return new Simulation(
        new Simulation.Order(seed, nodes, nodes == WITH_WITNESS, variant, false, Optional.empty()));
  }

  private static LongStream seeds(OutageKind outage, int nodes, long first) {
    return LongStream.range(first, first + MAX_SEEDS)
        .filter(
            seed -> simulation(seed, nodes, Variant.SOUND).outage().equals(Optional.of(outage)));
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource
  void theClusterHandlesIt(OutageKind outage) {
    int nodes = outage == OutageKind.SURVIVOR_LOSES_WITNESS ? WITH_WITNESS : 0;
    long seed = seeds(outage, nodes, 1).findFirst().orElseThrow();
    assertThat(simulation(seed, nodes, Variant.SOUND).runOutage()).as("seed %d", seed).isEmpty();
  }

  /** The wait for a watchdog proves nothing about the incarnation that boots after the reset. */
  @Test
  void aNodeThatWasResetIsFencedAgain() {
    List<Simulation> runs =
        seeds(OutageKind.STOP_FAILS, 3, 183)
            .limit(4)
            .mapToObj(seed -> simulation(seed, 3, Variant.SOUND))
            .toList();
    assertThat(runs).allSatisfy(run -> assertThat(run.runOutage()).isEmpty());
    assertThat(runs)
        .as("a reset and a second fence")
        .anyMatch(
            run -> run.world().counters().of("watchdog resets") > 0 && run.world().fences() == 2);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "FENCE_TRUSTS_ONE_READING, SPLIT_WITH_FALSE_OFF, 3, 22, S2, may hold it",
    "TRUST_RESTORED_LAST_MAN, RESTORED_LAST_MAN, 2, 72, S2, may hold it",
    "WATCHDOG_IGNORES_ARRIVALS, MIGRATION_TARGET_CUT, 3, 32, S2, start of job0",
    "APPLY_IGNORES_RENAME, RENAME_WHILE_AWAY, 2, 85, S2, start of job0",
    "FORGET_INTERRUPTED, INTERRUPTED_START, 2, 91, S2, start of job0",
    "IGNORE_LEASE, DAEMON_PAUSES, 3, 361, S5, is open",
    "SHORT_FENCE_DELAY, SPLIT, 2, 138, S8, have fenced each other",
    "FORGET_CAUSED_FENCES, START_AND_STOP_FAIL, 2, 50, S8, at most 2 are needed",
    "PEER_FENCE_REBOOTS, FENCE_OFF, 2, 194, S8, which is to stay off",
    "NEVER_HAND_OVER, ONE_MEMBER_REACHES_BMC, 3, 17, LIVENESS, must be fenced",
  })
  void aMissingSafeguardIsFound(
      String name, OutageKind outage, int nodes, long first, String rule, String text) {
    Variant variant = Variant.named(name).orElseThrow();
    long seed =
        seeds(outage, nodes, first)
            .limit(MAX_RUNS)
            .filter(candidate ->
                simulation(candidate, nodes, variant)
                    .runOutage()
                    .filter(found -> found.rule().equals(rule) && found.text().contains(text))
                    .isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError("no seed finds " + rule + ": " + text));
    Optional<Violation> withSafeguard = simulation(seed, nodes, Variant.SOUND).runOutage();
    assertThat(withSafeguard).as("seed %d with the safeguard", seed).isEmpty();
  }
}
