package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.cluster.VolumeWorkload;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Faults of the network while each server runs a VM. The manual states the limits with a NAS. */
final class VmsOnBothServersTest {
  private static ServerPair pair(AddedDevice added) {
    ServerPair pair = new ServerPair(added, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM);
    assertThat(pair.writers("db")).as("the product's placement").containsExactly(pair.idle);
    return pair;
  }

  @Test
  void bothVmsContinueWithoutTheDirectCable() {
    try (ServerPair pair = pair(AddedDevice.NONE)) {
      pair.world.volumes().forEach(volume -> volume.cut(Duration.ofMinutes(1)));
      pair.pass(15);
      assertThat(pair.writers("web")).containsExactly(pair.active);
      assertThat(pair.writers("db")).containsExactly(pair.idle);
      pair.pass(95);
      assertThat(pair.stoppedVms).isEmpty();
      assertThat(pair.world.volumes())
          .allMatch(volume -> volume.servers().getFirst().replica().isInSync());
    }
  }

  @Test
  void bothVmsReturnAfterARebootOfTheOnlySwitch() {
    try (ServerPair pair = pair(AddedDevice.FENCE_DISK)) {
      pair.servers().forEach(pair::unplugLan);
      pair.split();
      pair.pass(120);
      assertThat(pair.stoppedVms).containsExactlyInAnyOrder("web", "db");
      pair.repairNetwork();
      pair.pass(60);
      assertThat(pair.writers("web")).hasSize(1);
      assertThat(pair.writers("db")).hasSize(1);
    }
  }

  @Test
  void aReplicaThatMayBeStaleWaitsAfterTheLossOfAServerAndTheSwitch() {
    try (ServerPair pair = pair(AddedDevice.FENCE_DISK)) {
      pair.loseMains(pair.idle);
      pair.unplugLan(pair.active);
      pair.pass(90);
      pair.repairNetwork();
      pair.pass(120);
      assertThat(pair.writers("web")).isEmpty();
      assertThat(pair.writers("db")).isEmpty();

      pair.forceQuorum(pair.active);
      pair.pass(40);
      assertThat(pair.writers("db")).containsExactly(pair.active);
      assertThat(pair.writers("web")).as("its Primary was reset").isEmpty();
    }
  }
}
