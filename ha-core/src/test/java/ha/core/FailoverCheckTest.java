package ha.core;

import static ha.core.ReadyPair.ALICE;
import static ha.core.ReadyPair.BOB;
import static ha.core.ReadyPair.CLUSTER;
import static ha.core.ReadyPair.running;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.Survival;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.WhatIfAnswer;
import ha.api.WhatIfRequest;
import ha.core.api.InlineVmSamples;
import ha.core.api.status.DuplicateHostUuid;
import ha.core.api.status.StatusBuilder;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.api.whatif.FailoverCheck;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.DiskOverlay;
import ha.model.ledger.LastingAttributes;
import ha.model.vm.HostReport;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** "Would the services survive the loss of a node now?", with the real policy engine. */
final class FailoverCheckTest {
  private static final String DB =
      "  db: {agent: dummy, utilization: {memory: 60}, prefers: {alice: 100}%s}\n";

  private static FailoverReadiness check(Bus bus) {
    return FailoverCheck.now(bus.core(bus.leader()).apiView(), Scheduler::decide).orElseThrow();
  }

  private static <A> A ask(Bus bus, Endpoint<?, A> endpoint, Record request, Class<A> answer) {
    ApiReply reply =
        bus.answers(bus.call(bus.leader(), endpoint, "", Json.text(request))).getFirst();
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return Json.read(reply.body(), answer);
  }

  @Test
  void isReadyIfEverythingFitsOnOneNode() {
    assertThat(check(running(CLUSTER)).summary())
        .isEqualTo("failover is ready: the services would survive the loss of any one node");
  }

  @Test
  void anEarlierResultIsNotReadyDuringAMigration() {
    FailoverReadiness ready = check(running(CLUSTER));
    var queued = new VmMigration(new ResourceId("web"), BOB, ALICE, MigrationPhase.QUEUED, true);

    assertThat(FailoverCheck.during(List.of(queued), ready)).isEqualTo(ready);
    assertThat(FailoverCheck.during(List.of(queued.in(MigrationPhase.SENDING)), ready).summary())
        .isEqualTo("failover is not verified: web is migrating");
  }

  @Test
  void countsMemoryEvenIfThePlacementDoesNot() {
    FailoverReadiness readiness = check(running(CLUSTER + DB.formatted("")));
    assertThat(readiness.verdict()).isEqualTo(Survival.AT_RISK);
    assertThat(readiness.summary()).contains("would stay down", "memory");
  }

  @Test
  void aNegativePriorityMayStayDown() {
    assertThat(check(running(CLUSTER + DB.formatted(", priority: -1"))).summary())
        .startsWith("failover is ready")
        .contains("except db");
  }

  @Test
  void aResourceThatIsTiedToOneNodeMayStayDown() {
    assertThat(check(running(CLUSTER + "  local: {agent: dummy, only-on: bob}\n")).summary())
        .startsWith("failover is ready")
        .contains("except local");
  }

  @Test
  void aFailingFenceDeviceIsARisk() {
    Bus bus = running(CLUSTER);
    FenceCheckResult failed =
        new FenceCheckResult(ALICE, new DeviceId("pdu"), BOB, false, Instant.EPOCH, "no answer");
    bus.step(ALICE, new CoreEvent.AttributeSet(failed.attribute(), Optional.of(failed.value())));
    bus.pass(Duration.ofSeconds(2));
    assertThat(check(bus).summary())
        .startsWith("failover is at risk: if bob fails, web would stay down")
        .contains("cannot be fenced");
  }

  @Test
  void applyWarnsButDoesNotRefuse() {
    ApplyRequest request =
        new ApplyRequest("cluster.yaml", CLUSTER + DB.formatted(""), true, Optional.empty(), "");
    ApplyAnswer answer = ask(running(CLUSTER), Endpoints.APPLY, request, ApplyAnswer.class);
    assertThat(answer.valid()).isTrue();
    assertThat(answer.plan().warnings())
        .isNotEmpty()
        .allMatch(warning -> warning.startsWith("after this change, if "));
  }

  @Test
  void standbyWarnsThatNoNodeIsLeft() {
    OrderRequest standby =
        new OrderRequest(new Order.StandbyOrder(BOB, true, Optional.empty(), ""));
    assertThat(ask(running(CLUSTER), Endpoints.PREVIEW, standby, PlanSummary.class).warnings())
        .singleElement()
        .asString()
        .startsWith("after this change, if alice fails, web would stay down");
  }

  private static void report(Bus bus, NodeName node, String name, String value) {
    bus.step(node, new CoreEvent.AttributeSet(name, Optional.of(value)));
    bus.pass(Duration.ofSeconds(2));
  }

  @Test
  void usesTheReportsOfTheSpareNode() {
    Bus bus = running(InlineVmSamples.yaml("libvirt"));
    report(bus, ALICE, "utilization-memory-web", "4294967296");
    assertThat(check(bus).verdict()).isEqualTo(Survival.UNKNOWN);
    report(bus, BOB, HostReport.MEMORY, "4000");
    assertThat(check(bus).summary())
        .contains("web would stay down", "needs 4096 MiB", "only 4000 MiB");
    report(bus, BOB, HostReport.MEMORY, "4096");
    assertThat(check(bus).verdict()).isEqualTo(Survival.READY);
    report(
        bus,
        ALICE,
        LastingAttributes.named(DiskOverlay.attribute(new ResourceId("web"))),
        DiskOverlay.encode(List.of(new DiskOverlay(ALICE, "", "/dev/drbd100", "/backup"))));
    assertThat(check(bus).summary()).contains("would stay down", "overlay on alice");
    report(bus, BOB, "#cannot-run/web", "no ISO");
    assertThat(check(bus).summary()).endsWith("it cannot run on bob: no ISO");
    assertThat(
            ask(bus, Endpoints.WHAT_IF, new WhatIfRequest(List.of(ALICE)), WhatIfAnswer.class)
                .summary())
        .contains("web is down");
  }

  @Test
  void aPassedThroughDeviceIsNotVerified() {
    Bus bus = running(InlineVmSamples.yaml("libvirt"));
    report(bus, ALICE, "utilization-memory-web", "4294967296");
    report(bus, BOB, HostReport.MEMORY, "4096");
    report(bus, ALICE, HostReport.hostDevice(new ResourceId("web")), "true");
    ApiView view = bus.core(bus.leader()).apiView();
    assertThat(
            ClusterVerdict.status(view, MoveForecast.of(view, Scheduler::decide))
                .failover()
                .orElseThrow()
                .summary())
        .startsWith("failover is not verified")
        .contains("web needs a passed-through device");
  }

  @Test
  void isNotReadyWithoutASpareNode() {
    Bus bus = running(CLUSTER);
    for (NodeName node : List.of(ALICE, BOB)) {
      bus.call(
          bus.leader(),
          Endpoints.ORDER,
          "",
          Json.text(new OrderRequest(new Order.StandbyOrder(node, true, Optional.empty(), ""))));
      bus.pass(Duration.ofSeconds(2));
    }
    assertThat(check(bus).summary()).startsWith("failover is at risk: there is no spare node");
  }

  @Test
  void warnsOfEqualHostUuids() {
    Bus bus = running(CLUSTER);
    report(bus, ALICE, HostReport.UUID, "03000200-0400-0500-0006-000700080009");
    report(bus, BOB, HostReport.UUID, "03000200-0400-0500-0006-000700080009");
    assertThat(new StatusBuilder(bus.core(bus.leader()).apiView()).build().problems())
        .anyMatch(problem -> problem.is(DuplicateHostUuid.class));
  }
}
