package ha.core.controller;

import static ha.core.controller.EvacuationScene.vm;
import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.vm.VmParameters;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.Refusal;
import ha.core.api.status.GuestNetworkFailed;
import ha.core.api.whatif.FailoverCheck;
import ha.model.NodeName;
import ha.model.hardware.SensorReading;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.NetworkProbeReport;
import ha.model.outage.Outage;
import ha.model.vm.UplinkReport;
import ha.policy.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UplinkFailoverTest {
  private static final List<String> MIGRATION =
      List.of("migrate_to web on alice", "stop web on alice");

  private final EvacuationScene scene = new EvacuationScene(vm("web", ""));

  UplinkFailoverTest() {
    scene.reconfigure("evacuation: true", "evacuation: false");
    for (NodeName node : List.of(ALICE, BOB)) {
      publish(
          node,
          UplinkReport.EMPTY
              .withVm(WEB, List.of("br0", "br1", "virbr0"))
              .withUp("br0")
              .withUp("br1"));
    }
  }

  private void publish(NodeName node, UplinkReport report) {
    report.attributes().forEach((name, value) -> scene.attribute(node, name, value));
  }

  private void pull(NodeName node, String network) {
    publish(node, UplinkReport.EMPTY.withLost(network, scene.cluster.wall()));
  }

  private void plug(NodeName node, String network) {
    publish(node, UplinkReport.EMPTY.withUp(network));
  }

  private void assertMigrates() {
    scene.run(10);
    assertThat(scene.operations()).as(scene.problems()).isEqualTo(MIGRATION);
  }

  private void assertStays(String problem) {
    scene.run(20);
    assertThat(scene.operations()).isEmpty();
    assertThat(scene.problems()).contains(problem);
  }

  private List<Outage> outages() {
    return scene.cluster.record().outages().since(Instant.EPOCH);
  }

  private void assertOneOutageEndedOn(NodeName node) {
    assertThat(outages()).map(Outage::cause).containsExactly(Outage.Cause.UPLINK_LOST);
    assertThat(outages().getFirst().resumedOn()).contains(node);
  }

  private String readiness() {
    return FailoverCheck.now(scene.view(), Scheduler::decide).orElseThrow().summary();
  }

  @Test
  void migratesAfterTheDelayAndCountsTheOutage() {
    pull(ALICE, "br0");
    scene.run(4);
    assertThat(scene.operations()).isEmpty();
    assertThat(scene.problems()).contains("[vm-unreachable] web", "[uplink-lost] br0 on alice");
    assertThat(readiness()).startsWith("failover is at risk: web is unreachable");
    assertMigrates();
    assertOneOutageEndedOn(BOB);
    assertThat(outages().getFirst().duration(scene.cluster.wall()).toSeconds()).isBetween(5L, 10L);
    assertThat(scene.problems()).doesNotContain("[vm-unreachable]", "[evacuation-hold]");
    assertThat(readiness()).contains("if bob fails", "br0 has no uplink on alice");

    plug(ALICE, "br0");
    assertStays("[evacuation-hold]");
    assertThat(readiness()).startsWith("failover is ready");
  }

  @Test
  void lostTestPacketsAreReportedAndMoveNothing() {
    for (NodeName node : List.of(ALICE, BOB)) {
      NodeName peer = node.equals(ALICE) ? BOB : ALICE;
      var report = new NetworkProbeReport(1, List.of(), List.of(peer), scene.cluster.wall(), 1500);
      scene.attribute(node, NetworkProbeReport.attribute("br0"), Json.text(report));
      scene.attribute(node, NetworkProbeReport.reachedAttribute("br0"), peer.value());
    }
    assertStays("[guest-network-failed] test packets on br0 no longer pass between alice and bob");
    assertThat(scene.status().failover().orElseThrow().summary())
        .startsWith("failover is not verified: test packets on br0");
    assertThat(GuestNetworkFailed.problems(scene.cluster.record()))
        .as("patch day stops only at a warning that names a node")
        .allMatch(problem -> problem.node().isPresent());
    scene.attribute(BOB, NetworkProbeReport.reachedAttribute("br0"), "");
    assertThat(scene.problems()).doesNotContain("[guest-network-failed]");
  }

  @Test
  void aRestartOfTheSwitchMovesNothing() {
    pull(ALICE, "br0");
    pull(BOB, "br0");
    assertStays("no other node has a better connection");
    plug(BOB, "br0");
    scene.run(4);
    plug(ALICE, "br0");
    scene.run(20);
    assertThat(scene.operations()).isEmpty();
    assertOneOutageEndedOn(ALICE);
  }

  @Test
  void eachLossRestartsTheDelayEvenWithoutACheckInBetween() {
    for (int i = 0; i < 3; i++) {
      pull(ALICE, "br0");
      scene.run(4);
      plug(ALICE, "br0");
    }
    assertThat(scene.operations()).isEmpty();
  }

  @Test
  void aVmDoesNotTradeOneNetworkForAnother() {
    pull(ALICE, "br0");
    pull(BOB, "br1");
    assertStays("no other node has a better connection");
    pull(ALICE, "br1");
    assertMigrates();
  }

  @Test
  void aPlannedMoveNeedsEveryWorkingNetworkOnTheTarget() {
    UplinkReport third = UplinkReport.EMPTY.withVm(WEB, List.of("br0", "br1", "br2"));
    publish(ALICE, third.withUp("br2"));
    assertThat(ClusterUplinks.of(scene.cluster.record()).lossByMove(WEB, ALICE, BOB))
        .contains("br2 has no uplink on bob");
    assertThat(readiness()).as("bob has not checked br2 yet").startsWith("failover is ready");
    publish(BOB, third);
    assertThat(readiness()).contains("br2 has no uplink on bob");
  }

  @Test
  void aNetworkOfOtherVmsMovesNothing() {
    pull(ALICE, "br2");
    plug(BOB, "br2");
    assertStays("[uplink-lost]");
    assertThat(outages()).isEmpty();
  }

  @Test
  void alternatingLossesWaitForTheCooldown() {
    pull(ALICE, "br0");
    assertMigrates();
    plug(ALICE, "br0");
    pull(BOB, "br0");
    assertStays("less than 1min ago");
    scene.run(44);
    assertThat(scene.operations()).containsExactly("migrate_to web on bob", "stop web on bob");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "live-migration: true | live-migration: false | the move would stop or restart web",
        "alice: 50 | alice: always | it is not migrated",
        "evacuation: false | uplink-failover: false | is false"
      })
  void reportsWhyAVmStays(String from, String to, String reason) {
    scene.reconfigure(from, to);
    pull(ALICE, "br0");
    assertStays(reason);
    assertThat(outages()).singleElement().matches(Outage::ongoing);
  }

  @Test
  void waitsForTheEndOfMaintenanceMode() throws Refusal {
    scene.order(
        new Order.MaintenanceOrder(Optional.empty(), Optional.empty(), true, Optional.empty(), ""));
    pull(ALICE, "br0");
    assertStays("maintenance mode is on");
    scene.order(
        new Order.MaintenanceOrder(
            Optional.empty(), Optional.empty(), false, Optional.empty(), ""));
    assertMigrates();
  }

  @Test
  void aManualMoveBackWins() throws Refusal {
    pull(ALICE, "br0");
    assertMigrates();
    scene.order(new Order.MigrateOrder(WEB, Optional.of(ALICE), Optional.empty(), ""));
    assertThat(scene.operations()).contains("migrate_to web on bob");
    scene.run(60);
    assertStays("root@alice moved it");
  }

  @Test
  void aNewLeaderMigratesTheVmAndEndsTheSameOutage() {
    pull(ALICE, "br0");
    scene.run(4);
    scene.lead(BOB, ALICE);
    assertMigrates();
    assertOneOutageEndedOn(BOB);
  }

  @Test
  void aFailedMigrationLeavesTheVmRunning() {
    scene.cluster.exits.put("migrate_to web on alice", 1);
    pull(ALICE, "br0");
    scene.run(100);
    assertThat(scene.operations()).containsExactly("migrate_to web on alice");
    assertThat(scene.problems()).contains("[vm-unreachable]", "hactl cleanup web");
    plug(ALICE, "br0");
    scene.run(4);
    assertOneOutageEndedOn(ALICE);
  }

  @Test
  void noMigrationStartsOverAFailedLink() {
    scene.reconfigure("web.cfg", "web.cfg, migration-hosts: bob=127.0.0.2");
    scene.links.put(
        BOB,
        List.of(
            new NodeStatus.LinkStatus(
                0,
                "127.0.0.2",
                NodeStatus.LinkState.DOWN,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
    scene.cluster.story.clear();
    pull(ALICE, "br0");
    assertStays("127.0.0.2 is on link 0, which is down");
  }

  @Test
  void theBypassReplacesOnlyAMissingMigrationAddress() {
    publish(BOB, UplinkReport.EMPTY.withBypass("127.0.9.2"));
    ClusterRecord record = scene.cluster.record();
    assertThat(VmParameters.currentHost(Optional.empty(), BOB, record)).contains("127.0.9.2");
    assertThat(VmParameters.currentHost(Optional.empty(), ALICE, record)).contains("alice");
    assertThat(VmParameters.currentHost(Optional.of("bob=127.0.8.2"), BOB, record))
        .contains("127.0.8.2");
  }

  @Test
  void theNetworkOutranksAHardwareFault() {
    scene.reconfigure("evacuation: false", "evacuation: true");
    scene.powerSupply(BOB, SensorReading.Condition.CRITICAL);
    pull(ALICE, "br0");
    assertMigrates();
    scene.run(120);
    assertStays("web is not evacuated from bob: br0 has no uplink on alice");
  }
}
