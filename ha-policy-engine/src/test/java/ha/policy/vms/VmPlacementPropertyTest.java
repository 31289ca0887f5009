package ha.policy.vms;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.policy.Scheduler;
import ha.policy.scenario.World;
import ha.testing.Slow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the plans for seeded random sites with a brute-force search. */
@Slow
final class VmPlacementPropertyTest {
  private static final int SEEDS = Integer.getInteger("seeds", 600);
  private static final long FIRST = Long.getLong("first-seed", 1);

  @Test
  void reachesTheBestPlacementOfUpToSixVms() {
    forSeeds(
        SEEDS,
        seed -> {
          VmSite site = RandomSite.of(seed, 2 + (int) (seed % 5), (int) (seed % 4));
          Plan plan = site.plan();
          assertThat(new BruteForce(site).rate(plan))
              .as("%s%s", site, site.changes(plan))
              .isEqualTo(new BruteForce(site).best());
          PlanReplay.check(site, plan, seed);
          checkSecondPlan(site, plan);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 40})
  void staysSafeAndSettlesWithManyVms(int vms) {
    forSeeds(
        Integer.getInteger("many-seeds", 1200) / vms,
        seed -> {
          VmSite site = RandomSite.of(seed, vms, vms / 3);
          Plan plan = site.plan();
          PlanReplay.check(site, plan, seed);
          checkSecondPlan(site, plan);
        });
  }

  /** ADR 15 quotes the output for more seeds. */
  @Test
  void rarelyRunsFewerOfTwelveVmsThanPossible() {
    int[] misses = new int[3];
    int seeds = Integer.getInteger("large-seeds", 20);
    forSeeds(
        seeds,
        seed -> {
          VmSite site = RandomSite.of(seed, 12, 4);
          long[] best = new BruteForce(site).best();
          int term = Arrays.mismatch(new BruteForce(site).rate(site.plan()), best);
          if (term >= 0) {
            misses[term < BruteForce.AFTER_RUNNING ? 0 : term < best.length - 1 ? 1 : 2]++;
          }
        });
    System.out.printf(
        "%d sites: %d with fewer VMs, %d with a worse score or more moves, %d less even%n",
        seeds, misses[0], misses[1], misses[2]);
    assertThat(misses[0]).isLessThanOrEqualTo(seeds / 10);
  }

  private static void checkSecondPlan(VmSite site, Plan plan) {
    Definitions definitions = site.definitions();
    World world = site.world();
    world.carryOut(plan);
    Plan second = Scheduler.decide(definitions, world.snapshot(), VmSite.NOW);
    assertThat(second.actions().size())
        .as("%s%s, and then %s", site, site.changes(plan), site.changes(second))
        .isZero();
  }

  private static void forSeeds(int seeds, LongConsumer check) {
    List<String> failures = new ArrayList<>();
    for (long seed = FIRST; seed < FIRST + seeds; seed++) {
      try {
        check.accept(seed);
      } catch (AssertionError e) {
        failures.add("seed " + seed + ": " + e.getMessage());
      }
    }
    assertThat(failures.size())
        .as("%s", String.join("\n\n", failures.stream().limit(4).toList()))
        .isZero();
  }
}
