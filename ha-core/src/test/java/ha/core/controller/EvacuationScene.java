package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.MetricFacts;
import ha.api.NodeHardware.Source;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.core.api.request.OperatorRequestHandler;
import ha.core.api.status.SensorReport;
import ha.core.api.status.StatusBuilder;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.Now;
import ha.core.evacuation.Evacuator;
import ha.membership.agreement.Build;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.ledger.LedgerEntry;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Two controllers with the real scheduler and evacuation check, in virtual time. */
final class EvacuationScene {
  private static final String CLUSTER =
      """
      cluster: {name: test, evacuation: true, hardware-interval: 1s, evacuation-delay: 10s}
      nodes:
        alice: {links: [127.0.0.1], fence: [a], utilization: {memory: 100}}
        bob: {links: [127.0.0.2], fence: [b], utilization: {memory: 100}}
      fence-devices:
        a: {agent: ipmi, address: 127.0.1.1, user: ha, password-file: a}
        b: {agent: ipmi, address: 127.0.1.2, user: ha, password-file: b}
      resources:
      """;

  final ConnectedControllers cluster;
  PlanSummary preview = PlanSummary.EMPTY;
  final SortedMap<NodeName, List<NodeStatus.LinkStatus>> links = new TreeMap<>();
  private final Evacuator evacuator = new Evacuator(Scheduler::decide, _ -> preview);
  private NodeName leader = ALICE;
  private String yaml;

  EvacuationScene(String resources) {
    yaml = CLUSTER + resources;
    cluster = new ConnectedControllers(yaml, List.of(ALICE, BOB));
    for (NodeName node : List.of(ALICE, BOB)) {
      powerSupply(node, Condition.OK);
      report(node, Source.KERNEL, SensorReport.of(List.of()));
      attribute(node, "promotion-disk", "10000");
    }
    lead(ALICE, BOB);
    run(1);
    cluster.story.clear();
  }

  /** A VM that can migrate and that prefers alice. */
  static String vm(String name, String more) {
    return "  %s: {agent: xen, with: {config: /etc/xen/%s.cfg}, live-migration: true, prefers: {alice: 50}, utilization: {memory: 30}, operations: {migrate_to: {on-fail: stay}}%s}\n"
        .formatted(name, name, more);
  }

  void lead(NodeName first, NodeName... others) {
    leader = first;
    cluster.lead(first, others);
  }

  void reconfigure(String from, String to) {
    assertThat(yaml).contains(from);
    yaml = yaml.replace(from, to);
    commit(new LedgerEntry.DefinitionsApplied(cluster.wall(), yaml, "root@alice", ""));
  }

  void commit(LedgerEntry entry) {
    cluster.commit(entry);
    cluster.settle();
  }

  void order(Order order) throws Refusal {
    new OperatorRequestHandler(view(), view().requireLeader(), "root@alice")
        .handle(order)
        .entries()
        .forEach(this::commit);
  }

  void powerSupply(NodeName node, Condition condition) {
    report(node, Source.BMC, reading(Component.POWER_SUPPLY, "PSU 2", condition));
  }

  static SensorReport reading(Component kind, String name, Condition condition) {
    return SensorReport.of(List.of(new SensorReading(kind, name, condition, "", Optional.empty())));
  }

  void report(NodeName node, Source source, SensorReport report) {
    NodeName peer = node.equals(ALICE) ? BOB : ALICE;
    attribute(
        source == Source.BMC ? peer : node, SensorReport.attribute(node, source), report.write());
  }

  void attribute(NodeName node, String name, String value) {
    cluster.step(node, new CoreEvent.AttributeSet(name, Optional.of(value)));
    cluster.settle();
  }

  void run(int seconds) {
    for (int i = 0; i < seconds; i += 2) {
      deliver(check());
    }
  }

  /** Runs until a check decides on a move, and returns that result without delivering it. */
  List<CoreEvent> runUntilDecided() {
    for (int i = 0; i < 20; i++) {
      List<CoreEvent> events = check();
      if (events.getFirst() instanceof CoreEvent.EvacuationDecided decided
          && decided.entries().stream().anyMatch(LedgerEntry.OverrideSet.class::isInstance)) {
        return events;
      }
      deliver(events);
    }
    throw new AssertionError("no move: " + problems());
  }

  private List<CoreEvent> check() {
    cluster.pass(Duration.ofSeconds(2));
    return evacuator.check(view(), new MonoTime(cluster.nanos()));
  }

  void deliver(List<CoreEvent> events) {
    events.forEach(event -> cluster.step(leader, (ControllerEvent) event));
    cluster.settle();
  }

  /** The operations that move or interrupt a service, since the last call. */
  List<String> operations() {
    List<String> all =
        cluster.story.stream()
            .map(ConnectedControllers.Happening::text)
            .filter(text -> text.matches("(start|stop|migrate_to|promote|demote) .*"))
            .toList();
    cluster.story.clear();
    return all;
  }

  String problems() {
    return new StatusBuilder(view())
        .problems().stream()
            .map(problem -> "[" + problem.code().orElseThrow().value() + "] " + problem.text())
            .collect(Collectors.joining("\n"));
  }

  ClusterStatus status() {
    return ClusterVerdict.status(view(), MoveForecast.of(view(), Scheduler::decide));
  }

  ApiView view() {
    Controller node = cluster.node(leader);
    return new ApiView(
        cluster.wall(),
        leader,
        node.record(),
        node.definitions(),
        node.term(),
        node.leader(),
        node.leaderView(new Now(new MonoTime(cluster.nanos()), cluster.wall(), true, false)),
        node.report(),
        new ClusterStatus.QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
        links,
        new TreeMap<>(),
        Build.NEWEST,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }
}
