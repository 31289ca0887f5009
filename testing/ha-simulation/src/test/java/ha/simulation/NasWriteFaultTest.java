package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.StatusProblem;
import ha.core.api.status.DeviceProblems.FenceDiskUnwritable;
import ha.simulation.world.SharedDisk.WriteFault;
import ha.testing.Slow;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A NAS that answers reads, but cannot store a fence message in time. */
@Slow
final class NasWriteFaultTest {
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void theNasIsReportedAndLeavesTheTakeoverWindow(WriteFault fault) {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      assertThat(isSuspended(pair)).isFalse();
      pair.world.sharedDisk().setWriteFault(fault);
      pair.pass(13);
      assertThat(pair.problems(pair.active)).anyMatch(p -> p.is(FenceDiskUnwritable.class));
      assertThat(isSuspended(pair)).isTrue();
      pair.loseMains(pair.idle);
      pair.pass(55);
      pair.assertNeverStopped();
    }
  }

  /** The servers cannot agree on a suspension, so only the reads keep the watchdog fed. */
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void failingWritesResetNoServer(WriteFault fault) {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.loseMains(pair.idle);
      pair.world.sharedDisk().setWriteFault(fault);
      pair.setDeviceWorks(false); // The file must be opened again.
      pair.pass(2);
      pair.setDeviceWorks(true);
      pair.pass(40);
      assertThat(pair.stopped).isFalse();
      pair.world.sharedDisk().heal();
      pair.pass(90);
      pair.assertNeverStopped();
    }
  }

  @Test
  void aMessageWhoseWriteTimesOutStillFences() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.loseMains(pair.active);
      pair.world.sharedDisk().setWriteFault(WriteFault.TIMES_OUT);
      pair.pass(65);
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  @Test
  void theNasIsUsedAgainOnlyAfterAQuietPeriod() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.setDeviceWorks(false);
      pair.pass(7);
      pair.setDeviceWorks(true);
      pair.pass(40);
      assertThat(isSuspended(pair)).isTrue();
      pair.world.sharedDisk().setWriteFault(WriteFault.FULL);
      pair.pass(7);
      pair.world.sharedDisk().heal();
      pair.pass(50);
      assertThat(isSuspended(pair)).isTrue();
      pair.pass(15);
      assertThat(isSuspended(pair)).isFalse();
      pair.loseMains(pair.active);
      pair.pass(65);
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  /** The daemon has stopped its watchdog, but could not remove its entry from the NAS. */
  @Test
  void theNasDoesNotFenceAServerWhoseDaemonHasLeftItsVmRunning() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      Optional<Instant> until = Optional.of(pair.idle.wall().plusSeconds(20));
      pair.order(
          pair.idle,
          new Order.MaintenanceOrder(
              Optional.of(pair.active.name()), Optional.empty(), true, until, ""));
      pair.world.sharedDisk().setWriteFault(WriteFault.FULL);
      pair.active.unwant();
      pair.pass(5);
      pair.world.sharedDisk().heal();
      pair.reachBmcs(pair.idle, false);
      pair.pass(90);
      assertThat(pair.writers()).containsExactly(pair.active);
      assertThat(pair.problems(pair.idle))
          .flatMap(StatusProblem::fixes)
          .anyMatch(fix -> fix.isHactl("fence", "confirm"));
    }
  }

  private static boolean isSuspended(ServerPair pair) {
    return pair.call(pair.active, Endpoints.STATUS, "")
        .read(ClusterStatus.class)
        .quorum()
        .suspendsTieBreaker();
  }
}
