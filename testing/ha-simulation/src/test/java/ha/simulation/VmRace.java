package ha.simulation;

import static ha.simulation.RaceScene.DISK;
import static ha.simulation.RaceScene.VM;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.core.call.CallResult;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.history.OperationOutcome;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Standing;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.Trouble;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Scripts for the races that random runs have found. A change in the product can remove a race from
 * its seed unnoticed, but a script fails if its race does not occur.
 */
enum VmRace {
  ARRIVAL_WITHOUT_LEADER,
  MONITOR_BEFORE_PROMOTION,
  MIGRATION_ENDS_DURING_CHECK,
  THIRD_PROBE_FAILS,
  SOURCE_LOST_DURING_SHUTDOWN,
  TARGET_NOT_USABLE,
  SHUTDOWN_CANCELED,
  LINK_FAILS_DURING_SHUTDOWN,
  RESTART_BEFORE_MOVE,
  RESULT_CROSSES_CANCELLATION,
  TARGET_USABLE_DURING_START,
  RESULT_CROSSES_CLEANUP,
  SOURCE_REJOINS,
  BOTH_DAEMONS_RESTART;

  private static final Duration SECOND = Duration.ofSeconds(1);

  void run() {
    boolean three =
        this == THIRD_PROBE_FAILS || this == SOURCE_LOST_DURING_SHUTDOWN || this == SOURCE_REJOINS;
    try (RaceScene scene = new RaceScene(three ? 3 : 2)) {
      switch (this) {
        case ARRIVAL_WITHOUT_LEADER -> arrivalWithoutLeader(scene);
        case MONITOR_BEFORE_PROMOTION -> monitorBeforePromotion(scene);
        case MIGRATION_ENDS_DURING_CHECK -> migrationEndsDuringCheck(scene);
        case THIRD_PROBE_FAILS -> thirdProbeFails(scene);
        case SOURCE_LOST_DURING_SHUTDOWN -> sourceLostDuringShutdown(scene);
        case TARGET_NOT_USABLE -> targetNotUsable(scene);
        case SHUTDOWN_CANCELED -> shutdownCanceled(scene);
        case LINK_FAILS_DURING_SHUTDOWN -> linkFailsDuringShutdown(scene);
        case RESTART_BEFORE_MOVE -> restartBeforeMove(scene);
        case RESULT_CROSSES_CANCELLATION -> resultCrossesCancellation(scene);
        case TARGET_USABLE_DURING_START -> targetUsableDuringStart(scene);
        case RESULT_CROSSES_CLEANUP -> resultCrossesCleanup(scene);
        case SOURCE_REJOINS -> sourceRejoins(scene);
        case BOTH_DAEMONS_RESTART -> bothDaemonsRestart(scene);
      }
      scene.finish();
    }
  }

  private static void arrivalWithoutLeader(RaceScene s) {
    s.startOnFollower();
    beginTransfer(s);
    s.trouble(s.target, Trouble.Kind.LOOK_HANGS, VM, 300);
    s.target.killDaemon(Duration.ofSeconds(10));
    s.await("the arrival", () -> s.runsOn(s.target));
    assertThat(s.leader()).isEmpty();
    awaitProbeTimeout(s);
  }

  private static void bothDaemonsRestart(RaceScene s) {
    beginTransfer(s);
    s.await("the arrival", () -> s.runsOn(s.target));
    assertThat(s.hasMigration(migration -> migration.phase() == MigrationPhase.SENDING)).isTrue();
    s.trouble(s.target, Trouble.Kind.LOOK_HANGS, VM, 300);
    s.source.killDaemon(SECOND);
    s.target.killDaemon(SECOND);
    awaitProbeTimeout(s);
  }

  private static void awaitProbeTimeout(RaceScene s) {
    Predicate<OperationKey> probe = on(VM).and(OperationKey::probes);
    s.pass(s.awaitAgent(s.target, probe).timeout().plus(SECOND));
    assertThat(s.isInFlight(s.target, probe)).as("the probe is repeated").isTrue();
    assertThat(s.runsOn(s.target)).isTrue();
  }

  private static void monitorBeforePromotion(RaceScene s) {
    s.startOnFollower();
    beginTransfer(s);
    s.awaitAgent(s.source, call("demote", DISK));
    s.awaitAgent(s.source, monitor(DISK));
    s.world.network().lose(message -> reports(message, monitor(DISK)));
    s.migrateTo(s.source);
    s.await(
        "a planned promotion",
        () ->
            s.leader().flatMap(ServiceCheck::view).orElseThrow().plan().actions().stream()
                .anyMatch(action ->
                    action instanceof PlannedAction.Operation operation
                        && call("promote", DISK).test(operation.key())));
    s.pass(SECOND);
    assertThat(s.isInFlight(s.source, monitor(DISK))).isTrue();
    s.world.network().heal();
    s.await("the return of the VM", () -> s.runsOn(s.source));
  }

