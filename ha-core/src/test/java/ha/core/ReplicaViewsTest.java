package ha.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.OutageReport;
import ha.api.Replica;
import ha.api.ReplicaProblems;
import ha.api.ResourceStatus;
import ha.api.metrics.Metrics;
import ha.core.api.status.DrbdadmFails;
import ha.core.api.whatif.FailoverCheck;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.OutdatedCause;
import ha.model.ledger.ReplicaEvidence;
import ha.model.outage.Outage;
import ha.model.volume.DrbdToolFault;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The reports of two nodes about stale replicas and frozen writes. */
final class ReplicaViewsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final String PRIMARY =
      "role=Primary disk=UpToDate peer=peer,Connected,Secondary,UpToDate";
  private static final String SECONDARY =
      "role=Secondary disk=UpToDate peer=peer,Connected,Primary,UpToDate";
  private static final String ALONE =
      "role=Primary disk=UpToDate peer=peer,Connecting,Unknown,DUnknown";
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [10.0.0.1], fence: [pdu]}
        bob: {links: [10.0.0.2], fence: [pdu]}
      fence-devices: {pdu: {agent: fence_apc}}
      resources:
        web-disk:
          agent: drbd
          with: {resource: web-disk}
          promotable: {clone-max: 2, notify: true, promote-for-migration: true}
          only-on: [alice, bob]
        web: {agent: libvirt, with: {config: /etc/web.xml}, live-migration: true, depends-on: [web-disk]}
        other: {agent: dummy, prefers: {alice: 10}}
      """;

  private final Bus bus = new Bus(YAML, List.of(ALICE, BOB));

  private void startOn(NodeName primary) {
    bus.decider = Scheduler::decide;
    pass(4);
    bus.step(primary, new CoreEvent.AttributeSet("promotion-web-disk", Optional.of("10000")));
    report(primary, PRIMARY);
    report(primary.equals(ALICE) ? BOB : ALICE, SECONDARY);
    pass(20);
    assertThat(replicas()).hasSize(2).allMatch(Replica::isInSync);
  }

  private void pass(int seconds) {
    bus.pass(Duration.ofSeconds(seconds));
  }

  private Instant report(NodeName node, String words) {
    Instant at = bus.core(node).apiView().at();
    bus.step(
        node,
        new CoreEvent.AttributeSet("drbd-web-disk", Optional.of("resource=web-disk " + words)));
    pass(2);
    return at;
  }

  private <A> A ask(Endpoint<?, A> endpoint) {
    return bus.answers(bus.call(ALICE, endpoint, "", "")).getFirst().read(endpoint.answer());
  }

  private void order(Order order) {
    bus.call(ALICE, Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
    pass(2);
  }

  private List<Replica> replicas() {
    return Replica.all(ask(Endpoints.ATTRIBUTES)).getOrDefault("web-disk", List.of());
  }

  private List<Outage> outages() {
    return ask(Endpoints.OUTAGES).outages().stream()
        .map(OutageReport.Item::outage)
        .filter(outage -> outage.service().equals(WEB))
        .toList();
  }

  private String metrics() {
    return Metrics.text(Optional.empty(), ask(Endpoints.METRIC_FACTS), Duration.ZERO);
  }

  private void loseBob() {
    bus.silent.add(BOB);
    pass(4);
  }

  @Test
  void aFailingDrbdadmOnTheSpareNodeIsARisk() {
    startOn(BOB);
    bus.step(ALICE, new CoreEvent.AttributeSet("promotion-web-disk", Optional.of("10000")));
    pass(2);
    assertThat(failover()).doesNotContain("at risk");

    String attribute = DrbdToolFault.attribute(new ResourceId("web-disk"));
    bus.step(ALICE, new CoreEvent.AttributeSet(attribute, Optional.of("Parse error")));
    pass(2);
    assertThat(failover())
        .isEqualTo(
            "failover is at risk: if bob fails, web-disk would stay down: alice cannot promote it:"
                + " Parse error");
    assertThat(ask(Endpoints.STATUS).problems()).anyMatch(one -> one.is(DrbdadmFails.class));
  }

  private String failover() {
    return FailoverCheck.now(bus.core(bus.leader()).apiView(), Scheduler::decide)
        .orElseThrow()
        .summary();
  }

  @Test
  void withoutQuorumOnlyTheLocalReplicaIsKnown() {
    startOn(BOB);
    loseBob();
    report(ALICE, ALONE.replace("Primary", "Secondary"));
    assertThat(replicas())
        .extracting(Replica::role, Replica::isInSync)
        .containsExactly(tuple("Secondary", false), tuple("Unknown", false));
    assertThat(ask(Endpoints.VOLUMES).volumes().getFirst().current()).isEmpty();
    assertThat(ask(Endpoints.STATUS).nodes().getLast().attributes().get("drbd-web-disk"))
        .startsWith("stale=UNREACHABLE");
    assertThat(Replica.lastReported(ask(Endpoints.ATTRIBUTES)).get("web-disk"))
        .extracting(Replica::role)
        .containsExactly("Secondary", "Primary");
  }

  @Test
  void aFreezeIsAnOutageWithoutQuorumAndAfterward() {
    startOn(ALICE);
    loseBob();
    Instant began = report(ALICE, ALONE + " suspended=fencing");
    pass(70);
    ClusterStatus status = ask(Endpoints.STATUS);
    assertThat(status.down())
        .allMatch(ClusterStatus.DownService::needsAction)
        .extracting(down -> down.service().value())
        .containsExactly("web", "web-disk");
    assertThat(status.problems().getFirst().is(ReplicaProblems.WritesFrozen.class)).isTrue();
    assertThat(status.resource(WEB).orElseThrow().instances())
        .singleElement()
        .matches(one -> one.has(ResourceStatus.Caveat.FROZEN));
    assertThat(outages()).singleElement().matches(Outage::ongoing);

    order(new Order.FenceConfirmOrder(BOB, "unplugged"));
    assertOneFreeze(began, report(ALICE, ALONE));
  }

  @Test
  void aFreezeThatEndedWithoutQuorumIsRecordedByTheOtherNode() {
    startOn(BOB);
    loseBob();
    Instant began = report(BOB, ALONE + " suspended=fencing");
    Instant ended = report(BOB, PRIMARY);
    pass(15);
    for (CoreEffect.Fence fence : List.copyOf(bus.fenced)) {
      var failed = new ControllerEvent.FenceProgress.Failed("pdu", "no answer");
      bus.step(
          fence.node().equals(ALICE) ? BOB : ALICE,
          new CoreEvent.FenceProgressed(fence.request(), failed));
    }
    bus.silent.clear();
    pass(10);
    assertOneFreeze(began, ended);
  }

  private void assertOneFreeze(Instant began, Instant ended) {
    assertThat(outages())
        .extracting(Outage::frozen, Outage::began, Outage::ended)
        .containsExactly(tuple(true, began, Optional.of(ended)));
    assertThat(ask(Endpoints.STATUS).down()).isEmpty();
  }

  @Test
  void aHangingDiskIsAProblemAndFreezesOnlyAPrimary() {
    startOn(BOB);
    report(ALICE, SECONDARY + " stalled=disk");
    assertThat(ask(Endpoints.STATUS).errors())
        .singleElement()
        .matches(p -> p.is(ReplicaProblems.DiskNotResponding.class));
    assertThat(outages()).isEmpty();
    assertOneFreeze(report(BOB, PRIMARY + " stalled=peer"), report(BOB, PRIMARY));
  }

  @Test
  void theLossOfAFrozenNodeStartsANewOutage() {
    startOn(BOB);
    report(BOB, PRIMARY + " stalled=disk");
    loseBob();
    assertThat(outages())
        .extracting(Outage::cause, Outage::ongoing)
        .containsExactly(
            tuple(Outage.Cause.WRITES_FROZEN, false), tuple(Outage.Cause.NODE_LOST, true));
  }

  @Test
  void nothingIsKnownInMaintenanceMode() {
    startOn(ALICE);
    report(ALICE, PRIMARY + " suspended=user");
    assertThat(metrics()).contains("ha_cluster_drbd_resources{");
    order(
        new Order.MaintenanceOrder(
            Optional.empty(), Optional.empty(), true, Optional.empty(), "test"));
    assertThat(replicas()).hasSize(2).allMatch(replica -> replica.stale().isPresent());
    assertThat(metrics()).doesNotContain("ha_cluster_drbd_resources{");
    assertThat(outages())
        .singleElement()
        .matches(outage -> !outage.ongoing() && outage.resumedOn().isEmpty());
  }

  @Test
  void aMarkedReplicaIsNotInSyncAndCannotServeAlone() {
    startOn(BOB);
    order(new Order.ReplicaCurrentOrder(new ResourceId("web-disk"), BOB, "test"));
    assertThat(replicas().getFirst().isInSync()).isFalse();
    loseBob();
    report(ALICE, ALONE.replace("Primary", "Secondary"));
    order(new Order.FenceConfirmOrder(BOB, "unplugged"));
    assertThat(ask(Endpoints.STATUS).errors())
        .anyMatch(p -> p.is(ReplicaProblems.AllReplicasMarked.class));
  }

  @Test
  void lostWritesOutlastAResynchronizationUntilTheyAreAccepted() {
    ResourceId disk = new ResourceId("web-disk");
    startOn(ALICE);
    for (OutdatedCause cause : List.of(OutdatedCause.WRITES_LOST, OutdatedCause.UNCLEAN_STOP)) {
      bus.call(
          ALICE,
          Endpoints.FENCE_PEER,
          "",
          Json.text(
              new FencePeerRequest(
                  Optional.of("web-disk"),
                  ALICE,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(cause))));
      pass(2);
    }
    var marks = bus.core(ALICE).apiView().record().outdatedReplicas(disk);
    bus.step(
        ALICE,
        new CoreEvent.AttributeSet(
            ReplicaEvidence.ownAttribute(disk), Optional.of("" + marks.get(ALICE))));
    bus.step(
        BOB,
        new CoreEvent.AttributeSet(
            ReplicaEvidence.peersAttribute(disk), ReplicaEvidence.peersValue(marks)));
    pass(5);
    assertThat(ask(Endpoints.STATUS).errors())
        .anyMatch(p -> p.is(ReplicaProblems.WritesLost.class));

    order(new Order.ReplicaCurrentOrder(disk, ALICE, "checked"));
    assertThat(ask(Endpoints.STATUS).errors()).isEmpty();
  }

  /** The monitors report no degraded result here, as during a live migration. */
  @Test
  void aFailedDiskIsAProblemWithoutAMonitorResult() {
    startOn(ALICE);
    report(BOB, SECONDARY.replace("disk=UpToDate", "disk=0:UpToDate,1:Diskless"));
    FencePeerRequest mark =
        new FencePeerRequest(
            Optional.of("web-disk"),
            BOB,
            Optional.empty(),
            Optional.empty(),
            Optional.of(OutdatedCause.DISK_NOT_CURRENT));
    bus.call(ALICE, Endpoints.FENCE_PEER, "", Json.text(mark));
    pass(2);
    assertThat(ask(Endpoints.STATUS).problems())
        .anyMatch(p -> p.text().startsWith("web-disk is degraded on bob"));

    order(
        new Order.MaintenanceOrder(
            Optional.empty(), Optional.empty(), true, Optional.empty(), "test"));
    assertThat(replicas()).allMatch(replica -> replica.stale().isPresent());
    assertThat(ask(Endpoints.STATUS).problems())
        .anyMatch(p -> p.text().startsWith("web-disk is degraded on bob"));
  }

  @Test
  void aPausedResynchronizationIsAProblem() {
    startOn(ALICE);
    report(
        ALICE,
        "role=Primary disk=UpToDate peer=peer,Connected,Secondary,Inconsistent resync=27"
            + " fault=RESYNC_PAUSED");
    assertThat(ask(Endpoints.STATUS).errors())
        .anyMatch(p -> p.is(ReplicaProblems.ResyncPaused.class));
  }
}
