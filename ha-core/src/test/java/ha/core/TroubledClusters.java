package ha.core;

import ha.api.ApiError;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.api.NodeStatus.OneWay;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.StatusProblem;
import ha.core.call.ApiReply;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Verdict;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Drives clusters into faults, and collects their messages with the suggested fixes. */
final class TroubledClusters {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final String TWO =
      """
      cluster: {name: test, placement-strategy: utilization}
      nodes:
        alice: {links: [10.0.0.1, 10.1.0.1], fence: [pdu], utilization: {memory: 8}}
        bob: {links: [10.0.0.2, 10.1.0.2], fence: [pdu], utilization: {memory: 8}}
      fence-devices:
        pdu: {agent: fence_apc}
      resources:
        web: {agent: dummy}
      """;
  private static final String THREE =
      TWO.replace(
          "fence-devices:", "  carol: {links: [10.0.0.3, 10.1.0.3], fence: [pdu]}\nfence-devices:");

  /** Resources that are each kept off a node for a different reason. */
  private static final String KEPT_AWAY =
      """
        banned: {agent: dummy, avoids: {alice: never}}
        off: {agent: dummy, target-role: stopped}
        with-off: {agent: dummy}
        after-off: {agent: dummy}
        apart: {agent: dummy}
        ticketed: {agent: dummy}
        huge: {agent: dummy, utilization: {memory: 64}}
        untouched: {agent: dummy, maintenance: true}
        sick: {agent: dummy, avoids: {bob: never}}
        stuck: {agent: dummy, operations: {stop: {on-fail: block}}}
        volume: {agent: stateful, promotable: true}
        writer: {agent: dummy}
      constraints:
        - together: [with-off, off]
        - order: [off, after-off]
        - apart: [apart, web]
        - {ticket: north, resources: [ticketed]}
        - together: [writer, volume.promoted]
      """;

  private final Map<String, String> said = new LinkedHashMap<>();

  /** The status messages while this node may not act. */
  static Map<String, String> nobodyLeads() {
    TroubledClusters all = new TroubledClusters();
    Bus oneOfTwo = aloneForAWhile();
    all.status(oneOfTwo);
    oneOfTwo.step(ALICE, links(link(LinkState.DOWN, OneWay.ONLY_FROM_IT)));
    all.status(oneOfTwo);
    oneOfTwo.step(ALICE, links(link(LinkState.DOWN, OneWay.ONLY_TO_IT)));
    all.status(oneOfTwo);
    all.status(cluster(THREE, ALICE));
    all.status(cluster(THREE, ALICE, BOB));

    Bus two = cluster(TWO, ALICE, BOB);
    two.silent.add(BOB);
    two.pass(Duration.ofSeconds(2));
    all.status(two);
    fence(two, ALICE, new FenceProgress.Failed("pdu", "10.0.9.1 does not answer"));
    all.status(two);
    return all.said;
  }

  /** The status messages about nodes, links and fence devices. */
  static Map<String, String> nodes() {
    TroubledClusters all = new TroubledClusters();
    Bus bus = cluster(THREE, ALICE, BOB, CAROL);
    NodeName leader = bus.leader();
    bus.silent.add(CAROL);
    bus.pass(Duration.ofSeconds(2));
    all.status(bus);
    fence(bus, leader, new FenceProgress.Failed("pdu", "10.0.9.1 does not answer"));
    // Another member becomes the leader and retries the fence.
    bus.pass(Duration.ofSeconds(1));
    leader = bus.leader();
    all.status(bus);
    fence(
        bus,
        leader,
        new FenceProgress.OffConfirmed(
            "pdu", "read back", bus.fenced.getLast().incarnation(), true));
    all.status(bus);
    fence(bus, leader, new FenceProgress.OnEnded(false, "no answer"));
    all.status(bus);
    all.status(poweredOnAgain());

    Bus well = cluster(THREE, ALICE, BOB, CAROL);
    FenceCheckResult proof =
        new FenceCheckResult(
            ALICE, new DeviceId("pdu"), BOB, false, Instant.EPOCH, "BAD_PASSWORD (refused)");
    well.step(ALICE, new CoreEvent.AttributeSet(proof.attribute(), Optional.of(proof.value())));
    well.pass(Duration.ofSeconds(1));
    LinkStatus up = link(LinkState.UP, Optional.empty(), Optional.empty(), Optional.empty());
    well.step(
        well.leader(),
        links(
            up,
            link(LinkState.DOWN, Optional.empty(), Optional.empty(), Optional.empty()),
            link(LinkState.UP, Optional.empty(), Optional.of(1280), Optional.empty()),
            link(LinkState.UP, Optional.empty(), Optional.empty(), Optional.of(30))));
    all.status(well);

    Bus grown = cluster(TWO, ALICE, BOB);
    ApplyRequest three = new ApplyRequest("ha.yaml", THREE, false, Optional.empty(), "");
    ask(grown, Endpoints.APPLY, "", Json.text(three));
    grown.pass(Duration.ofSeconds(1));
    all.status(grown);
    return all.said;
  }

  /** The status messages about resources. */
  static Map<String, String> resources() {
    TroubledClusters all = new TroubledClusters();
    all.status(keptAway());
    return all.said;
  }

  /** The messages of {@code hactl explain} about nodes that cannot run a resource. */
  static Map<String, String> explanations() {
    TroubledClusters all = new TroubledClusters();
    Bus bus = keptAway();
    for (String resource :
        List.of(
            "banned",
            "off",
            "with-off",
            "after-off",
            "apart",
            "ticketed",
            "huge",
            "untouched",
            "sick",
            "stuck",
            "volume",
            "writer")) {
      all.explain(bus, resource);
    }
    order(bus, new Order.StandbyOrder(BOB, true, Optional.empty(), "new disk"));
    bus.pass(Duration.ofSeconds(1));
    all.explain(bus, "web");
    return all.said;
  }