  private static void migrationEndsDuringCheck(RaceScene s) {
    beginTransfer(s);
    s.await(
        s.source,
        CoreEvent.OperationEnded.class,
        ended -> call("stop", VM).test(ended.result().key()));
    assertThat(s.hasMigration(VmMigration::holdsLock)).isTrue();
    s.send(standby(s.target));
    s.await(
        s.leader().orElseThrow().machine(),
        CoreEvent.CallEvaluated.class,
        evaluated -> evaluated.what() instanceof CallResult.ToCommit);
    assertThat(s.hasMigration(VmMigration::holdsLock)).isFalse();
  }

  private static void thirdProbeFails(RaceScene s) {
    Machine third = s.world.machine(0);
    assertThat(third).isNotIn(s.source, s.target);
    s.trouble(third, Trouble.Kind.LOOK_HANGS, DISK, 300);
    third.killDaemon(SECOND);
    s.await(
        "a failed probe",
        () ->
            s.report(third).filter(report -> report.unusable().contains(DISK.value())).isPresent());
  }

  private static void sourceLostDuringShutdown(RaceScene s) {
    s.trouble(s.source, Trouble.Kind.SLOW, VM, 60);
    beginTransfer(s);
    s.target.unwant();
    loseSource(s, Duration.ofSeconds(30));
    assertThat(s.isShuttingDown(s.target)).isTrue();
    assertThat(s.runsOn(s.source)).as("the source is still sending").isTrue();
  }

  private static void targetNotUsable(RaceScene s) {
    requestWaitingMove(s);
    failWaitingMove(s);
  }

  private static void restartBeforeMove(RaceScene s) {
    requestWaitingMove(s);
    s.send(new Order.RestartOrder(VM, ""));
    s.awaitAgent(s.source, call("start", VM));
    s.await("the restart", () -> s.runsOn(s.source));
    failWaitingMove(s);
  }

  private static void targetUsableDuringStart(RaceScene s) {
    requestWaitingMove(s);
    s.trouble(s.source, Trouble.Kind.START_WAITS, VM, 30);
    s.send(new Order.RestartOrder(VM, ""));
    s.awaitAgent(s.source, call("start", VM));
    s.volume().heal();
    s.await("a usable target", () -> !isTargetOutdated(s));
    assertThat(s.isInFlight(s.source, call("start", VM))).isTrue();
    s.awaitAgent(s.source, call("migrate_to", VM));
  }

  private static void sourceRejoins(RaceScene s) {
    requestWaitingMove(s);
    loseSource(s, s.world.settings().detection().plusSeconds(3));
    s.await("the return of the source", () -> s.report(s.source).isPresent());
    assertThat(s.runsOn(s.source)).isTrue();
    failWaitingMove(s);
  }

  private static void shutdownCanceled(RaceScene s) {
    s.trouble(s.source, Trouble.Kind.UNMIGRATABLE, VM, 300);
    s.source.unwant();
    s.await(
        "a migration that may stop the VM",
        () -> s.hasMigration(migration -> !migration.liveOnly()));
    s.order(standby(s.source));
    assertThat(s.hasMigration(migration -> !migration.liveOnly())).isTrue();
    s.source.killDaemon(SECOND);
    s.source.want();
    s.awaitAgent(s.source, call("migrate_to", VM));
    assertThat(s.isShuttingDown(s.source)).isFalse();
  }

  private static void linkFailsDuringShutdown(RaceScene s) {
    s.trouble(s.source, Trouble.Kind.SLOW, VM, 120);
    s.source.unwant();
    s.await("the arrival", () -> s.runsOn(s.target));
    s.volume().cut(Duration.ofMinutes(1));
    s.await(s.target, CoreEvent.Called.class, called -> called.call().isTo(Endpoints.FENCE_PEER));
    assertThat(s.volume().link().hasDisconnectedPrimaries()).isTrue();
    assertThat(s.isShuttingDown(s.source)).isTrue();
    s.volume().heal();
    s.await("the end of the shutdown", () -> s.source.daemon().isEmpty());
    assertThat(s.world.fences()).isZero();
  }

