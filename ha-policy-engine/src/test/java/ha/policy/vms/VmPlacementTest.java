package ha.policy.vms;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.VmMisplaced;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.Standing;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.Scheduler;
import ha.policy.scenario.World;
import ha.policy.whatif.LookAhead;
import ha.policy.whatif.StorageNodes;
import ha.policy.whatif.WhatIf;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The placement of typed VMs, in the situations that an owner meets. */
final class VmPlacementTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");

  private final VmSite site = new VmSite();

  @BeforeEach
  void twoServers() {
    site.server("alice", 16);
    site.server("bob", 16);
  }

  @Test
  void aNewApartRuleMigratesOneVm() {
    site.vm("web", 2).on("alice");
    site.vm("db", 4).on("alice").stickiness = 100;
    site.rule("apart", "web", "db");

    assertThat(changes()).containsExactly("web MIGRATE bob");
    assertThat(misplaced()).isEmpty();
  }

  @Test
  void aViolationThatNoMigrationRepairsIsReported() {
    site.vm("web", 4).on("alice");
    site.vm("db", 4).on("alice");
    site.vm("big", 14).on("bob");
    site.rule("apart", "web", "db");

    assertThat(changes()).isEmpty();
    assertThat(misplaced())
        .containsExactly(
            "web stays on alice, although it must run apart from db: not enough memory on bob: 4224"
                + " MiB needed, 1760 MiB free");
  }

  @Test
  void aLostServerDoesNotStopTheHealthyPartner() {
    site.vm("dns1", 1).on("alice");
    site.vm("dns2", 1).on("bob");
    site.rule("apart", "dns1", "dns2");
    site.server("bob").standing = Standing.LOST;

    assertThat(changes()).containsExactly("dns2 STOP");
  }

  @Test
  void anApartRuleWithAScoreAllowsTheFailoverAndSeparatesAfterward() {
    site.vm("dns1", 1).on("alice");
    site.vm("dns2", 1).on("bob");
    site.links.add(new VmSite.Link("apart", "dns1", "dns2", 100));
    site.server("bob").standing = Standing.LOST;
    assertThat(changes()).containsExactly("dns2 MOVE alice");

    site.server("bob").standing = Standing.MEMBER;
    site.vm("dns2").on("alice");
    assertThat(changes()).singleElement().asString().endsWith("MIGRATE bob");
    assertThat(site.plan().decisions())
        .filteredOn(decision -> decision.kind() == Decision.Kind.MIGRATE)
        .allMatch(
            moved -> moved.reasons().getFirst().text().startsWith("the rule apart-dns1-dns2"));
  }

  @Test
  void aMoveTakesThePartnerAlongAndTheNextPlanContinues() {
    site.vm("web", 2).on("alice").movedTo = "bob";
    site.vm("db", 2).on("alice").stickiness = 500;
    site.rule("together", "db", "web");
    assertThat(changes()).containsExactlyInAnyOrder("web MIGRATE bob", "db MIGRATE bob");

    site.vm("web").on("bob").movedTo = null;
    site.operations.add(
        new VmMigration(new ResourceId("db"), ALICE, BOB, MigrationPhase.QUEUED, true));
    assertThat(changes()).containsExactly("db MIGRATE bob");
  }

  @Test
  void aQueuedMigrationEndsWithItsReason() {
    site.vm("db", 2).on("alice");
    site.operations.add(
        new VmMigration(new ResourceId("db"), ALICE, BOB, MigrationPhase.QUEUED, true));

    assertThat(changes()).isEmpty();
  }

  @Test
  void togetherStopsNoVmButADependencyDoes() {
    site.vm("db", 2).on("alice").wanted = false;
    site.vm("web", 2).on("alice");
    site.vm("app", 2).on("alice").keys = ", depends-on: db";
    site.rule("together", "web", "db");

    assertThat(changes()).containsExactlyInAnyOrder("db STOP", "app STOP");
  }

  @Test
  void togetherAlsoBindsAcrossAMemberThatIsOff() {
    site.vm("a", 2).on("alice");
    site.vm("b", 2).wanted = false;
    site.vm("c", 2);
    site.otherConstraints.add("{together: [a, b, c]}");

    assertThat(changes()).containsExactly("c START alice");
  }

  @Test
  void aDependentVmMigratesLiveWithItsDependency() {
    site.vm("db", 2).on("alice").movedTo = "bob";
    site.vm("app", 2).on("alice").keys = ", depends-on: db";

    assertThat(changes()).containsExactlyInAnyOrder("db MIGRATE bob", "app MIGRATE bob");
  }

  @Test
  void aMoveWithoutATargetLeavesTheVmRunning() {
    site.vm("web", 2).on("bob").movedTo = "";
    site.server("alice").standby = true;

    assertThat(changes()).isEmpty();
    assertThat(misplaced())
        .containsExactly(
            "web stays on bob, although a move was requested: no other server can run it now");
  }

  @Test
  void twoLargeVmsDoNotSwap() {
    site.vm("web", 10).on("alice").prefers.put("bob", 100);
    site.vm("db", 10).on("bob").prefers.put("alice", 100);

    assertThat(changes()).isEmpty();
    assertThat(misplaced())
        .hasSize(2)
        .allMatch(text -> text.contains("it belongs on") && text.contains("not enough memory"));
  }

  @Test
  void aVolumeIsPromotedOnlyAfterItsVmHasRoom() {
    site.vm("web", 10).on("alice").movedTo = "bob";
    site.vm("mail", 5).on("bob");
    site.vm("db", 2).on("bob").replicas("bob");
    Plan plan = site.plan();

    assertThat(site.changes(plan))
        .containsExactlyInAnyOrder("web MIGRATE bob", "mail MIGRATE alice");
    assertThat(after(plan, index(plan, "stop", "mail")))
        .contains(index(plan, "promote", "web-disk"));
    assertThat(VmSite.decision(plan, "mail").reasons().getFirst().text())
        .isEqualTo("mail makes room on bob");
  }

  /** The only exception to S10: the way to the best placement needs two migrations of one VM. */
  @Test
  void aVmThatMadeRoomForASwapReturnsInTheNextPlan() {
    site.server("carol", 16);
    site.vm("left", 6).on("alice").replicas("alice", "bob").prefers.put("bob", 500);
    site.vm("right", 6).on("bob").replicas("alice", "bob").prefers.put("alice", 500);
    site.vm("fixed", 6).on("bob").replicas("bob");
    site.vm("aside", 6).on("alice").replicas("alice", "carol").prefers.put("alice", 50);
    World world = site.world();
    List<String> changes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Plan plan = plan(world);
      changes.add(site.changes(plan).stream().sorted().toList().toString());
      world.carryOut(plan);
    }

    assertThat(changes)
        .containsExactly(
            "[aside MIGRATE carol, left MIGRATE bob, right MIGRATE alice]",
            "[aside MIGRATE alice]",
            "[]");
  }

  @Test
  void onlyAConfiguredCapacityMovesVms() {
    site.vm("web", 9).on("alice");
    site.vm("db", 8).on("alice").stickiness = 100;
    assertThat(changes()).isEmpty();
    assertThat(misplaced()).isEmpty();

    site.server("alice").typed = true;
    assertThat(changes()).containsExactly("web MIGRATE bob");
  }

  @Test
  void aStartNeedsItsReserveUnlessTheCapacityIsConfigured() {
    site.vm("web", 16);
    assertThat(changes()).isEmpty();
    assertThat(VmSite.decision(site.plan(), "web").nodes())
        .allMatch(
            node -> node.contributions().stream().anyMatch(r -> r.rule().equals(Decision.MEMORY)));

    site.server("bob").typed = true;
    assertThat(changes()).containsExactly("web START bob");
  }

  @Test
  void aVmWithoutTheMemoryCheckStartsAnyway() {
    site.vm("web", 20).keys = ", with: {check-memory: false}";

    assertThat(changes()).containsExactly("web START alice");
  }

  @Test
  void aVmUnderResourcesUsesMemoryToo() {
    site.resources.add("old: {agent: libvirt, with: {config: /etc/old.xml}}");
    site.vm("web", 8).prefers.put("alice", 100);
    World world = site.world();
    world.done(
        ALICE, new ResourceId("old"), AgentRef.builtIn("libvirt"), "start", Duration.ZERO, 0);
    world.machine(ALICE).attributes.put("utilization-memory-old", Long.toString(10L << 30));

    assertThat(site.changes(plan(world))).containsExactly("web START bob");
  }

  @Test
  void aColdStartEvensOutTheMemory() {
    site.vm("big", 6);
    IntStream.range(0, 3).forEach(i -> site.vm("small" + i, 2));

    assertThat(changes())
        .containsExactly(
            "big START alice", "small0 START bob", "small1 START bob", "small2 START bob");
  }

  @Test
  void aStoppedVmStartsWhereItRan() {
    site.vm("web", 2).on("bob").wanted = false;
    site.vm("db", 8).on("bob");
    World world = site.world();
    world.carryOut(plan(world));
    site.vm("web").wanted = true;

    assertThat(site.changes(plan(world))).containsExactly("web START bob");
  }

  @Test
  void aHigherPriorityDisplacesOnlyAfterTheFence() {
    site.vm("test", 10).on("alice").priority(-10);
    site.vm("erp", 10).on("bob").priority(100);
    site.server("bob").standing = Standing.LOST;
    Plan plan = site.plan();

    assertThat(site.changes(plan)).containsExactlyInAnyOrder("test STOP", "erp MOVE alice");
    int fence =
        IntStream.range(0, plan.actions().size())
            .filter(i -> plan.actions().get(i) instanceof PlannedAction.Fence)
            .findFirst()
            .orElseThrow();
    assertThat(after(plan, fence)).contains(index(plan, "stop", "test"));
    assertThat(after(plan, index(plan, "stop", "test"))).contains(index(plan, "start", "erp"));
  }

  @Test
  void aVmThatStoppedOnTheSurvivorDisplacesNone() {
    site.vm("test", 10).on("alice").priority(-10);
    site.vm("erp", 10).on("alice").priority(100).wanted = false;
    site.server("bob").standing = Standing.FENCED;
    World world = site.world();
    world.carryOut(plan(world));
    site.vm("erp").wanted = true;

    assertThat(site.changes(plan(world))).isEmpty();
  }

  @Test
  void aVmThatHadLeftTheSurvivorStillDisplacesAfterItsPromotion() {
    site.vm("test", 10).on("alice").priority(-10);
    site.vm("erp", 10).priority(100);
    site.server("bob").standing = Standing.FENCED;
    World world = site.world();
    world.done(ALICE, new ResourceId("erp"), AgentRef.builtIn("libvirt"), "stop", Duration.ZERO, 0);
    world.done(
        ALICE, new ResourceId("erp-disk"), AgentRef.builtIn("drbd"), "promote", Duration.ZERO, 0);

    assertThat(site.changes(plan(world))).containsExactlyInAnyOrder("test STOP", "erp START alice");
  }

  @Test
  void aHigherPriorityNeedsAConfirmationWithoutAFence() {
    site.vm("test", 10).on("alice").priority(-10);
    site.vm("other", 10).on("bob");
    site.vm("erp", 10).priority(100);
    assertThat(changes()).isEmpty();

    site.confirmed = true;
    assertThat(changes()).containsExactlyInAnyOrder("test STOP", "erp START alice");
    assertThat(VmSite.decision(site.plan(), "test").reasons().getFirst().rule())
        .isEqualTo(Decision.DISPLACED);
  }

  @Test
  void noVmYieldsToOneThatCannotStart() {
    site.vm("test", 10).on("alice").priority(-10);
    site.vm("erp", 10).priority(100);
    site.server("bob").standing = Standing.FENCED;
    World lacking = site.world();
    lacking.machine(ALICE).attributes.put(CannotRun.attribute(new ResourceId("erp")), "no bridge");
    assertThat(site.changes(plan(lacking))).isEmpty();

    site.resources.add("vpn: {agent: dummy, target-role: stopped}");
    site.otherConstraints.add("{order: [vpn, erp]}");
    assertThat(changes()).isEmpty();
  }

  @Test
  void aRuleNeverRestartsAVmThatCannotMigrate() {
    site.vm("web", 2).on("alice").live = false;
    site.vm("db", 2).on("alice").keys = ", depends-on: vpn";
    site.resources.add("vpn: {agent: dummy}");
    site.rule("apart", "web", "db");
    World world = site.world();
    world.done(ALICE, new ResourceId("vpn"), AgentRef.builtIn("dummy"), "start", Duration.ZERO, 0);

    assertThat(site.changes(plan(world))).isEmpty();
  }

  @Test
  void aPreferenceWaitsForAReplicaThatMustRestart() {
    site.vm("web", 2).on("alice").prefers.put("bob", 200);
    World world = site.world();
    world.done(
        BOB, new ResourceId("web-disk"), AgentRef.builtIn("drbd"), "promote", Duration.ZERO, 1);

    Plan recovery = plan(world);
    assertThat(site.changes(recovery)).isEmpty();
    world.carryOut(recovery);
    assertThat(site.changes(plan(world))).containsExactly("web MIGRATE bob");
  }

  @Test
  void aRuleBetweenVolumesStillSeparatesTheirVms() {
    site.vm("web", 2).on("alice");
    site.vm("db", 2).on("alice");
    site.otherConstraints.add("{apart: [web-disk.promoted, db-disk.promoted]}");

    assertThat(changes()).singleElement().asString().endsWith("MIGRATE bob");
  }

  @Test
  void aSimulatedFileKeepsAVmOnItsStorageNodes() {
    site.server("carol", 16);
    site.vm("web", 2).keys = ", storage: {nodes: [bob, carol]}";
    site.vm("web").prefers.put("alice", 100);
    Definitions file = StorageNodes.apply(site.definitions());
    LookAhead ahead =
        new LookAhead(
            file, VmSite.NOW, start -> new TreeMap<>(Map.of("promotion-" + start.base(), "10000")));
    Plan settled = Scheduler.decide(file, ahead.settled(WhatIf.allUp(file)), VmSite.NOW);

    assertThat(VmSite.decision(settled, "web").activeOn()).containsExactly(BOB);
  }

  @Test
  void aFailedDiskMovesItsVm() {
    site.vm("web", 2).on("alice").replicas.put("alice", VmSite.WORN);

    assertThat(changes()).containsExactly("web MIGRATE bob");
  }

  @Test
  void theUpgradeMovesNoVm() {
    site.vm("dns1", 9).on("alice");
    site.vm("dns2", 9).on("alice");
    site.server("alice").typed = true;
    site.links.add(new VmSite.Link("apart", "dns1", "dns2", 100));
    for (PlacementMode mode : List.of(PlacementMode.GENERIC, PlacementMode.UPGRADED)) {
      site.mode = mode;
      assertThat(changes()).as("%s", mode).isEmpty();
    }

    site.mode = PlacementMode.FULL;
    assertThat(changes()).hasSize(1);
  }

  @Test
  void theLayoutOffersOnlyMovesThatNoPlanUndoes() {
    site.vm("web", 2).on("alice").stickiness = 100;
    site.vm("db", 2).on("alice");
    site.vm("home", 1).on("alice").prefers.put("alice", 50);
    site.vm("large", 7).on("alice");
    site.vm("dns1", 1).on("alice");
    site.vm("dns2", 10).on("bob");
    site.rule("together", "web", "db");
    site.rule("apart", "dns1", "dns2");
    site.mode = PlacementMode.UPGRADED;
    VmLayout layout = Scheduler.layout(site.definitions(), site.snapshot(), VmSite.NOW);
    var pair = new VmLayout.Move(List.of(new ResourceId("web"), new ResourceId("db")), ALICE, BOB);

    assertThat(layout.moves()).containsExactly(pair);
    assertThat(layout.after(pair).running()).containsEntry(new ResourceId("db"), BOB);
    assertThat(layout.after(pair).used(BOB) - layout.used(BOB)).isEqualTo(2 * (2144L << 20));
  }

  private Plan plan(World world) {
    return Scheduler.decide(site.definitions(), world.snapshot(), VmSite.NOW);
  }

  private List<String> changes() {
    return site.changes(site.plan());
  }

  private List<String> misplaced() {
    return site.plan().problems().stream()
        .filter(problem -> problem.kind() instanceof VmMisplaced)
        .map(problem -> problem.kind().text())
        .toList();
  }

  private static int index(Plan plan, String operation, String resource) {
    return IntStream.range(0, plan.actions().size())
        .filter(i ->
            plan.actions().get(i) instanceof PlannedAction.Operation op
                && op.operation().equals(operation)
                && op.base().value().equals(resource))
        .findFirst()
        .orElseThrow();
  }

  /** The actions that wait for this one. */
  private static Set<Integer> after(Plan plan, int action) {
    Set<Integer> later = new HashSet<>();
    Deque<Integer> open = new ArrayDeque<>(List.of(action));
    while (!open.isEmpty()) {
      int next = open.remove();
      plan.orders().stream()
          .filter(order -> order.before() == next && later.add(order.after()))
          .forEach(order -> open.add(order.after()));
    }
    return later;
  }
}