  /** The messages for refused requests. */
  static Map<String, String> refusals() {
    TroubledClusters all = new TroubledClusters();
    Bus bus = keptAway();
    ResourceId web = new ResourceId("web");
    all.refused(order(bus, new Order.FenceConfirmOrder(BOB, "")));
    all.refused(order(bus, new Order.LeadAloneOrder(List.of(BOB), "")));
    order(bus, new Order.StandbyOrder(BOB, true, Optional.empty(), "new disk"));
    bus.pass(Duration.ofSeconds(1));
    all.refused(order(bus, new Order.MigrateOrder(web, Optional.of(BOB), Optional.empty(), "")));
    all.refused(
        order(
            bus,
            new Order.MigrateOrder(new ResourceId("off"), Optional.empty(), Optional.empty(), "")));

    Bus alone = aloneForAWhile();
    all.refused(order(alone, new Order.RestartOrder(web, "")));
    alone.step(ALICE, links(link(LinkState.DOWN, OneWay.ONLY_FROM_IT)));
    all.refused(order(alone, new Order.LeadAloneOrder(List.of(BOB), "")));
    Bus minority = cluster(THREE, ALICE, BOB, CAROL);
    minority.silent.addAll(List.of(BOB, CAROL));
    minority.pass(Duration.ofSeconds(2));
    all.refused(order(minority, new Order.LeadAloneOrder(List.of(BOB, CAROL), "")));
    return all.said;
  }

  private static Bus cluster(String yaml, NodeName... up) {
    Bus bus = new Bus(yaml, List.of(up));
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    bus.pass(Duration.ofSeconds(2));
    return bus;
  }

  private static Bus poweredOnAgain() {
    Bus bus = cluster(THREE, ALICE, BOB, CAROL);
    bus.silent.add(CAROL);
    bus.pass(Duration.ofSeconds(2));
    var incarnation = bus.fenced.getLast().incarnation();
    fence(bus, bus.leader(), new FenceProgress.OffConfirmed("pdu", "read back", incarnation, true));
    fence(bus, bus.leader(), new FenceProgress.OnEnded(true, "on"));
    return bus;
  }

  private static Bus aloneForAWhile() {
    Bus bus = cluster(TWO, ALICE);
    bus.pass(Duration.ofSeconds(10));
    return bus;
  }

  private static Bus keptAway() {
    Bus bus = new Bus(TWO + KEPT_AWAY, List.of(ALICE, BOB));
    bus.decider = Scheduler::decide;
    bus.imagining = Scheduler::decide;
    for (NodeName node : List.of(ALICE, BOB)) {
      bus.failing.put("start sick@" + node, "port 80 is taken");
      bus.failing.put("stop stuck@" + node, "umount: target is busy");
    }
    bus.pass(Duration.ofSeconds(3));
    ResourceId stuck = new ResourceId("stuck");
    order(bus, new Order.TargetRoleOrder(stuck, Role.STOPPED, Optional.empty(), ""));
    bus.pass(Duration.ofSeconds(2));
    return bus;
  }

  private static void fence(Bus bus, NodeName by, FenceProgress progress) {
    bus.step(by, new CoreEvent.FenceProgressed(bus.fenced.getLast().request(), progress));
    bus.pass(Duration.ofMillis(500));
  }

  static LinkStatus link(LinkState state, OneWay way) {
    return link(state, Optional.of(way), Optional.empty(), Optional.empty());
  }

  static LinkStatus link(
      LinkState state, Optional<OneWay> way, Optional<Integer> longest, Optional<Integer> lost) {
    return new LinkStatus(
        0,
        "10.0.0.2",
        state,
        Optional.empty(),
        Optional.of(7805),
        way,
        longest,
        lost,
        Optional.empty(),
        Optional.empty());
  }

  static CoreEvent links(LinkStatus... toBob) {
    return new CoreEvent.LinkStatesChanged(new TreeMap<>(Map.of(BOB, List.of(toBob))));
  }

  private static ApiReply order(Bus bus, Order order) {
    return ask(bus, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
  }

  private static ApiReply ask(Bus bus, Endpoint<?, ?> endpoint, String query, String body) {
    return bus.answers(bus.call(ALICE, endpoint, query, body)).getFirst();
  }

  private void status(Bus bus) {
    for (StatusProblem problem :
        Json.read(ask(bus, Endpoints.STATUS, "", "").body(), ClusterStatus.class).problems()) {
      String next = (problem.requiresAction() ? "(needs action) " : "") + problem.next();
      said.putIfAbsent(
          "[" + problem.code().orElseThrow() + "] " + problem.text(),
          MessagesTest.line("next", next) + MessagesTest.line("do", problem.remedy()));
    }
  }

  private void explain(Bus bus, String resource) {
    ApiReply reply = ask(bus, Endpoints.EXPLAIN, "resource=" + resource, "");
    for (Answer answer : Json.read(reply.body(), Explanation.class).answers()) {
      answer.causes().forEach(this::take);
      answer.places().stream()
          .filter(place -> place.verdict() == Verdict.NO)
          .forEach(place -> place.causes().forEach(this::take));
    }
  }

  private void take(Cause cause) {
    said.putIfAbsent(
        cause.text(),
        cause.remedies().stream()
            .map(r -> MessagesTest.line("do", r.text()))
            .collect(Collectors.joining()));
  }

  private void refused(ApiReply reply) {
    ApiError error = Json.read(reply.body(), ApiError.class);
    said.putIfAbsent(
        error.message() + error.code().map(code -> " [" + code + "]").orElse(""),
        MessagesTest.line("do", error.remedy()));
  }
}
