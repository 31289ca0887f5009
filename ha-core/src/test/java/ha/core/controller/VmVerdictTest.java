package ha.core.controller;

import static ha.api.VerdictQuestion.ALERTS;
import static ha.api.VerdictQuestion.FAILOVER;
import static ha.api.VerdictQuestion.MIGRATION;
import static ha.api.VerdictQuestion.NETWORK;
import static ha.api.VerdictQuestion.RESTORE;
import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.Survival;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Refusal;
import ha.api.VerdictAnswer;
import ha.api.VerdictQuestion;
import ha.api.VerdictResult;
import ha.api.WhatIfRequest;
import ha.core.api.request.OperatorRequestHandler;
import ha.core.api.request.PromisedMigrations;
import ha.core.api.status.AlertFailures;
import ha.core.api.status.VolumeHeldOpen;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.LiveMoves;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.api.whatif.WhatIfHandler;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.PendingHostChecks;
import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.core.identity.SharedEvidence;
import ha.jobs.MovePlanner;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.RehearsalResult;
import ha.model.json.Json;
import ha.model.ledger.FenceDiskAccess;
import ha.model.ledger.NetworkProbeReport;
import ha.model.ledger.Rehearsals;
import ha.model.ledger.SelinuxMode;
import ha.model.ledger.ToolEvidence;
import ha.model.ownership.LostFlushes;
import ha.model.vm.UplinkReport;
import ha.model.volume.DrbdToolFault;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdict with the real scheduler. The VM web runs on alice, and mail on bob. */
final class VmVerdictTest {
  private static final ResourceId MAIL = new ResourceId("mail");

