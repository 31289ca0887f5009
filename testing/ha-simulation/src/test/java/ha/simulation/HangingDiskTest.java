package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.ReplicaProblems;
import ha.core.api.status.EvacuationStatus;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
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
    move(pair, vm, pair.active);
  }

  private static void move(ServerPair pair, String vm, Machine to) {
    if (!to.instance(vm).isUp()) {
      pair.order(
          pair.active,
          new Order.MigrateOrder(new ResourceId(vm), Optional.of(to.name()), Optional.empty(), ""));
      pair.pass(20);
    }
  }

  /** The active server runs web and mail, and the other one runs db. Each VM has 1 GiB. */
  private static ServerPair threeVms() {
    var pair =
        new ServerPair(
            AddedDevice.NONE,
            1,
            TIMEOUT,
            VolumeWorkload.VM,
            VolumeWorkload.SECOND_VM,
            VolumeWorkload.THIRD_VM);
    move(pair, "db", pair.idle);
    move(pair, "mail", pair.active);
    return pair;
  }

  /** The active server runs more VMs, so it would otherwise fence first. */
  @ParameterizedTest
  @EnumSource(names = {"NONE", "WITNESS", "FENCE_DISK_WITHOUT_BMCS"})
  void theServerWithWorkingDisksSurvivesASplit(AddedDevice added) {
    try (var pair =
        new ServerPair(
            added, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM, VolumeWorkload.THIRD_VM)) {
      move(pair, "db", pair.idle);
      move(pair, "mail", pair.active);
      pair.replica(pair.active).hangDisk();
      pair.pass(40);
      pair.split();
      pair.pass(100);
      assertThat(pair.stoppedVms).doesNotContain("db");
      assertThat(pair.writers("web")).containsExactly(pair.idle);
    }
  }

  @Test
  void aVmDoesNotStartBesideAHangingDisk() {
    try (var pair =
        new ServerPair(AddedDevice.NONE, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM)) {
      moveToActive(pair, "db");
      pair.order(pair.active, targetRole("db", Role.STOPPED));
      pair.replica(pair.active).hangDisk();
      pair.pass(50);
      pair.order(pair.active, targetRole("db", Role.STARTED));
      pair.pass(30);
      assertThat(pair.writers("db")).containsExactly(pair.idle);
    }
  }

  private static Order targetRole(String vm, Role role) {
    return new Order.TargetRoleOrder(new ResourceId(vm), role, Optional.empty(), "");
  }

  private static void passWithRunning(ServerPair pair, int seconds, String... vms) {
    for (int tenths = 0; tenths < seconds * 10; tenths++) {
      pair.pass(0.1);
      for (String vm : vms) {
        assertThat(pair.servers()).as(vm).anyMatch(server -> server.instance(vm).isUp());
      }
    }
  }

  @Test
  void onlyTheFrozenVmRestartsIfTheOtherServerHasRoom() {
    try (var pair = threeVms()) {
      pair.replica(pair.active).hangDisk();
      passWithRunning(pair, 140, "mail", "db");
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  /** The other server has room for neither VM, or only for the one that could migrate. */
  @ParameterizedTest
  @ValueSource(ints = {1536, 2560})
  void nothingIsStoppedWithoutRoom(int mebibytes) {
    try (var pair = threeVms()) {
      var record = pair.leader().daemon().orElseThrow().core().controller().record();
      String yaml =
          record
              .revision()
              .orElseThrow()
              .yaml()
              .replaceFirst("(?s)(\\s" + pair.idle + ":.*?memory: )8192", "$1" + mebibytes);
      var request = new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), "");
      assertThat(pair.call(pair.active, Endpoints.APPLY, Json.text(request)).succeeded()).isTrue();
      long fences = pair.world.fences();
      pair.replica(pair.active).hangDisk();
      passWithRunning(pair, 140, "web", "mail", "db");
      assertThat(pair.world.fences()).isEqualTo(fences);
      assertThat(pair.problems(pair.idle))
          .filteredOn(p -> p.is(EvacuationStatus.EvacuationNoTarget.class))
          .anyMatch(p -> p.text().contains("enough free capacity"));
    }
  }

  @Test
  void nothingIsStoppedIfTheFenceDeviceIsKnownToFail() {
    try (var pair = threeVms()) {
      pair.active.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
      pair.order(pair.idle, new Order.FenceTestOrder(pair.active.name(), ""));
      pair.active.trouble().set(Trouble.Kind.UNMIGRATABLE, "mail", Long.MAX_VALUE);
      pair.replica(pair.active).hangDisk();
      passWithRunning(pair, 100, "mail", "db");
      assertThat(pair.problems(pair.idle))
          .filteredOn(p -> p.is(EvacuationStatus.EvacuationNoTarget.class))
          .anyMatch(p -> p.text().contains("cannot be fenced"));
    }
  }

  /** Returns when mail has stopped, or its server has lost power. */
  private static void hangBesideAVmThatCannotMigrate(ServerPair pair) {
    pair.active.trouble().set(Trouble.Kind.UNMIGRATABLE, "mail", Long.MAX_VALUE);
    pair.replica(pair.active).hangDisk();
    for (int tenths = 0; pair.active.instance("mail").isUp(); tenths++) {
      assertThat(tenths).as("mail still runs").isLessThan(1300);
      pair.pass(0.1);
    }
  }

  @Test
  void aVmThatCannotMigrateIsShutDownBeforeTheFence() {
    try (var pair = threeVms()) {
      long boot = pair.active.powerNumber();
      hangBesideAVmThatCannotMigrate(pair);
      assertThat(pair.active.powerNumber()).as("the server still has power").isEqualTo(boot);
      for (int tenths = 0; tenths < 400; tenths++) {
        pair.pass(0.1);
        assertThat(pair.active.instance("mail").isActive()).isFalse();
      }
      assertThat(pair.active.powerNumber()).isNotEqualTo(boot);
      assertThat(pair.idle.instance("mail").isUp()).isTrue();
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  @Test
  void theFenceWaitsOnlyForTheTimeoutIfAShutdownHangs() {
    try (var pair = threeVms()) {
      pair.active.trouble().set(Trouble.Kind.STOP_HANGS, "mail", Long.MAX_VALUE);
      hangBesideAVmThatCannotMigrate(pair);
      pair.active.trouble().clear();
      passWithRunning(pair, 30, "db");
      assertThat(pair.idle.instance("mail").isUp()).isTrue();
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  @Test
  void theVmStartsAgainIfTheFenceIsCalledOff() {
    try (var pair = threeVms()) {
      long boot = pair.active.powerNumber();
      hangBesideAVmThatCannotMigrate(pair);
      pair.send(pair.idle, new Order.StandbyOrder(pair.idle.name(), true, Optional.empty(), ""));
      pair.pass(60);
      assertThat(pair.active.powerNumber()).isEqualTo(boot);
      assertThat(pair.active.instance("mail").isUp()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "disconnected", "hanging too", "standby"})
  void theServerIsNotFencedIfThatCannotHelp(String obstacle) {
    try (var pair =
        new ServerPair(
            AddedDevice.NONE,
            1,
            obstacle.equals("disabled") ? ", hanging-disk-timeout: 0s" : TIMEOUT,
            VolumeWorkload.VM)) {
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
