package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.FenceTopology;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.setup.SetupFailure;
import ha.setup.WatchdogLevel;
import ha.simulation.cluster.Blueprint;
import ha.testing.Slow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The setups of {@code hactl init --vms}. {@code bin/simulate --setups} runs any number of seeds.
 */
final class SetupsTest {
  @Test
  void tieBreakersAreThoseThatTheSetupWrites() throws SetupFailure {
    String pair = AddedDevice.NONE.cluster("").yaml();
    NfsShare share = NfsShare.parse("10.0.0.3:/ha").orElseThrow();

    assertSameFencing(
        AddedDevice.WITNESS,
        WatchdogLevel.addTo(
            pair.replace("\nnodes:\n", "\nnodes:\n  carol: {links: [10.0.0.3], kind: witness}\n")));
    assertSameFencing(AddedDevice.FENCE_DISK, WatchdogLevel.addTo(pair, share, "ha-fence"));
  }

  private static void assertSameFencing(AddedDevice added, String yaml) {
    Definitions written = Blueprint.read(yaml).definitions().orElseThrow();
    Definitions simulated = added.cluster("").definitions();
    NodeName alice = new NodeName("alice");

    assertThat(simulated.fenceDevices())
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*position")
        .isEqualTo(written.fenceDevices());
    assertThat(FenceTopology.levels(simulated, alice))
        .isEqualTo(FenceTopology.levels(written, alice));
  }

  /** Each seed has another setup. */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5})
  @Slow
  void randomEventsStopNoHealthyVm(long seed) {
    Simulation.Order order =
        new Simulation.Order(
            seed, 0, false, Variant.SOUND, false, Optional.empty(), RunKind.SETUPS);

    assertThat(new Simulation(order).run().violation()).isEmpty();
  }

  /** The message of the first fence is still on the disk at the second one. */
  @ParameterizedTest
  @EnumSource(names = {"FENCE_DISK_WITHOUT_BMCS", "WITNESS_WITHOUT_BMCS"})
  @Slow
  void oneServerContinuesAfterEachOfTwoSplitsAndAfterAPowerLoss(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      for (int resets : List.of(1, 2)) {
        pair.split();
        pair.pass(70);
        assertThat(pair.writers()).hasSize(1);
        // The loser of a witness's vote stops its resources, and needs no reset.
        assertThat(pair.world.counters().of("watchdog resets"))
            .isEqualTo(added.isWitness() ? 0 : resets);
        pair.repairNetwork();
        pair.awaitHealth();
        pair.pass(5);
      }
      var writer = pair.writers().getFirst();
      pair.loseMains(writer);
      pair.pass(70);
      assertThat(pair.writers()).containsExactly(pair.peerOf(writer));
    }
  }
}
