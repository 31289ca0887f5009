package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.ReplicaProblems;
import ha.core.api.status.NodeProblems;
import ha.core.api.view.QuorumProblems;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.HostProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.plan.PlannedAction.FenceMode;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last healthy server keeps working, and its owner can always start it. */
@Slow
final class LastServerTest {
  private static final Duration FOREVER = Duration.ofDays(1);

  @ParameterizedTest
  @ValueSource(ints = {1100, 3500, 4500})
  void aSlowWitnessStopsNothing(int syncMillis) {
    try (var pair = new ServerPair(AddedDevice.WITNESS, syncMillis)) {
      pair.witness().setDiskDelay(Duration.ofMillis(syncMillis));
      pair.witness().killDaemon(Duration.ofSeconds(2));
      pair.pass(80);
      pair.assertNeverStopped();
      assertThat(
              pair.problems(pair.active).stream()
                  .anyMatch(p -> p.is(NodeProblems.WitnessSlow.class)))
          .isEqualTo(syncMillis > 3000);
      pair.witness().setDiskDelay(Duration.ZERO);
      pair.awaitHealth();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWitnessWithABadDiskDropsOutBeforeItIsNeeded(boolean full) {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.pass(30);
      pair.witness().setDiskFull(full);
      var problem = new HostProblem("no space", "none", "run this script");
      pair.witness()
          .daemon()
          .orElseThrow()
          .deliver(
              new CoreEvent.AttributeSet(
                  HostProblem.Kind.STATE_DISK.attribute(), Optional.of(problem.write())));
      pair.pass(90);
      if (!full) {
        assertThat(Json.text(pair.problems(pair.active)))
            .contains("the state directory is nearly full")
            .doesNotContain("run this script");
      }
      pair.idle.freeze(FOREVER);
      pair.pass(90);
      pair.assertNeverStopped();
    }
  }

  @Test
  void aServerWhosePeerWasInStandbyRestartsItsCrashedVm() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.order(pair.active, new Order.StandbyOrder(pair.idle.name(), true, Optional.empty(), ""));
      pair.pass(30);
      pair.loseMains(pair.idle);
      pair.pass(70);
      pair.assertNeverStopped();
      pair.active.kill("web");
      pair.pass(30);
      assertThat(pair.writers()).containsExactly(pair.active);
      pair.boot(pair.idle);
      pair.pass(90);
      assertThat(pair.writers()).containsExactly(pair.active);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCleanShutdownNeedsNoWitness(boolean ofLeader) {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.cut(pair.witness(), pair.active);
      pair.cut(pair.witness(), pair.idle);
      pair.pass(10);
      Machine follower = pair.world.machine(1 - pair.leader().index());
      Machine leaving = ofLeader ? pair.leader() : follower;
      Machine staying = pair.world.machine(1 - leaving.index());
      pair.shutDown(leaving);
      pair.pass(40);
      pair.assertNeverStopped();

      // The witness has missed the shutdown, and now reaches only the server that left.
      pair.world.network().heal();
      pair.cut(staying, leaving);
      pair.cut(staying, pair.witness());
      pair.boot(leaving);
      pair.pass(70);
      pair.assertNeverStopped();
      assertThat(pair.writers()).containsExactly(staying);
    }
  }

