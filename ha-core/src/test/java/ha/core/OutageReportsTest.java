package ha.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.LastEnd;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.OutageReport;
import ha.api.StatusProblem;
import ha.core.api.status.NodeProblems;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.membership.ledger.PersistentState;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.event.NodeEvents;
import ha.model.event.ResourceEvents;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.HistoryEvent;
import ha.model.message.Described;
import ha.model.outage.Availability;
import ha.model.outage.Outage;
import ha.model.plan.PlannedAction.FenceMode;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the API's reports about outages, fences and links in a two-node cluster. */
final class OutageReportsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation INCARNATION = new Incarnation(1);
  private static final Duration A_WHILE = Duration.ofSeconds(4);
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [10.0.0.1], fence: [pdu]}
        bob: {links: [10.0.0.2], fence: [pdu]}
      fence-devices: {pdu: {agent: fence_apc}}
      resources: {web: {agent: dummy, prefers: {bob: 10}}}
      """;

  private final Bus bus = cluster();

  private static Bus cluster() {
    Bus bus = new Bus(YAML, List.of(ALICE, BOB));
    bus.decider = Scheduler::decide;
    bus.pass(A_WHILE);
    return bus;
  }

  private <A> A ask(Endpoint<?, A> endpoint, String query) {
    return bus.answers(bus.call(ALICE, endpoint, query, "")).getFirst().read(endpoint.answer());
  }

  private void order(Order order) {
    bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    bus.pass(Duration.ofSeconds(1));
  }

  private Instant now() {
    return bus.core(ALICE).apiView().at();
  }

  private void report(FenceProgress progress) {
    long request =
        bus.fenced.stream().filter(f -> f.node().equals(BOB)).toList().getLast().request();
    bus.step(ALICE, new CoreEvent.FenceProgressed(request, progress));
    bus.settle();
  }

  private List<HistoryEvent> events(Class<? extends Described> kind) {
    return ask(Endpoints.HISTORY, "").events().stream().filter(e -> e.is(kind)).toList();
  }

  @Test
  void theSurvivorReportsADeadBmcWithoutQuorumAndRecordsItLater() {
    Instant cut = now();
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    assertThat(ask(Endpoints.FENCE_HISTORY, "").fencings())
        .extracting(FenceRecord::outcome)
        .containsExactly(FenceHistory.Outcome.UNDER_WAY);
    Instant failed = now();
    report(new FenceProgress.Failed("pdu", "no answer"));
    bus.pass(Duration.ofSeconds(10));

    OutageReport waiting = ask(Endpoints.OUTAGES, "");
    Outage open = waiting.outages().getLast().outage();
    assertThat(waiting.provisional()).isTrue();
    assertThat(open.awaitsFencing()).isTrue();
    assertThat(open.began()).isBetween(cut.minusSeconds(1), cut);
    assertThat(ask(Endpoints.WHY_REBOOTED, "node=bob"))
        .extracting(LastEnd::cause, LastEnd::at)
        .containsExactly(LastEnd.Cause.LOST, Optional.of(open.began()));
    assertThat(ask(Endpoints.FENCE_HISTORY, "").fencings())
        .extracting(FenceRecord::outcome, FenceRecord::detail, FenceRecord::attempts)
        .containsExactly(tuple(FenceHistory.Outcome.FAILED, "no answer", 1));
    assertThat(ask(Endpoints.METRIC_FACTS, "").availability())
        .extracting(Availability::down)
        .containsExactly(true);
    assertThat(events(NodeEvents.NodeLost.class))
        .extracting(HistoryEvent::at)
        .containsExactly(open.began());
    assertThat(events(NodeEvents.FenceFailed.class))
        .extracting(HistoryEvent::at)
        .containsExactly(failed);

    Instant confirmed = now();
    order(new Order.FenceConfirmOrder(BOB, "unplugged"));

    OutageReport after = ask(Endpoints.OUTAGES, "");
    Outage ended = after.outages().getLast().outage();
    assertThat(after.provisional()).isFalse();
    assertThat(ended.began()).isEqualTo(open.began());
    assertThat(ended.detected()).isEqualTo(open.detected());
    assertThat(ended.fenced().orElseThrow()).isBetween(confirmed, now());
    assertThat(ended.resumedOn()).contains(ALICE);
    assertThat(events(NodeEvents.NodeLost.class))
        .extracting(HistoryEvent::at)
        .containsExactly(open.began());
    assertThat(events(NodeEvents.FenceFailed.class))
        .extracting(HistoryEvent::at)
        .containsExactly(failed);
    assertThat(ask(Endpoints.HISTORY, "").events()).extracting(HistoryEvent::at).isSorted();
    assertThat(ask(Endpoints.FENCE_HISTORY, "").fencings())
        .extracting(FenceRecord::outcome, FenceRecord::ordered, FenceRecord::attempts)
        .containsExactly(tuple(FenceHistory.Outcome.CONFIRMED, open.detected().orElseThrow(), 2));
  }

  @Test
  void aDeviceThatARunningFenceRetriesIsRecordedOnce() {
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    for (int i = 0; i < 3; i++) {
      var dead = new FenceCheckResult(ALICE, new DeviceId("pdu"), BOB, false, now(), "no answer");
      bus.step(ALICE, new CoreEvent.AttributeSet(dead.attribute(), Optional.of(dead.value())));
      bus.pass(Duration.ofSeconds(1));
    }

    order(new Order.FenceConfirmOrder(BOB, "unplugged"));

    assertThat(events(NodeEvents.FenceFailed.class))
        .extracting(HistoryEvent::text)
        .containsExactly("fencing bob failed: no answer (pdu)");
  }

  @Test
  void failedFenceAttemptsAreKeptIfThePeerReturnsAsTheLeader() {
    bus.silent.add(ALICE);
    bus.pass(Duration.ofSeconds(20));
    Instant failed = now();
    for (CoreEffect.Fence fence : List.copyOf(bus.fenced)) {
      NodeName by = fence.node().equals(ALICE) ? BOB : ALICE;
      var progress = new FenceProgress.Failed("pdu", "no answer to " + by);
      bus.step(by, new CoreEvent.FenceProgressed(fence.request(), progress));
    }
    bus.silent.clear();
    bus.pass(A_WHILE);

    assertThat(bus.leader()).isEqualTo(ALICE);
    assertThat(events(NodeEvents.FenceFailed.class))
        .filteredOn(event -> event.node().equals(Optional.of(ALICE)))
        .extracting(HistoryEvent::at, HistoryEvent::text)
        .containsExactly(tuple(failed, "fencing alice failed: no answer to bob (pdu)"));
  }

  @Test
  void theSurvivorRecordsThePowerOffAndThePowerOn() {
    bus.silent.add(BOB);
    bus.pass(A_WHILE);
    report(new FenceProgress.OffConfirmed("pdu", "any text", INCARNATION, true, Optional.of(true)));
    bus.pass(Duration.ofSeconds(1));
    assertThat(ask(Endpoints.STATUS, "").problems())
        .filteredOn(problem -> problem.is(NodeProblems.NodeOffline.class))
        .extracting(StatusProblem::next)
        .containsExactly("it is being powered on");
    report(new FenceProgress.OnEnded(true, ""));
    bus.pass(Duration.ofSeconds(1));

    assertThat(bus.core(ALICE).controller().record().fences())
        .singleElement()
        .matches(FenceFact::hadPower);
    assertThat(ask(Endpoints.HISTORY, "node=bob").events())
        .extracting(HistoryEvent::text)
        .endsWith("bob is off: fenced by pdu", "bob is powered on");
    assertThat(ask(Endpoints.WHY_REBOOTED, "node=bob").verdict())
        .isEqualTo("bob was fenced by pdu: alice received no heartbeat from the node for 1s");
  }

  @Test
  void aStartThatDependsOnProbesIsNotReportedAsCertain() {
    order(new Order.TargetRoleOrder(new ResourceId("web"), Role.STOPPED, Optional.empty(), ""));
    order(new Order.TargetRoleOrder(new ResourceId("web"), Role.STARTED, Optional.empty(), ""));

    assertThat(events(ResourceEvents.ActionPlanned.class))
        .extracting(HistoryEvent::text)
        .filteredOn(text -> text.startsWith("decided that web starts on bob"))
        .extracting(text -> text.contains("only if it is not running yet"))
        .containsExactly(true, false);
  }

  @Test
  void aRequestedFenceNamesItsAuthorAndHasNoOutcomeIfTheNodeRestartsFirst() {
    order(new Order.FenceOrder(BOB, FenceMode.REBOOT, "it hangs"));
    ClusterRecord record = bus.core(ALICE).controller().record();
    assertThat(record.fences())
        .extracting(FenceFact::requestedBy)
        .containsExactly(Optional.of("root@alice"));

    report(new FenceProgress.Withdrawn("the node is back"));
    bus.boot(BOB, new Incarnation(2), PersistentState.fresh(new Incarnation(2)));
    bus.pass(A_WHILE);

    assertThat(ask(Endpoints.FENCE_HISTORY, "").fencings())
        .extracting(FenceRecord::author, FenceRecord::outcome, FenceRecord::outcomeUnknown)
        .containsExactly(tuple("root@alice", FenceHistory.Outcome.FAILED, Optional.of(true)));
  }

  @Test
  void onlyTheOutageOfASingleLinkIsRecorded() {
    links(LinkState.UP, LinkState.UP, 1);
    links(LinkState.DOWN, LinkState.UP, 1);
    links(LinkState.DOWN, LinkState.DOWN, 3);
    links(LinkState.UP, LinkState.UP, 1);
    assertThat(events(NodeEvents.LinkFailed.class)).isEmpty();

    links(LinkState.UP, LinkState.DOWN, 5);
    links(LinkState.UP, LinkState.UP, 1);

    assertThat(ask(Endpoints.HISTORY, "").events())
        .extracting(HistoryEvent::text)
        .endsWith(
            "link 1 between alice and bob failed",
            "link 1 between alice and bob works again after 5 s");
  }

  private void links(LinkState first, LinkState second, int seconds) {
    bus.step(
        ALICE,
        new CoreEvent.LinkStatesChanged(
            new TreeMap<>(Map.of(BOB, List.of(link(0, first), link(1, second))))));
    bus.pass(Duration.ofSeconds(seconds));
  }

  private static LinkStatus link(int number, LinkState state) {
    return new LinkStatus(
        number,
        "10.0.0.2",
        state,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
