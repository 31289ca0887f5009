package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.DownService;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.api.status.NodeProblems;
import ha.core.api.view.QuorumProblems;
import ha.core.api.view.QuorumProblems.FencingFailed;
import ha.core.api.view.QuorumProblems.FencingPeer;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.PersistentState;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice in a two-node cluster after a boot, the loss of the peer, or a removal. */
final class TwoNodesAdviceTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [10.0.0.1], fence: [pdu]}
        bob: {links: [10.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_apc}
      resources:
        web: {agent: dummy, prefers: {alice: 100}}
      """;

  private static Bus running(NodeName... up) {
    Bus bus = new Bus(YAML, List.of(up));
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(2));
    return bus;
  }

  private static String ask(Bus bus, Endpoint<?, ?> endpoint, String query) {
    return bus.answers(bus.call(ALICE, endpoint, query, "")).getFirst().body();
  }

  private static ClusterStatus status(Bus bus) {
    return Json.read(ask(bus, Endpoints.STATUS, ""), ClusterStatus.class);
  }

  private static String wayOut(Bus bus) {
    return Fix.text(status(bus).quorum().waiting().orElseThrow().fixes());
  }

  private static void order(Bus bus, Order order) {
    bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    bus.pass(Duration.ofSeconds(2));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void definitionsOnTheDiskAreShownFromTheFirstMoment(long commit) {
    Bus bus = running(ALICE);
    Incarnation incarnation = new Incarnation(2);
    PersistentState empty = PersistentState.fresh(incarnation);
    LedgerEntry applied = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, "root", "");
    List<LogEntry> log = List.of(new LogEntry(1, new Term(1), applied));
    bus.boot(ALICE, incarnation, new PersistentState(empty.meta(), empty.snapshot(), log, commit));

    ClusterStatus beforeAnyTick = status(bus);
    bus.pass(Duration.ofSeconds(1));

    assertThat(List.of(beforeAnyTick, status(bus)))
        .allSatisfy(status -> {
          assertThat(status.cluster()).isEqualTo("test");
          assertThat(status.revision()).isEqualTo(1);
          assertThat(status.resources()).hasSize(1);
          assertThat(status.nodes()).hasSize(2).noneMatch(node -> node.fenceDevices().isEmpty());
          assertThat(status.problems()).noneMatch(p -> p.remedy().contains("quorum force"));
        });
  }

  @Test
  void toLeadAloneIsAdvisedOnlyAfterTheFirstMoments() {
    Bus bus = running(ALICE);
    assertThat(wayOut(bus)).startsWith("wait: this node has just started");
    bus.pass(Duration.ofSeconds(10));
    assertThat(wayOut(bus)).contains("hactl quorum force --off bob");
  }

  @Test
  void aNodeThatBootsAloneAsksForAnAdministratorOnlyAfterTheFirstMoments() {
    Bus bus = running(ALICE);
    assertThat(status(bus).problems().getFirst().requiresAction()).isFalse();
    bus.pass(Duration.ofSeconds(10));
    assertThat(status(bus).problems().getFirst().requiresAction()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theAdvisedCommandAndFenceConfirmRestoreALeader(boolean advised) {
    Bus bus = running(ALICE, BOB);
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(2));
    assertThat(wayOut(bus)).contains("hactl quorum force --off bob --reason");
    order(
        bus,
        advised
            ? new Order.LeadAloneOrder(List.of(BOB), "burnt")
            : new Order.FenceConfirmOrder(BOB, "burnt"));
    assertThat(status(bus).leader()).contains(ALICE);
  }

  @Test
  void aPeerWhoseLinksAreUpIsNotToBeDeclaredOff() {
    Bus bus = running(ALICE, BOB);
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(2));
    bus.step(
        ALICE,
        TroubledClusters.links(
            TroubledClusters.link(
                NodeStatus.LinkState.UP, Optional.empty(), Optional.empty(), Optional.empty())));
    assertThat(wayOut(bus)).startsWith("wait: bob is running");
  }

  @Test
  void theSurvivorReportsTheOutageAndNeedsActionOnceTheFenceDeviceFails() {
    Bus bus = running(ALICE, BOB);
    order(bus, new Order.StandbyOrder(ALICE, true, Optional.empty(), ""));
    bus.pass(Duration.ofSeconds(10));
    Instant lost = status(bus).at();
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(3));

    ClusterStatus fencing = status(bus);
    assertThat(fencing.problems()).singleElement().matches(p -> p.is(FencingPeer.class));
    assertThat(fencing.node(BOB).orElseThrow().since().orElseThrow())
        .isBetween(lost.minusSeconds(1), lost.plusSeconds(1));
    assertThat(fencing.down())
        .singleElement()
        .satisfies(down -> {
          assertThat(down.text()).isEqualTo("web is down (last ran on bob)");
          assertThat(down.since().orElseThrow())
              .isBetween(lost.minusSeconds(1), lost.plusSeconds(1));
          assertThat(down.needsAction()).isFalse();
        });

    var attempt = new FenceCheckResult(ALICE, new DeviceId("pdu"), BOB, false, lost, "no answer");
    bus.step(ALICE, new CoreEvent.AttributeSet(attempt.attribute(), Optional.of(attempt.value())));

    ClusterStatus failed = status(bus);
    assertThat(failed.errors())
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.text()).isEqualTo("fencing of bob with pdu failed: no answer");
          assertThat(problem.needsAction()).contains(true);
          assertThat(problem.fixes().getFirst()).isEqualTo(QuorumProblems.forceQuorum(BOB));
        });
    assertThat(failed.down()).singleElement().matches(DownService::needsAction);
  }

  @Test
  void aFailedFenceOfARunningPeerDoesNotSuggestToConfirmIt() {
    Bus bus = running(ALICE, BOB);
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(2));
    var failure = new FenceProgress.Failed("pdu", "no answer");
    bus.step(ALICE, new CoreEvent.FenceProgressed(bus.fenced.getLast().request(), failure));
    assertThat(status(bus).errors()).singleElement().matches(p -> p.is(FencingFailed.class));

    for (var link :
        List.of(
            TroubledClusters.link(NodeStatus.LinkState.DOWN, NodeStatus.OneWay.ONLY_FROM_IT),
            TroubledClusters.link(
                NodeStatus.LinkState.UP, Optional.empty(), Optional.empty(), Optional.empty()))) {
      bus.step(ALICE, TroubledClusters.links(link));
      assertThat(status(bus).errors())
          .singleElement()
          .satisfies(
              p -> assertThat(p.fixes()).isNotEmpty().allMatch(fix -> fix.command().isEmpty()));
    }
  }

  @Test
  void theStatusHasTheAttributesOfANodeButNotTheInternalOnes() {
    Bus bus = running(ALICE, BOB);
    bus.step(BOB, new CoreEvent.AttributeSet("connectivity", Optional.of("2")));
    bus.step(BOB, new CoreEvent.AttributeSet("#installed", Optional.of("9")));
    bus.pass(Duration.ofSeconds(1));

    assertThat(status(bus).node(BOB).orElseThrow().attributes())
        .containsExactly(Map.entry("connectivity", "2"));
  }

  @Test
  void aDowngradeAfterTheFormatWasRaisedIsReported() {
    Bus bus = running(ALICE, BOB);
    bus.step(ALICE, new CoreEvent.AttributeSet("#installed", Optional.of("2.0.1")));
    bus.step(BOB, new CoreEvent.AttributeSet("#installed", Optional.of("1.2.0")));
    bus.pass(Duration.ofSeconds(1));

    assertThat(status(bus).problems())
        .filteredOn(problem -> problem.is(NodeProblems.InstalledVersionTooOld.class))
        .extracting(problem -> problem.node().orElseThrow())
        .containsExactly(BOB);
  }

  @Test
  void completedMoveIsNotExplainedAsPending() {
    Bus bus = running(ALICE, BOB);
    assertThat(explained(bus, "alice").places())
        .extracting(Answer.Place::verdict)
        .containsExactly(Answer.Verdict.HERE);

    order(bus, new Order.StandbyOrder(ALICE, true, Optional.empty(), ""));

    assertThat(explained(bus, "alice").places()).isEmpty();
    assertThat(explained(bus, "bob").places())
        .containsExactly(new Answer.Place("web", Answer.Verdict.HERE, List.of()));
    assertThat(explained(bus, "web").headline()).doesNotContain("about to");
  }

  private static Answer explained(Bus bus, String name) {
    String body = ask(bus, Endpoints.EXPLAIN, "resource=" + name);
    return Json.read(body, Explanation.class).answers().getFirst();
  }
}