  @Test
  void theOwnerCanStartTheLastServerWithoutTheWitness() {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      pair.witness().breakDown();
      pair.loseMains(pair.idle);
      pair.pass(60);
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.remedy().contains("hactl quorum force --off " + pair.idle));
      pair.forceQuorum(pair.active);
      pair.pass(80);
      assertThat(pair.writers()).containsExactly(pair.active);
      pair.idle.bmc().heal();
      pair.boot(pair.witness());
      pair.boot(pair.idle);
      pair.awaitHealth();
    }
  }

  @Test
  void aSurvivorStartsAloneOnlyOnItsNetwork() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.shutDown(pair.idle);
      pair.loseMains(pair.idle);
      pair.pass(10);
      pair.shutDown(pair.active);
      pair.reachBmcs(pair.active, false);
      pair.boot(pair.active);
      pair.pass(60);
      assertThat(pair.writers()).isEmpty();
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(QuorumProblems.WaitingForNetwork.class));
      pair.reachBmcs(pair.active, true);
      pair.pass(40);
      assertThat(pair.writers()).containsExactly(pair.active);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.2, 0.3})
  void aServerThatStallsAndThenHangsIsFenced(double recovery) {
    try (var pair = new ServerPair(AddedDevice.NONE, 4)) {
      pair.active.freeze(Duration.ofMillis(2500));
      pair.pass(2.5 + recovery);
      pair.active.freeze(FOREVER);
      pair.pass(60);
      assertThat(pair.writers()).hasSize(1);
    }
  }

  @Test
  void aPauseOfTheHealthyServerDoesNotCostItsTurn() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.active.freeze(FOREVER);
      pair.pass(5);
      pair.idle.freeze(Duration.ofSeconds(1));
      pair.pass(55);
      assertThat(pair.writers()).hasSize(1);
    }
  }

  @Test
  void aPeerThatReadsOnMustBePoweredOffBeforeItIsConfirmed() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.reachBmcs(pair.idle, false);
      pair.active.freeze(FOREVER);
      pair.pass(55);
      NodeName hung = pair.active.name();
      Order fence = new Order.FenceOrder(hung, FenceMode.OFF, "hangs");
      assertThat(pair.order(pair.idle, fence).body()).contains("was not fenced");
      pair.reachBmcs(pair.idle, true);
      Order confirm = new Order.FenceConfirmOrder(hung, "I think", Optional.of(true));
      for (Order order : List.of(confirm, new Order.LeadAloneOrder(List.of(hung), "I think"))) {
        assertThat(pair.order(pair.idle, order).body())
            .contains(
                "node-not-off",
                "may have continued alone",
                "[\"hactl\",\"fence\",\"now\",\"" + hung + "\",\"--off\"");
      }
      assertThat(pair.order(pair.idle, fence).succeeded()).isTrue();
      pair.pass(40);
      assertThat(pair.active.isPowered()).isFalse();
      assertThat(pair.writers()).as("the loss is not accepted yet").isEmpty();
      pair.world.observer().vouched(pair.active);
      assertThat(pair.order(pair.idle, confirm).succeeded()).isTrue();
      pair.pass(20);
      assertThat(pair.writers()).containsExactly(pair.idle);
    }
  }

  @Test
  void theOwnerCanOverruleTheBmc() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.reachBmcs(pair.idle, false);
      pair.active.freeze(FOREVER);
      pair.pass(55);
      pair.reachBmcs(pair.idle, true);
      List<ApiReply> replies = new ArrayList<>();
      Order order =
          new Order.LeadAloneOrder(List.of(pair.active.name()), "wrong BMC", Optional.of(true));
      pair.world.observer().vouched(pair.active);
      pair.idle
          .daemon()
          .orElseThrow()
          .call(
              ApiCall.to(Endpoints.ORDER, Json.text(new OrderRequest(order)), "root@" + pair.idle),
              replies::add);
      pair.pass(0.3);
      assertThat(replies).singleElement().matches(ApiReply::succeeded);
    }
  }

  @Test
  void aServerWithoutQuorumRestartsItsCrashedVmAndReportsWhatItCannotDo() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      String yaml =
          pair.call(pair.active, Endpoints.CONFIG, "").read(Endpoints.CONFIG.answer()).yaml()
              + "backup: {repository: /mnt/nas}\n";
      pair.call(
          pair.active,
          Endpoints.APPLY,
          Json.text(new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), "")));
      pair.loseMains(pair.idle);
      pair.pass(55);
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(QuorumProblems.BackupsNeedQuorum.class))
          .noneMatch(p -> p.is(QuorumProblems.RestartNeedsQuorum.class));
      for (int crash = 0; crash < 3; crash++) {
        pair.active.kill("web");
        pair.pass(25);
        assertThat(pair.writers()).containsExactly(pair.active);
      }
      pair.active.kill("web");
      pair.pass(25);
      assertThat(pair.writers()).as("a crash loop").isEmpty();
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(QuorumProblems.RestartNeedsQuorum.class));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDeadBmcLeavesItsTurnToTheFenceDisk(boolean ofActive) {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.loseMains(ofActive ? pair.active : pair.idle);
      pair.pass(65);
      assertThat(pair.writers()).containsExactly(ofActive ? pair.idle : pair.active);
    }
  }

  @Test
  void theEndOfTheWindowDoesNotCancelAManualFence() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.reachBmcs(pair.idle, false);
      pair.active.freeze(FOREVER);
      pair.pass(36);
      pair.world.timeline().after(Duration.ofSeconds(15), () -> pair.reachBmcs(pair.idle, true));
      assertThat(
              pair.order(
                      pair.idle, new Order.FenceOrder(pair.active.name(), FenceMode.OFF, "hangs"))
                  .body())
          .contains("is confirmed off");
      pair.pass(40);
      assertThat(pair.active.isPowered()).isFalse();
    }
  }

  @Test
  void aRepairedServerNeitherStartsItsOldDataNorFencesItsPeer() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      Machine repaired = pair.leader();
      pair.order(pair.active, new Order.ShutdownOrder(Duration.ofMinutes(2), true, "battery"));
      Machine other = pair.world.machine(1 - repaired.index());
      pair.pass(40);
      pair.loseMains(repaired);
      pair.boot(other);
      pair.pass(40);
      pair.forceQuorum(other);
      pair.pass(50);
      pair.cut(repaired, other);
      pair.reachBmcs(repaired, false);
      pair.boot(repaired);
      pair.pass(70);
      pair.reachBmcs(repaired, true);
      pair.pass(10);
      assertThat(
              pair.order(repaired, new Order.FenceOrder(other.name(), FenceMode.OFF, ""))
                  .succeeded())
          .isFalse();
      assertThat(pair.writers()).containsExactly(other);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aServerWithoutQuorumStartsItsVmAfterARestartOfTheDaemonButNotAfterAReboot(boolean reboot) {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.loseMains(pair.idle);
      pair.pass(55);
      pair.active.unwant();
      pair.pass(40);
      assertThat(pair.active.daemon()).isEmpty();
      if (reboot) {
        pair.active.powerOff("rebooted");
      }
      pair.boot(pair.active);
      pair.pass(50);
      assertThat(pair.writers()).hasSize(reboot ? 0 : 1);
      pair.boot(pair.idle);
      pair.awaitHealth();
    }
  }

  @Test
  void aVmThatFreezesDuringItsMigrationIsReported() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      pair.send(
          pair.active,
          new Order.MigrateOrder(
              new ResourceId("web"), Optional.of(pair.idle.name()), Optional.empty(), ""));
      while (!pair.replica(pair.idle).isPrimary()) {
        pair.pacer.advance(Duration.ofMillis(5));
      }
      pair.loseMains(pair.idle);
      pair.pass(60);
      assertThat(pair.problems(pair.active))
          .anyMatch(p -> p.is(ReplicaProblems.WritesFrozen.class));
    }
  }

  @Test
  void aLongGracePeriodEndsInTimeForATakeover() {
    try (var pair =
        new ServerPair(AddedDevice.NONE, 1, ", restart-grace: 60s", VolumeWorkload.VM)) {
      pair.active.killDaemon(FOREVER);
      pair.pass(12);
      pair.assertNeverStopped();
      pair.pass(40);
      assertThat(pair.stopped).isTrue();
      assertThat(pair.writers()).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRebootOfTheSwitchStopsNothing(boolean peerIsInRepair) {
    try (var pair = new ServerPair(AddedDevice.WITNESS, 1)) {
      if (peerIsInRepair) {
        pair.shutDown(pair.idle);
        pair.pass(10);
      }
      pair.servers().forEach(pair::unplugLan);
      pair.pass(180);
      pair.repairNetwork();
      pair.pass(40);
      pair.assertNeverStopped();
    }
  }

  @Test
  void aServerDoesNotTakeOverFromAPeerThatHasWrittenAlone() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      List.of(pair.active, pair.idle).forEach(server -> pair.reachBmcs(server, false));
      pair.split();
      pair.pass(70);
      assertThat(pair.writers()).containsExactly(pair.active);
      pair.active.breakDown();
      pair.reachBmcs(pair.idle, true);
      pair.pass(120);
      assertThat(pair.writers()).isEmpty();
    }
  }
}
