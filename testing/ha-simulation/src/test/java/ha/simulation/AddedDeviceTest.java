package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.WhatIfRequest;
import ha.core.api.view.QuorumProblems;
import ha.core.call.ApiReply;
import ha.model.DeviceId;
import ha.model.json.Json;
import ha.model.ledger.FenceDiskAccess;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A witness, a fence disk or an outlet causes no outage that the plain pair avoids. */
@Slow
final class AddedDeviceTest {
  @ParameterizedTest
  @EnumSource(
      names = {
        "WITNESS",
        "FENCE_DISK",
        "OUTLET",
        "WITNESS_WITHOUT_BMCS",
        "FENCE_DISK_WITHOUT_BMCS"
      })
  void aDeadDeviceLeavesTheTakeoverWindow(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.setDeviceWorks(false);
      pair.pass(10);
      pair.loseMains(pair.idle);
      pair.pass(55);
      pair.active.killDaemon(Duration.ofSeconds(2));
      pair.pass(40);
      pair.assertNeverStopped();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WITNESS", "FENCE_DISK", "WITNESS_WITHOUT_BMCS", "FENCE_DISK_WITHOUT_BMCS"})
  void aSuspendedTieBreakerFencesNobody(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.unplugLan(pair.active);
      pair.reachBmcs(pair.idle, false);
      pair.pass(10);
      pair.split();
      pair.pass(80);
      pair.assertNeverStopped();
    }
  }

  @Test
  void theFailoverIsPredictedWithoutTheVoteOfASuspendedWitness() {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.witness().breakDown();
      pair.pass(15);

      ApiReply prediction =
          pair.call(
              pair.active,
              Endpoints.WHAT_IF,
              Json.text(new WhatIfRequest(List.of(pair.active.name()))));

      assertThat(prediction.succeeded()).as(prediction.body()).isTrue();
      assertThat(prediction.body()).doesNotContain("votes are left");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WITNESS", "FENCE_DISK", "FENCE_DISK_WITHOUT_BMCS"})
  void maintenanceModeResetsNothingAndTheTieBreakerReturnsAfterIt(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.order(pair.active, maintenance(true));
      pair.servers().forEach(pair::unplugLan);
      pair.split();
      pair.pass(40);
      pair.repairNetwork();
      pair.pass(15.0 + FenceDiskAccess.QUIET_PERIOD.toSeconds());
      pair.order(pair.active, maintenance(false));
      pair.awaitHealth();
      pair.assertNeverStopped();
      pair.loseMains(pair.active);
      pair.pass(65);
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  /** Both servers ask for the witness's vote, and its promise takes longer than their turns. */
  @ParameterizedTest
  @ValueSource(ints = {1950, 4700})
  void aSlowWitnessStillDecidesASplit(int writeMillis) {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.witness().setDiskDelay(Duration.ofMillis(writeMillis));
      pair.pass(10);
      pair.split();
      pair.pass(50);
      pair.assertNeverStopped();
    }
  }

  private static Order maintenance(boolean on) {
    return new Order.MaintenanceOrder(Optional.empty(), Optional.empty(), on, Optional.empty(), "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theVmReturnsWithAWitnessThatWasLostTogetherWithThePeer(boolean resetWhilePromoted) {
    try (var pair =
        new ServerPair(
            AddedDevice.WITNESS,
            1,
            resetWhilePromoted ? ", no-quorum-policy: freeze" : "",
            VolumeWorkload.VM)) {
      pair.loseMains(pair.idle);
      pair.setDeviceWorks(false);
      pair.pass(60);
      assertThat(pair.writers()).isEmpty();
      pair.setDeviceWorks(true);
      pair.pass(70);
      assertThat(pair.writers()).containsExactly(pair.active);
    }
  }

  @Test
  void theWitnessRevokesTheRecordOfAnOverruledServer() {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.shutDown(pair.idle);
      pair.pass(5);
      pair.shutDown(pair.active);
      pair.boot(pair.idle);
      pair.pass(30);
      pair.forceQuorum(pair.idle);
      pair.pass(10);
      pair.shutDown(pair.idle);
      pair.boot(pair.active);
      pair.pass(50);
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(QuorumProblems.WaitingForPeer.class));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOutletBehindASilentBmcFencesWithinTheWindow(boolean ofActive) {
    try (var pair = new ServerPair(AddedDevice.OUTLET, 1)) {
      Machine hung = ofActive ? pair.active : pair.idle;
      hung.bmc().silence(new DeviceId(hung + "-bmc"), true);
      hung.freeze(Duration.ofDays(1));
      pair.pass(35);
      assertThat(pair.writers()).containsExactly(pair.peerOf(hung));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void randomFaultsCauseNoAdditionalOutage(int seed) {
    assertThat(new PairComparison(seed, Variant.SOUND, false).run().violation()).isEmpty();
  }

  @Test
  void aServerThatHasReadItsResetMessageDoesNotFenceTheWinner() {
    assertThat(new PairComparison(730585, Variant.SOUND, false).run().violation()).isEmpty();
  }

  @Test
  void aServerThatCannotReachTheWitnessRejoinsInItsPlace() {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.shutDown(pair.idle);
      pair.cut(pair.idle, pair.witness());
      pair.pass(10);
      pair.boot(pair.idle);
      pair.pass(60);
      assertThat(pair.replica(pair.idle).isInSync()).isTrue();
      pair.assertNeverStopped();
    }
  }
}