  private final EvacuationScene scene =
      new EvacuationScene(
          "  disk: {agent: drbd, with: {resource: r0}, promotable: {promote-for-migration: true,"
              + " notify: true}}\n"
              + EvacuationScene.vm("web", ", depends-on: disk")
              + EvacuationScene.vm("mail", "").replace("alice", "bob"));
  private final Instant fenceChecked =
      scene.cluster.wall().minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);

  VmVerdictTest() {
    scene.attribute(
        ALICE, "drbd-disk", "role=Primary disk=UpToDate peer=peer,Connected,Secondary,UpToDate");
    scene.attribute(
        BOB, "drbd-disk", "role=Secondary disk=UpToDate peer=peer,Connected,Primary,UpToDate");
    for (NodeName node : List.of(ALICE, BOB)) {
      for (ToolEvidence tool : ToolEvidence.values()) {
        checked(node, tool, Duration.ZERO);
      }
      fenceCheck(node, true);
      fenceEvidence(node, LevelEvidence.ASSUMED.tested());
      pending(node);
      publish(
          node,
          UplinkReport.EMPTY
              .withVm(WEB, List.of("br0"))
              .withVm(MAIL, List.of("virbr0"))
              .withUp("br0"));
    }
    packets(true);
  }

  private static NodeName peer(NodeName node) {
    return node.equals(ALICE) ? BOB : ALICE;
  }

  private void checked(NodeName node, ToolEvidence tool, Duration ago) {
    scene.attribute(
        node, tool.attribute(), Long.toString(scene.cluster.wall().minus(ago).getEpochSecond()));
  }

  private void pending(NodeName node, HostProblem.Kind... checks) {
    scene.attribute(
        node, PendingHostChecks.ATTRIBUTE, new PendingHostChecks(List.of(checks)).write());
  }

  private void fenceCheck(NodeName target, boolean good) {
    var result =
        new FenceCheckResult(
            peer(target),
            new DeviceId(target.value().substring(0, 1)),
            target,
            good,
            fenceChecked,
            "detail");
    scene.attribute(result.by(), result.attribute(), result.value());
  }

  private void fenceEvidence(NodeName node, LevelEvidence evidence) {
    PowerLevel level = PowerLevel.of(scene.view().definitions().orElseThrow(), node).getFirst();
    scene.attribute(node, SharedEvidence.attribute(level), Json.text(evidence));
  }

  private void publish(NodeName node, UplinkReport report) {
    report.attributes().forEach((name, value) -> scene.attribute(node, name, value));
  }

  private void packets(boolean pass) {
    for (NodeName node : List.of(ALICE, BOB)) {
      List<NodeName> peers = List.of(peer(node));
      var report =
          new NetworkProbeReport(
              1, pass ? peers : List.of(), pass ? List.of() : peers, scene.cluster.wall(), 1500);
      scene.attribute(node, NetworkProbeReport.attribute("br0"), Json.text(report));
      scene.attribute(node, NetworkProbeReport.reachedAttribute("br0"), peer(node).value());
    }
  }

  private VerdictAnswer answer(ResourceId vm, VerdictQuestion question) {
    return scene.status().protection().orElseThrow().of(vm).orElseThrow().answer(question);
  }

  private void assertAnswer(ResourceId vm, VerdictQuestion question, String expected) {
    VerdictAnswer answer = answer(vm, question);
    assertThat(
            answer.result()
                + answer.reasons().stream()
                    .map(reason -> " " + reason.code().value())
                    .collect(Collectors.joining()))
        .as("%s", answer)
        .isEqualTo(expected);
    assertThat(answer.checked().isPresent()).isEqualTo(answer.result() == VerdictResult.YES);
    assertThat(answer.reasons())
        .noneMatch(reason -> answer.result() == VerdictResult.NO && reason.fixes().isEmpty());
  }

  private FailoverReadiness headline() {
    return scene.status().failover().orElseThrow();
  }

  private LiveMoves moves() {
    return new LiveMoves(scene.view(), scene.view().definitions().orElseThrow(), Scheduler::decide);
  }

  @Test
  void aYesIsAsOldAsItsOldestEvidence() {
    assertAnswer(WEB, FAILOVER, "YES");
    assertThat(answer(WEB, FAILOVER).checked()).contains(fenceChecked);
    assertAnswer(WEB, NETWORK, "YES");
    assertThat(headline().verdict()).isEqualTo(Survival.READY);
    assertThat(moves().hasPendingChecks()).isFalse();
  }

  @Test
  void aFenceCountsOnlyAfterItHasBeenSeenToWork() {
    for (LevelEvidence evidence :
        List.of(LevelEvidence.ASSUMED, LevelEvidence.ASSUMED.guidMatched())) {
      fenceEvidence(ALICE, evidence);
      assertAnswer(WEB, FAILOVER, "NOT_VERIFIED fencing-not-tested");
      assertAnswer(MAIL, FAILOVER, "YES");
    }
  }

  @Test
  void anIncompleteSetupIsNoProblemAndStopsNoJob() throws Refusal {
    fenceEvidence(BOB, LevelEvidence.ASSUMED);
    assertAnswer(WEB, MIGRATION, "NOT_VERIFIED check-not-possible");
    assertAnswer(MAIL, NETWORK, "NOT_VERIFIED network-not-verified");
    assertAnswer(WEB, RESTORE, "NO vm-not-backed-up");
    assertAnswer(WEB, ALERTS, "NO alert-recipient-missing");
    assertThat(scene.status().protection().orElseThrow().advice())
        .map(one -> one.code().value())
        .containsOnly("fencing-not-tested", "fence-shares-power");
    assertThat(scene.problems()).isEmpty();
    assertThat(moves().faults()).isEmpty();
    assertThat(moves().checked(Map.of(WEB, BOB))).containsOnlyKeys(WEB);
  }

  @ParameterizedTest
  @EnumSource(names = {"DRBD_TOOLS", "VM_START"})
  void aCheckThatNoLongerRunsProvesNothing(ToolEvidence tool) {
    checked(BOB, tool, Duration.ofHours(1));
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED check-pending");
    assertAnswer(MAIL, FAILOVER, "YES");
    assertThat(headline().summary()).startsWith("failover is not verified: bob has not checked");
    assertThat(headline().losses())
        .as("the doctor's exit code")
        .allMatch(loss -> loss.verdict() == Survival.READY);
    assertThat(moves().hasPendingChecks()).isTrue();
  }

  @Test
  void aHostCheckThatHasNotRunProvesNothing() {
    pending(BOB, HostProblem.Kind.TEST_VM, HostProblem.Kind.BACKUP_ACCESS);
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED check-pending");
    assertAnswer(MAIL, FAILOVER, "YES");
    assertThat(headline().summary()).endsWith("bob has not finished its host checks: test-vm");
    assertThat(scene.problems()).isEmpty();

    pending(BOB, HostProblem.Kind.BACKUP_ACCESS);
    assertAnswer(WEB, FAILOVER, "YES");
  }

  @Test
  void aServerThatReportsNoHostChecksHasNotRunThem() {
    scene.cluster.step(
        BOB, new CoreEvent.AttributeSet(PendingHostChecks.ATTRIBUTE, Optional.empty()));
    scene.cluster.settle();
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED check-pending");
  }

  @Test
  void aDaemonOfFormat10NeedNotReportItsHostChecks() {
    pending(BOB, HostProblem.Kind.TEST_VM);
    ApiView v = scene.view();
    var old =
        new ApiView(
            v.at(),
            v.self(),
            v.record(),
            v.definitions(),
            v.term(),
            v.leader(),
            v.leading(),
            v.own(),
            v.quorum(),
            v.links(),
            v.programs(),
            10,
            v.counts(),
            v.unrecorded(),
            v.poweringOn(),
            v.intactVolumes());
    assertThat(
            ClusterVerdict.status(old, MoveForecast.of(old, Scheduler::decide))
                .failover()
                .orElseThrow()
                .verdict())
        .isEqualTo(Survival.READY);
  }

  @Test
  void anOutdatedForecastGivesNoYes() {
    for (MoveForecast forecast :
        List.of(MoveForecast.NONE, MoveForecast.of(scene.view(), Scheduler::decide).asOutdated())) {
      assertThat(ClusterVerdict.status(scene.view(), forecast).protection().orElseThrow().vms())
          .map(vm -> vm.answer(FAILOVER).result())
          .containsOnly(VerdictResult.NOT_VERIFIED);
    }
  }

  @Test
  void aFailingDrbdadmAffectsOnlyTheUsersOfItsVolume() {
    String attribute = DrbdToolFault.attribute(new ResourceId("disk"));
    scene.attribute(ALICE, attribute, "Parse error");
    assertAnswer(WEB, FAILOVER, "NO failover-at-risk");
    assertThat(answer(WEB, FAILOVER).cause()).startsWith("it would freeze if bob fails");
    assertThat(headline().summary())
        .isEqualTo(
            "failover is at risk: if bob fails, web would freeze: DRBD on alice cannot ask the"
                + " cluster: Parse error");
    assertAnswer(WEB, MIGRATION, "NO drbdadm-fails");
    assertAnswer(MAIL, FAILOVER, "YES");
    assertThatThrownBy(() -> moves().checked(Map.of(WEB, BOB))).hasMessageContaining("Parse error");
    scene.attribute(BOB, attribute, "Parse error");
    assertAnswer(WEB, FAILOVER, "NO drbdadm-fails");
  }

  @Test
  void aFailedFenceDeviceSuppliesTheFix() {
    fenceCheck(ALICE, false);
    assertAnswer(WEB, FAILOVER, "NO fence-device-failed");
    assertAnswer(MAIL, FAILOVER, "YES");
  }

  @Test
  void anEmptyServerThatCannotBeFencedFreezesTheOthersVms() throws Refusal {
    scene.reconfigure("prefers: {bob: 50}", "target-role: stopped");
    fenceCheck(BOB, false);

    assertThat(answer(WEB, FAILOVER).cause())
        .isEqualTo("it would freeze if bob fails: bob cannot be fenced: b: detail");
    assertThat(headline().summary())
        .startsWith("failover is at risk: if bob fails, web would freeze");
    assertThat(
            WhatIfHandler.answer(new WhatIfRequest(List.of(BOB)), scene.view(), Scheduler::decide)
                .summary())
        .contains("web freezes");
    moves().requireSpare(BOB);
  }

  @Test
  void aLossNamesBothItsOwnVmsAndTheFrozenOnes() {
    fenceCheck(BOB, false);

    assertThat(headline().summary())
        .startsWith(
            "failover is at risk: if bob fails, mail would stay down, and web would freeze");
  }

  @Test
  void aMissingFencePeerHandlerFreezesTheVmsOfItsServer() {
    scene.attribute(
        ALICE,
        HostProblem.Kind.DRBD_SETUP.attribute(),
        new HostProblem("the handler is missing", "", "reinstall it").write());

    assertThat(answer(WEB, FAILOVER).cause()).contains("would freeze", "the handler is missing");
  }

  @Test
  void aVmThatWritesOnlyToItsPeerWouldFreeze() {
    scene.attribute(
        ALICE, "drbd-disk", "role=Primary disk=Diskless peer=peer,Connected,Secondary,UpToDate");

    assertThat(headline().summary()).contains("if bob fails, web would freeze");
  }

  @ParameterizedTest
  @EnumSource(names = {"UNREADABLE", "UNWRITABLE"})
  void aFenceDiskCountsOnlyWhileItIsAccessible(FenceDiskAccess access) {
    scene.reconfigure(
        "a: {agent: ipmi, address: 127.0.1.1, user: ha, password-file: a}",
        "a: {agent: disk, path: /mnt/nas/fence}");
    scene.attribute(BOB, FenceDiskAccess.ATTRIBUTE, FenceDiskAccess.READABLE.name());
    assertThat(headline().verdict()).isNotEqualTo(Survival.AT_RISK);

    scene.attribute(BOB, FenceDiskAccess.ATTRIBUTE, access.name());

    assertAnswer(WEB, FAILOVER, "NO fence-disk-" + access.name().toLowerCase(Locale.ROOT));
    assertThat(headline().summary())
        .startsWith("failover is at risk: if alice fails")
        .contains("the fence disk");
    assertThat(scene.status().node(ALICE).orElseThrow().fenceDevices())
        .map(NodeStatus.FenceDeviceStatus::state)
        .containsExactly(NodeStatus.CheckState.FAILED);
  }

  @Test
  void aVmWhoseFlushesCanBeLostCannotFailOver() {
    scene.attribute(BOB, LostFlushes.attribute(WEB), "from an earlier run");
    assertAnswer(WEB, FAILOVER, "YES");

    scene.attribute(ALICE, LostFlushes.attribute(WEB), "the VM uses direct I/O");

    assertAnswer(WEB, FAILOVER, "NO resource-degraded");
    assertAnswer(MAIL, FAILOVER, "YES");
  }

  @Test
  void aVolumeThatIsHeldOpenRefusesEachMigrationOfItsVm() throws Refusal {
    scene.attribute(
        ALICE, VolumeHeldOpen.attribute(new ResourceId("disk")), "the mapping /dev/mapper/p1");

    assertThat(scene.problems())
        .contains("[volume-held-open]", "web cannot leave alice", "/dev/mapper/p1");
    assertAnswer(WEB, MIGRATION, "NO volume-held-open");
    assertAnswer(WEB, FAILOVER, "YES");
    assertThatThrownBy(() -> moves().checked(Map.of(WEB, BOB))).hasMessageContaining("mapper/p1");
    for (Order order :
        List.of(
            new Order.StandbyOrder(ALICE, true, Optional.empty(), ""),
            new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), ""))) {
      assertThatThrownBy(() -> sendWithYes(order)).hasMessageContaining("mapper/p1");
    }
    sendWithYes(new Order.MigrateOrder(MAIL, Optional.of(ALICE), Optional.empty(), ""));
  }

  private void sendWithYes(Order order) throws Refusal {
    ApiView view = scene.view();
    var request = new OperatorRequestHandler(view, view.requireLeader(), "root").handle(order);
    var _ = PromisedMigrations.addTo(request, new OrderRequest(order), view, Scheduler::decide);
  }

  @Test
  void tooLittleMemoryPreventsBothMoves() {
    scene.reconfigure("memory: 100", "memory: 50");
    assertThat(List.of(answer(WEB, FAILOVER), answer(MAIL, FAILOVER)))
        .anyMatch(VerdictAnswer::showsFault);
    assertAnswer(WEB, MIGRATION, "NO live-migration-unavailable");
  }

  @Test
  void aNewNoWithoutAProblemStopsPatchDay() {
    scene.reconfigure("live-migration: true, prefers: {bob", "prefers: {bob");
    assertAnswer(MAIL, MIGRATION, "NO live-migration-unavailable");
    assertThat(scene.problems()).isEmpty();
    assertThat(moves().faults())
        .map(MovePlanner.ClusterFault::text)
        .containsExactly("mail: a move would restart it");
  }

  @Test
  void anExcludedOrStoppedVmLeavesTheClusterReady() {
    scene.reconfigure("prefers: {bob: 50}", "only-on: bob");
    assertAnswer(MAIL, FAILOVER, "NO failover-excluded");
    assertThat(headline().verdict()).isEqualTo(Survival.READY);
    scene.reconfigure("only-on: bob", "target-role: stopped");
    assertAnswer(MAIL, FAILOVER, "NOT_VERIFIED vm-stopped");
    assertThat(headline().verdict()).isEqualTo(Survival.READY);
  }

  private void rehearsed(RehearsalResult.RehearsalOutcome outcome) {
    Rehearsals.entries(
            scene.view().definitions().orElseThrow(),
            new RehearsalResult(scene.cluster.wall(), outcome, Optional.of(BOB), "denied"))
        .forEach(scene::commit);
  }

  @Test
  void aFailedRehearsalIsANoUntilOnePasses() {
    // Only a cluster with typed VMs rehearses.
    scene.reconfigure("resources:", "vms: {db: {disks: {root: {size: 1G}}}}\nresources:");
    rehearsed(RehearsalResult.RehearsalOutcome.START_FAILED);
    rehearsed(RehearsalResult.RehearsalOutcome.SKIPPED);
    assertAnswer(WEB, FAILOVER, "NO rehearsal-failed");
    assertAnswer(MAIL, FAILOVER, "NOT_VERIFIED rehearsal-failed");
    assertThat(headline().summary())
        .startsWith("failover is at risk: if alice fails, web would stay down");
    assertThatThrownBy(() -> moves().requireSpare(ALICE)).hasMessageContaining("denied");
    rehearsed(RehearsalResult.RehearsalOutcome.MIGRATION_FAILED);
    assertAnswer(WEB, MIGRATION, "NO rehearsal-failed");
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED rehearsal-failed");
    rehearsed(RehearsalResult.RehearsalOutcome.PASSED);
    assertThat(headline().verdict()).isEqualTo(Survival.READY);
  }

  @Test
  void selinuxNeedsALaterRehearsal() {
    rehearsed(RehearsalResult.RehearsalOutcome.PASSED);
    long now = scene.cluster.wall().getEpochSecond();
    scene.attribute(BOB, SelinuxMode.ATTRIBUTE, Long.toString(now + 1));
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED selinux-not-verified");
    assertAnswer(MAIL, FAILOVER, "YES");
    scene.attribute(BOB, SelinuxMode.ATTRIBUTE, Long.toString(now - 1));
    assertAnswer(WEB, FAILOVER, "YES");
  }

  @Test
  void aFullDiskOnTheSpareServerIsNotReady() {
    scene.attribute(
        BOB,
        HostProblem.Kind.FREE_SPACE.attribute(),
        new HostProblem("/run is full", "", "free some space").write());
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED system-directory-unwritable");
    assertAnswer(MAIL, FAILOVER, "YES");
  }

  @Test
  void standbyLeavesNoSpareServer() throws Refusal {
    scene.order(new Order.StandbyOrder(BOB, true, Optional.empty(), ""));
    assertAnswer(WEB, FAILOVER, "NO no-spare-server");
  }

  @Test
  void noJobMovesAVmWhileItsPacketsAreLost() {
    packets(false);
    assertAnswer(WEB, NETWORK, "NO guest-network-failed");
    assertAnswer(WEB, FAILOVER, "NOT_VERIFIED guest-network-failed");
    assertAnswer(MAIL, FAILOVER, "YES");
    assertThatThrownBy(() -> moves().checked(Map.of(WEB, BOB)))
        .hasMessageContaining("test packets");
  }

  @Test
  void aMoveThatTakesANetworkAwayMustBeAccepted() throws Refusal {
    publish(BOB, UplinkReport.EMPTY.withLost("br0", scene.cluster.wall()));
    assertAnswer(WEB, NETWORK, "NO uplink-lost");
    assertAnswer(WEB, MIGRATION, "NO network-missing-on-target");
    ApiView view = scene.view();
    for (Order order :
        List.of(
            new Order.StandbyOrder(ALICE, true, Optional.empty(), ""),
            new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), ""))) {
      var request =
          new OperatorRequestHandler(view, view.requireLeader(), "root@alice").handle(order);
      assertThat(
              ClusterVerdict.warnings(
                  view,
                  PlanSummaries.planAfter(
                      request.entries(), view.requireLeader(), view, Scheduler::decide)))
          .containsExactly("the migration of web is at risk: br0 has no uplink on bob");
      assertThatThrownBy(() ->
              PromisedMigrations.addTo(
                  request,
                  new OrderRequest(order, Optional.of(List.of())),
                  view,
                  Scheduler::decide))
          .hasMessageContaining("web would be unreachable");
      assertThat(
              PromisedMigrations.addTo(request, new OrderRequest(order), view, Scheduler::decide)
                  .entries())
          .containsAll(request.entries());
    }
  }

  @Test
  void anAgentReceivesNoProblemsByDefault() {
    scene.reconfigure("resources:", "alerts: {team: {agent: /bin/true}}\nresources:");
    assertAnswer(WEB, ALERTS, "NO alert-recipient-missing");
  }

  @Test
  void anOutdatedObstacleIsNoLongerANo() {
    scene.reconfigure("memory: 100", "memory: 50");
    MoveForecast old = MoveForecast.of(scene.view(), Scheduler::decide).asOutdated();
    assertThat(ClusterVerdict.status(scene.view(), old).protection().orElseThrow().vms())
        .map(vm -> vm.answer(FAILOVER).result())
        .containsOnly(VerdictResult.NOT_VERIFIED);
  }

  @Test
  void aSmallerMtuOnOneServerIsAFaultAlthoughTestPacketsPass() {
    var report = new NetworkProbeReport(1, List.of(ALICE), List.of(), scene.cluster.wall(), 1400);
    scene.attribute(BOB, NetworkProbeReport.attribute("br0"), Json.text(report));
    assertAnswer(WEB, NETWORK, "NO guest-network-mtu-differs");
    assertAnswer(MAIL, FAILOVER, "YES");
    packets(true);
    assertAnswer(WEB, NETWORK, "YES");
  }

  @Test
  void aRecipientMustHaveReceivedSomething() {
    scene.reconfigure("resources:", "alerts: {team: {mail: [ops@example.org]}}\nresources:");
    assertAnswer(WEB, ALERTS, "NOT_VERIFIED alert-delivery-not-tested");
    scene.attribute(
        BOB,
        AlertFailures.attribute("team"),
        AlertFailures.write(scene.cluster.wall(), "no sendmail"));
    assertAnswer(WEB, ALERTS, "NO alert-recipient-failing");
  }
}
