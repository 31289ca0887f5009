package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.StatusProblem;
import ha.core.api.status.ReplicationLinkStalls;
import ha.model.ResourceId;
import ha.simulation.oracle.HealthyVmRule;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedVolume;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The direct cable passes DRBD's handshake, but no writes. The LAN still works. */
final class HalfWorkingLinkTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final Duration LONG = Duration.ofDays(1);

  @ParameterizedTest
  @EnumSource(names = {"NONE", "WITNESS"})
  void aSmallMtuCostsOneStall(AddedDevice added) {
    try (ServerPair pair = new ServerPair(added, SEED)) {
      HealthyVmRule.install(pair.world, pair.pacer.verdict());
      volume(pair).dropLargePackets(LONG);

      assertThat(secondsWithoutWrites(pair, 40)).isBetween(5.0, 30.0);
      assertThat(secondsWithoutWrites(pair, 260)).isZero();
      assertThat(holds(pair, pair.idle))
          .singleElement()
          .asString()
          .matches(pair.active + " has stopped .* between \\S+ and \\S+ drops packets .* MTU");

      volume(pair).heal();
      pair.pass(45);
      assertThat(pair.replica(pair.active).isInSync()).isTrue();
      assertThat(holds(pair, pair.idle)).isEmpty();
      pair.assertNeverStopped();
      assertThat(pair.world.fences()).isZero();
    }
  }

  @Test
  void stallsWithoutAKnownCauseBecomeRare() {
    try (ServerPair pair = new ServerPair(AddedDevice.NONE, SEED)) {
      volume(pair).stallWrites(LONG);
      pair.pass(300);

      assertThat(holds(pair, pair.active)).singleElement().asString().contains("repeatedly");
      assertThat(secondsWithoutWrites(pair, 330)).isBetween(5.0, 30.0);
      volume(pair).heal();
      pair.pass(330);
      assertThat(pair.replica(pair.active).isInSync()).isTrue();
      pair.assertNeverStopped();
    }
  }

  @Test
  void theVmRestartsDuringAHold() {
    try (ServerPair pair = new ServerPair(AddedDevice.NONE, SEED)) {
      volume(pair).dropLargePackets(LONG);
      pair.pass(40);

      pair.send(pair.active, new Order.RestartOrder(new ResourceId("web"), ""));
      pair.pass(30);
      assertThat(pair.stopped).isTrue();
      assertThat(secondsWithoutWrites(pair, 30)).isZero();
    }
  }

  /** The oracle checks every acknowledged write. */
  @Test
  void theHeldReplicaDoesNotTakeOver() {
    try (ServerPair pair = new ServerPair(AddedDevice.WITNESS, SEED)) {
      volume(pair).dropLargePackets(LONG);
      pair.pass(40);
      pair.active.breakDown();
      pair.pass(60);
      assertThat(pair.replica(pair.idle).isPrimary()).isFalse();

      pair.boot(pair.active);
      pair.pass(120);
      assertThat(pair.writers()).containsExactly(pair.active);
      assertThat(secondsWithoutWrites(pair, 60)).isZero();
    }
  }

  @Test
  void aFailoverDuringTheFirstStallIsNotDelayed() {
    try (ServerPair pair = new ServerPair(AddedDevice.NONE, SEED)) {
      volume(pair).dropLargePackets(LONG);
      pair.pass(8);
      pair.active.breakDown();
      pair.pass(45);
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  @Test
  void aMigrationOnTheLinkStopsNoVm() {
    try (ServerPair pair = new ServerPair(AddedDevice.NONE, SEED)) {
      pair.world.setTrap((_, action) -> {
        boolean bothPrimary = action.operation().equals("migrate_to");
        if (bothPrimary) {
          volume(pair).dropLargePackets(LONG);
        }
        return bothPrimary;
      });
      pair.send(
          pair.idle,
          new Order.MigrateOrder(
              new ResourceId("web"), Optional.of(pair.idle.name()), Optional.empty(), ""));
      pair.pass(90);

      assertThat(secondsWithoutWrites(pair, 60)).isZero();
      assertThat(holds(pair, pair.active)).hasSize(1);
      pair.assertNeverStopped();
      assertThat(pair.world.fences()).isZero();
    }
  }

  private static SimulatedVolume volume(ServerPair pair) {
    return pair.world.volumes().getFirst();
  }

  private static double secondsWithoutWrites(ServerPair pair, int seconds) {
    int tenths = 0;
    for (int tick = 0; tick < seconds * 10; tick++) {
      pair.pass(0.1);
      tenths += pair.writers().isEmpty() ? 1 : 0;
    }
    return tenths / 10.0;
  }

  private static List<String> holds(ServerPair pair, Machine asked) {
    return pair.problems(asked).stream()
        .filter(problem -> problem.is(ReplicationLinkStalls.class))
        .map(StatusProblem::text)
        .toList();
  }
}