  private static void resultCrossesCancellation(RaceScene s) {
    s.startOnFollower();
    s.migrateTo(s.target);
    s.await("the VM on the leader", () -> s.runsOn(s.target) && s.record().overrides().isEmpty());
    s.world.network().lose(ControllerMessage.CancelRecurring.class::isInstance);
    s.migrateTo(s.source);
    s.await(
        s.target,
        CoreEffect.SendController.class,
        sent ->
            sent.message() instanceof ControllerMessage.CancelRecurring cancel
                && cancel.resource().base().equals(DISK.value()));
    // Only a changed result is reported.
    s.volume().cut(Duration.ofSeconds(20));
    s.await(
        s.target,
        CoreEvent.MessageReceived.class,
        received -> reports(received.message(), monitor(DISK)));
    s.world.network().heal();
  }

  private static void resultCrossesCleanup(RaceScene s) {
    assertThat(s.leader().orElseThrow().machine()).isEqualTo(s.source);
    s.migrateTo(s.target);
    s.awaitAgent(s.target, call("promote", DISK));
    s.volume().cut(Duration.ofMinutes(2));
    s.awaitAgent(s.target, monitor(DISK));
    s.world.network().lose(message -> reports(message, monitor(DISK)));
    s.await(
        s.target, CoreEffect.SendController.class, sent -> reports(sent.message(), monitor(DISK)));
    assertThat(s.isInFlight(s.target, monitor(DISK))).isTrue();
    s.send(new Order.CleanupOrder(Optional.of(DISK), Optional.empty(), ""));
    s.await(
        s.target,
        CoreEvent.MessageReceived.class,
        received -> received.message() instanceof ControllerMessage.Forget);
    s.world.network().heal();
    s.await(
        s.source,
        CoreEvent.MessageReceived.class,
        received -> reports(received.message(), monitor(DISK)));
    s.awaitAgent(s.target, monitor(DISK));
  }

  private static void beginTransfer(RaceScene s) {
    s.migrateTo(s.target);
    s.awaitAgent(s.source, call("migrate_to", VM));
  }

  /** The source's daemon pauses, and its BMC does not answer. */
  private static void loseSource(RaceScene s, Duration pause) {
    s.source.bmc().fail(MachinePower.Fault.DEAD, s.world.timeline().now().plusMinutes(1).toNanos());
    s.source.daemon().orElseThrow().pause(pause);
    s.await("a lost source", () -> s.record().node(s.source.name()).standing() == Standing.LOST);
  }

  private static void requestWaitingMove(RaceScene s) {
    s.volume().cut(Duration.ofHours(1));
    s.await("an outdated target", () -> isTargetOutdated(s));
    // A settled cluster would end the move, so another VM keeps it busy.
    ResourceId other = new ResourceId(VolumeWorkload.SECOND_VM.user());
    s.trouble(s.source, Trouble.Kind.START_WAITS, other, 55);
    s.send(new Order.RestartOrder(other, ""));
    s.awaitAgent(s.source, call("start", other));
    s.migrateTo(s.target);
    assertWaitingMove(s);
  }

  private static void assertWaitingMove(RaceScene s) {
    s.pass(SECOND);
    assertThat(isTargetOutdated(s)).isTrue();
    assertThat(
            s.hasMigration(
                migration -> migration.phase() == MigrationPhase.QUEUED && migration.liveOnly()))
        .isTrue();
  }

  /** The move must not fall back to a stop. */
  private static void failWaitingMove(RaceScene s) {
    assertWaitingMove(s);
    s.trouble(s.source, Trouble.Kind.UNMIGRATABLE, VM, 300);
    s.volume().heal();
    s.awaitAgent(s.source, call("migrate_to", VM));
  }

  private static boolean isTargetOutdated(RaceScene s) {
    return s.record().outdatedReplicas(DISK).containsKey(s.target.name());
  }

  private static Order standby(Machine host) {
    return new Order.StandbyOrder(host.name(), true, Optional.empty(), "");
  }

  /** Whether the message has a successful result of the operation. */
  private static boolean reports(ControllerMessage message, Predicate<OperationKey> operation) {
    return message instanceof ControllerMessage.Report report
        && report.changes().stream()
            .anyMatch(change ->
                change instanceof ControllerMessage.Change.OperationEnded ended
                    && operation.test(ended.result().key())
                    && OperationOutcome.isAsPlanned(ended.result()));
  }

  private static Predicate<OperationKey> on(ResourceId resource) {
    return key -> key.resource().base().equals(resource.value());
  }

  private static Predicate<OperationKey> call(String operation, ResourceId resource) {
    return on(resource).and(key -> key.operation().equals(operation));
  }

  private static Predicate<OperationKey> monitor(ResourceId resource) {
    return on(resource).and(OperationKey::recurs);
  }
}
