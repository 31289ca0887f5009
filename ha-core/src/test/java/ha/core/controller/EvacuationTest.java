package ha.core.controller;

import static ha.core.controller.EvacuationScene.reading;
import static ha.core.controller.EvacuationScene.vm;
import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.NodeHardware.Source;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.core.api.status.SensorReport;
import ha.core.controller.event.CoreEvent;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvacuationTest {
  private static final String VM = vm("web", "");
  private static final String ON_DRBD =
      "  disk: {agent: drbd, with: {resource: r0}, promotable: {promote-for-migration: true,"
          + " notify: true}}\n"
          + vm("web", ", depends-on: disk");

  /** The stop only cleans up the source. */
  private static final List<String> MIGRATION =
      List.of("migrate_to web on alice", "stop web on alice");

  private static EvacuationScene failing(String resources) {
    EvacuationScene scene = new EvacuationScene(resources);
    scene.powerSupply(ALICE, Condition.CRITICAL);
    return scene;
  }

  private static EvacuationScene evacuated() {
    EvacuationScene scene = failing(VM);
    assertMigrates(scene);
    return scene;
  }

  private static void assertMigrates(EvacuationScene scene) {
    scene.run(20);
    assertThat(scene.operations()).as(scene.problems()).isEqualTo(MIGRATION);
  }

  private static void assertStays(EvacuationScene scene, String problem) {
    scene.run(20);
    assertThat(scene.operations()).isEmpty();
    assertThat(scene.problems()).contains(problem);
  }

  @Test
  void migratesOneVmAtATimeByPriorityAfterTheDelay() {
    EvacuationScene scene = failing(VM + vm("db", ", priority: 5"));
    scene.run(10);
    assertThat(scene.operations()).isEmpty();
    assertThat(scene.problems()).contains("[hardware-critical] on alice", "[evacuation-pending]");
    scene.deliver(scene.runUntilDecided());
    assertThat(scene.operations()).containsExactly("migrate_to db on alice", "stop db on alice");
    assertMigrates(scene);
    assertThat(scene.problems()).doesNotContain("[evacuation-");
    assertThat(scene.cluster.record().history())
        .map(HistoryEvent::text)
        .anyMatch(text -> text.matches("the evacuation of web to bob .* on alice .*PSU 2.*"))
        .noneMatch(text -> text.contains("administrator"));
  }

  @Test
  void monitoringIncludesTheEvacuation() {
    EvacuationScene scene = failing(VM);
    scene.reconfigure("evacuation: true", "hardware-monitoring: true");
    assertMigrates(scene);
  }

  @Test
  void monitoringMovesNothingIfTheEvacuationIsTurnedOff() {
    EvacuationScene scene = failing(VM);
    scene.reconfigure("evacuation: true", "hardware-monitoring: true, evacuation: false");
    assertStays(scene, "[hardware-critical]");
  }

  @Test
  void aFlappingSensorMovesNothing() {
    EvacuationScene scene = new EvacuationScene(VM);
    for (int i = 0; i < 4; i++) {
      scene.powerSupply(ALICE, Condition.CRITICAL);
      scene.run(8);
      scene.powerSupply(ALICE, Condition.OK);
      scene.run(2);
    }
    assertThat(scene.operations()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "CRITICAL, bob also has a hardware fault",
    "WARNING, bob also has a hardware fault",
    "UNKNOWN, the power supply readings of bob are unknown"
  })
  void theTargetMustBeHealthierForTheWholeDelay(Condition target, String reason) {
    EvacuationScene scene = failing(VM);
    scene.powerSupply(BOB, target);
    assertStays(scene, reason);
    scene.powerSupply(BOB, Condition.OK);
    scene.run(8);
    assertThat(scene.operations()).isEmpty();
    assertMigrates(scene);
  }

  @Test
  void aNodeWithAnUnreadableBmcIsNoTarget() {
    EvacuationScene scene = failing(VM);
    scene.report(BOB, Source.BMC, SensorReport.failed("no response"));
    assertStays(scene, "[evacuation-no-target]");
    assertThat(scene.problems()).contains("[hardware-unreadable]");
  }

  @Test
  void hostFaultsMoveVmsOnlyOnRequest() {
    EvacuationScene scene = new EvacuationScene(VM);
    scene.report(ALICE, Source.KERNEL, reading(Component.BOND, "bond0", Condition.WARNING));
    scene.report(BOB, Source.KERNEL, reading(Component.BOND, "bond0", Condition.OK));
    assertStays(scene, "[hardware-warning]");
    scene.reconfigure("evacuation: true", "evacuation: true, evacuation-host-faults: true");
    assertMigrates(scene);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "live-migration: true | live-migration: false | the move would stop or restart web",
        "on-fail: stay | on-fail: restart | it needs 'live-migration: true' and",
        "alice: 50 | alice: always | web is not evacuated",
        "prefers: {alice: 50} | only-on: [alice] | web is not evacuated",
        "prefers: {alice: 50} | managed: false | web is not evacuated",
        "[b], utilization: {memory: 100} | [b], utilization: {memory: 20} | enough free capacity",
        "[b], utilization: {memory: 100} | [b] | unknown whether it fits"
      })
  void reportsWhyAVmCannotMove(String from, String to, String reason) {
    EvacuationScene scene = failing(VM);
    scene.reconfigure(from, to);
    assertStays(scene, reason);
  }

  @Test
  void aDependentResourceBlocksOnlyItsOwnVm() {
    EvacuationScene scene = failing(vm("db", "") + "  ip: {agent: dummy, depends-on: db}\n" + VM);
    assertMigrates(scene);
    assertThat(scene.problems()).contains("db is not evacuated from alice: the move would stop");
  }

  @Test
  void colocatedVmsStay() {
    assertStays(
        failing(VM + vm("db", "") + "constraints: [{together: [web, db]}]\n"),
        "would have to move at the same time");
  }

  @Test
  void aVmOnTheTargetIsNotDisplaced() {
    String big = vm("big", "").replace("alice", "bob").replace("30", "80");
    assertStays(failing(VM + big), "bob does not have enough free capacity");
  }

  @Test
  void aMissingPrerequisiteOnTheTargetBlocksTheMove() {
    EvacuationScene scene = failing(VM);
    scene.preview = PlanSummary.EMPTY.with(List.of("the bridge br0 is missing"));
    assertStays(scene, "the bridge br0 is missing");
  }

  @Test
  void waitsForTheReplicaAndThenHandsOverTheVolume() {
    EvacuationScene scene = failing(ON_DRBD);
    scene.attribute(BOB, "drbd-disk", "role=Secondary disk=Inconsistent");
    assertStays(scene, "the replica of disk on bob is not up to date");
    scene.attribute(BOB, "drbd-disk", "role=Secondary disk=UpToDate");
    scene.run(20);
    assertThat(scene.operations())
        .as(scene.problems())
        .containsExactly(
            "promote disk on bob",
            "migrate_to web on alice",
            "stop web on alice",
            "demote disk on alice");
  }

  @Test
  void aFailedPromotionOnTheTargetLeavesTheVmRunning() {
    EvacuationScene scene = failing(ON_DRBD);
    scene.cluster.exits.put("promote disk on bob", 1);
    scene.run(300);
    assertThat(scene.operations())
        .containsOnlyOnce("promote disk on bob")
        .noneMatch(operation -> operation.endsWith("alice"));
  }

  @Test
  void aFailedMigrationIsRetriedOnlyAfterACleanup() throws Refusal {
    EvacuationScene scene = failing(VM);
    scene.cluster.exits.put("migrate_to web on alice", 1);
    scene.deliver(scene.runUntilDecided());
    scene.cluster.pass(Duration.ofMinutes(1));
    scene.run(400);
    assertThat(scene.operations()).containsExactly("migrate_to web on alice");
    assertThat(scene.problems()).contains("hactl cleanup web");
    scene.cluster.exits.clear();
    scene.order(new Order.CleanupOrder(Optional.of(WEB), Optional.empty(), ""));
    assertMigrates(scene);
  }

  @Test
  void aDecisionIsDroppedIfTheConfigurationHasChanged() {
    EvacuationScene scene = failing(VM);
    List<CoreEvent> decision = scene.runUntilDecided();
    scene.reconfigure("evacuation: true", "evacuation: false");
    scene.deliver(decision);
    assertThat(scene.cluster.record().overrides()).isEmpty();
  }

  @Test
  void aDependentResourceThatStartsAfterTheCheckIsNotRestarted() {
    EvacuationScene scene =
        failing(VM + "  ip: {agent: dummy, depends-on: web, target-role: stopped}\n");
    var decision = (CoreEvent.EvacuationDecided) scene.runUntilDecided().getFirst();
    scene.reconfigure(", target-role: stopped", "");
    assertThat(scene.operations()).containsExactly("start ip on alice");
    decision.entries().forEach(scene::commit);
    assertStays(scene, "[evacuation-blocked]");
    assertThat(scene.cluster.record().overrides()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"''", "alice", "bob"})
  void waitsForTheEndOfMaintenanceMode(String name) throws Refusal {
    Optional<NodeName> node = Optional.of(name).filter(n -> !n.isEmpty()).map(NodeName::new);
    EvacuationScene scene = failing(VM);
    scene.order(new Order.MaintenanceOrder(node, Optional.empty(), true, Optional.empty(), ""));
    assertStays(scene, "[evacuation-");
    assertThat(scene.cluster.record().override("move/web")).isEmpty();
    scene.order(new Order.MaintenanceOrder(node, Optional.empty(), false, Optional.empty(), ""));
    assertMigrates(scene);
  }

  @Test
  void aManualMoveBackWinsForTheRestOfTheFault() throws Refusal {
    EvacuationScene scene = evacuated();
    scene.order(new Order.MigrateOrder(WEB, Optional.of(ALICE), Optional.empty(), ""));
    assertThat(scene.operations()).contains("migrate_to web on bob");
    scene.lead(BOB, ALICE);
    scene.run(200);
    assertStays(scene, "root@alice moved it");
    scene.powerSupply(ALICE, Condition.OK);
    scene.run(20);
    scene.powerSupply(ALICE, Condition.CRITICAL);
    assertMigrates(scene);
  }

  @Test
  void aVmReturnsToItsPreferredNodeOnlyOnRequest() throws Refusal {
    EvacuationScene scene = evacuated();
    scene.powerSupply(ALICE, Condition.OK);
    assertStays(scene, "[evacuation-hold]");
    scene.order(new Order.CancelOrder("move/web", ""));
    assertThat(scene.operations()).containsExactly("migrate_to web on bob", "stop web on bob");
  }

  @Test
  void anUnneededOverrideIsRemovedAfterTheRepair() {
    EvacuationScene scene = evacuated();
    scene.reconfigure("prefers: {alice: 50}, ", "");
    scene.run(20);
    assertThat(scene.cluster.record().overrides()).hasSize(1);
    scene.powerSupply(ALICE, Condition.OK);
    scene.run(20);
    assertThat(scene.cluster.record().overrides()).isEmpty();
    assertThat(scene.operations()).isEmpty();
  }

  @Test
  void alternatingFaultsWaitForTheCooldown() {
    EvacuationScene scene = evacuated();
    scene.powerSupply(ALICE, Condition.OK);
    scene.powerSupply(BOB, Condition.CRITICAL);
    assertStays(scene, "its last evacuation started less than 2min ago");
    scene.run(120);
    assertThat(scene.operations()).containsExactly("migrate_to web on bob", "stop web on bob");
  }

  @Test
  void aVmFailsOverToTheFaultyNode() {
    EvacuationScene scene = failing(ON_DRBD);
    scene.run(20);
    assertThat(scene.operations()).containsAll(MIGRATION);
    scene.lead(ALICE);
    scene.commit(
        new LedgerEntry.FenceConfirmed(
            scene.cluster.wall(), BOB, new Incarnation(1), "b", "cluster", ""));
    assertThat(scene.operations()).containsExactly("promote disk on alice", "start web on alice");
    scene.run(2);
    assertThat(scene.cluster.record().overrides()).isEmpty();
  }

  @Test
  void theOverrideDoesNotKeepAVmOnAFailedReplica() {
    EvacuationScene scene = failing(ON_DRBD);
    scene.run(20);
    assertThat(scene.operations()).containsAll(MIGRATION);
    scene.attribute(BOB, "drbd-disk", "role=Primary disk=Diskless");
    scene.attribute(BOB, "promotion-disk", "5");
    scene.run(4);
    assertThat(scene.operations()).contains("migrate_to web on bob");
  }

  @ParameterizedTest
  @CsvSource({"promote disk on bob", "migrate_to web on alice", "migrate_from web on bob"})
  void aDependentResourceThatStartsDuringTheMoveDoesNotRestartTheVm(String operation) {
    EvacuationScene scene =
        failing(ON_DRBD + "  ip: {agent: dummy, depends-on: web, target-role: stopped}\n");
    scene.cluster.during.put(operation, () -> scene.reconfigure(", target-role: stopped", ""));
    scene.run(30);
    assertThat(scene.operations())
        .contains("start ip on bob")
        .noneMatch(done -> done.startsWith("start web"));
  }

  @Test
  void aVmOnDrbdRespectsItsPin() {
    assertStays(failing(ON_DRBD.replace("alice: 50", "alice: always")), "web is not evacuated");
  }

  @Test
  void aNewLeaderContinuesTheEvacuation() {
    EvacuationScene scene = failing(vm("db", "") + VM);
    scene.deliver(scene.runUntilDecided());
    assertThat(scene.operations()).contains("migrate_to db on alice");
    scene.lead(BOB, ALICE);
    assertMigrates(scene);
  }
}
