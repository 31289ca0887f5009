package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.ReplicaProblems;
import ha.model.ResourceId;
import ha.simulation.cluster.VolumeWorkload;
import ha.testing.Slow;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hanging disk on the active server needs no person. */
@Slow
final class HangingDiskTest {
  private static final String TIMEOUT = ", hanging-disk-timeout: 30s";

  @Test
  void theWorkingVmMigratesAndTheServerIsFencedOnce() {
    try (var pair =
        new ServerPair(AddedDevice.NONE, 1, TIMEOUT, VolumeWorkload.VM, VolumeWorkload.SECOND_VM)) {
      String second = VolumeWorkload.SECOND_VM.user();
      moveToActive(pair, second);
      long fences = pair.world.fences();
      pair.replica(pair.active).hangDisk();
      pair.pass(40);
      assertThat(pair.active.instance(second).isUp()).isTrue();
      for (int i = 0; i < 100; i++) {
        pair.pass(1);
        assertThat(pair.servers()).anyMatch(server -> server.instance(second).isUp());
      }
      assertThat(pair.writers()).containsExactly(pair.idle);
      moveToActive(pair, VolumeWorkload.VM.user());
      pair.replica(pair.active).hangDisk();
      pair.pass(100);
      assertThat(pair.world.fences()).isEqualTo(fences + 1);
      assertThat(pair.problems(pair.idle)).anyMatch(p -> p.text().contains("already fenced"));
    }
  }

  private static void moveToActive(ServerPair pair, String vm) {
    pair.order(
        pair.active,
        new Order.MigrateOrder(
            new ResourceId(vm), Optional.of(pair.active.name()), Optional.empty(), ""));
    pair.pass(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "disconnected", "hanging too", "standby"})
  void theServerIsNotFencedIfThatCannotHelp(String obstacle) {
    try (var pair =
        new ServerPair(
            AddedDevice.NONE, 1, obstacle.equals("disabled") ? "" : TIMEOUT, VolumeWorkload.VM)) {
      switch (obstacle) {
        case "disconnected" -> pair.world.volumes().getFirst().cut(Duration.ofDays(1));
        case "hanging too" -> pair.replica(pair.idle).hangDisk();
        case "standby" ->
            pair.order(
                pair.active, new Order.StandbyOrder(pair.idle.name(), true, Optional.empty(), ""));
        default -> {}
      }
      pair.pass(15);
      pair.replica(pair.active).hangDisk();
      pair.pass(110);
      assertThat(pair.stopped).isFalse();
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(ReplicaProblems.DiskNotResponding.class));
    }
  }
}
