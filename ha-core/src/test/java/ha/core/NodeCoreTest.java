package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiReply;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.ControllerEvent.FenceProgress.OffConfirmed;
import ha.core.controller.event.ControllerEvent.FenceProgress.OnEnded;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.ledger.DiskWrite;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two whole nodes joined by a bus. */
final class NodeCoreTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final String CAROLS =
      "  carol: {links: [127.0.0.3], fence: [pdu]}\nfence-devices:";
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy}
      """;

  private final Bus bus = new Bus(YAML, List.of(ALICE, BOB));

  @BeforeEach
  void formed() {
    bus.pass(Duration.ofSeconds(5));
  }

  private static String standby(boolean on) {
    return Json.text(new OrderRequest(new Order.StandbyOrder(BOB, on, Optional.empty(), "test")));
  }

  @Test
  void formAClusterAndSeedItsDefinitionsOnce() {
    assertThat(bus.core(ALICE).apiView().leader())
        .isPresent()
        .isEqualTo(bus.core(BOB).apiView().leader());
    assertThat(bus.core(ALICE).controller().record().revisions()).hasSize(1);
    assertThat(bus.core(BOB).controller().record())
        .isEqualTo(bus.core(ALICE).controller().record());
  }

  /** Both nodes would fence, although an administrator may only be working on the cables. */
  @Test
  void inMaintenanceNeitherOfTwoFencesTheOther() {
    Order handsOff =
        new Order.MaintenanceOrder(
            Optional.empty(),
            Optional.empty(),
            true,
            Optional.of(Instant.parse("2026-01-01T00:05:00Z")),
            "cables");
    bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(handsOff)));
    bus.pass(Duration.ofSeconds(1));
    bus.silent.add(BOB);
    bus.pass(Duration.ofMinutes(4));
    assertThat(bus.fenced).isEmpty();

    bus.pass(Duration.ofMinutes(2));
    assertThat(bus.fenced).as("its end was said, and there is no leader to lift it").isNotEmpty();
  }

  /** The peer is recorded as off, so no other node would power it on again. */
  @Test
  void fencingNodeLeavesOnlyAfterItsPeerIsPoweredOn() {
    NodeName stays = bus.leader();
    bus.silent.add(bus.follower());
    bus.pass(Duration.ofSeconds(5));
    CoreEffect.Fence fence = bus.fenced.getLast();
    long request = fence.request();
    OffConfirmed off = new OffConfirmed("pdu", "read back", fence.incarnation(), true);
    bus.step(stays, new CoreEvent.FenceProgressed(request, off));
    bus.pass(Duration.ofSeconds(1));
    assertThat(bus.core(stays).apiView().leader()).contains(stays);

    bus.plan = release(stays);
    bus.step(stays, new CoreEvent.LeaveRequested());
    bus.pass(Duration.ofSeconds(30));
    assertThat(bus.left).isEmpty();

    bus.step(stays, new CoreEvent.FenceProgressed(request, new OnEnded(true, "on")));
    bus.pass(Duration.ofSeconds(5));
    assertThat(bus.left).containsExactly(stays);
  }

  /** A sent power-off cannot be recalled, so a returning node must wait for its result. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodeWithAPendingPowerOffCannotJoin(boolean three) {
    List<NodeName> names = three ? List.of(ALICE, BOB, CAROL) : List.of(ALICE, BOB);
    Bus cluster = new Bus(three ? YAML.replace("fence-devices:", CAROLS) : YAML, names);
    cluster.pass(Duration.ofSeconds(5));
    NodeName leader = cluster.leader();
    NodeName lost = cluster.follower();
    cluster.silent.add(lost);
    cluster.plan = fence(lost);
    cluster.pass(Duration.ofSeconds(25));
    CoreEffect.Fence fence =
        cluster.fenced.stream().filter(f -> f.node().equals(lost)).findFirst().orElseThrow();
    assertThat(cluster.calledOff).isEmpty();
    cluster.plan = Plan.EMPTY;

    cluster.silent.clear();
    cluster.pass(Duration.ofSeconds(5));
    assertThat(cluster.calledOff).contains(fence.request());
    assertThat(cluster.core(leader).agreement().view().members()).doesNotContainKey(lost);

    FenceProgress withdrawn = new FenceProgress.Withdrawn("nothing was switched");
    names.forEach(n -> cluster.step(n, new CoreEvent.FenceProgressed(fence.request(), withdrawn)));
    cluster.pass(Duration.ofSeconds(5));
    assertThat(cluster.core(leader).agreement().view().members()).hasSize(names.size());
  }

  private static Plan fence(NodeName node) {
    PlannedAction action =
        new PlannedAction.Fence(node, FenceMode.REBOOT, Reason.of("lost", "it is lost"));
    return new Plan(List.of(), List.of(), List.of(action), List.of(), List.of());
  }

  private static Plan release(NodeName node) {
    PlannedAction action = new PlannedAction.ReleaseNode(node, Reason.of("leave", "it asked"));
    return new Plan(List.of(), List.of(), List.of(action), List.of(), List.of());
  }

  @Test
  void orderThroughAFollowerIsRecordedEverywhereAndAnsweredOnce() {
    long number = bus.call(bus.follower(), Endpoints.ORDER, "", standby(true));
    bus.pass(Duration.ofSeconds(1));

    assertThat(bus.answers(number)).singleElement().extracting(ApiReply::status).isEqualTo(200);
    assertThat(bus.core(ALICE).controller().record().override("standby/bob"))
        .isPresent()
        .isEqualTo(bus.core(BOB).controller().record().override("standby/bob"));
    assertThat(bus.core(ALICE).controller().record().override("standby/bob").orElseThrow().author())
        .isEqualTo("root@" + bus.follower());
  }

  @Test
  void brokenRequestHarmsNobody() {
    long number = bus.call(bus.follower(), Endpoints.ORDER, "", "{}");

    assertThat(bus.answers(number)).singleElement().extracting(ApiReply::status).isEqualTo(400);
  }

  @Test
  void callWhoseLeaderIsLostIsAnswered() {
    NodeName follower = bus.follower();
    bus.silent.add(bus.leader());

    long number = bus.call(follower, Endpoints.STATUS, "", "");
    assertThat(bus.answers(number)).isEmpty();
    bus.pass(Duration.ofSeconds(3));

    assertThat(bus.answers(number)).singleElement().extracting(ApiReply::status).isEqualTo(503);
  }

  @Test
  void progressPollIsAnsweredWhenTheLeaderLosesItsLease() {
    NodeName leader = bus.leader();
    long number = bus.call(leader, Endpoints.PROGRESS, "patience=PT25S", "");
    bus.silent.add(leader);
    bus.pass(Duration.ofSeconds(3));

    assertThat(bus.answers(number)).hasSize(1);
    bus.pass(Duration.ofSeconds(40));
    assertThat(bus.answers(number)).hasSize(1);
  }

  @Test
  void progressPollEndsWithoutALeader() {
    NodeName follower = bus.follower();
    bus.silent.add(bus.leader());
    bus.pass(Duration.ofSeconds(3));

    long number = bus.call(follower, Endpoints.PROGRESS, "patience=PT2S", "");
    assertThat(bus.answers(number)).isEmpty();
    bus.pass(Duration.ofSeconds(3));

    assertThat(bus.answers(number)).hasSize(1);
  }

  @Test
  void ledgerIsCompactedAfterFiveHundredEntries() {
    for (int i = 0; i < 510; i++) {
      bus.call(bus.leader(), Endpoints.ORDER, "", standby(i % 2 == 0));
    }
    bus.pass(Duration.ofSeconds(1));

    assertThat(bus.writes).hasAtLeastOneElementOfType(DiskWrite.Compact.class);
    assertThat(bus.core(ALICE).agreement().view().entriesSinceSnapshot()).isLessThan(500);
  }
}
