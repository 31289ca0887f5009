package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.core.api.status.NodeStateUnknown;
import ha.core.api.status.ServiceProblems;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.drbd.ModelTools;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The daemon of the server that runs db stops in maintenance mode. The active server runs web. */
@Slow
final class MaintenancePowerOffTest {
  private static final ResourceId WEB_DISK = VolumeWorkload.VM.volume();
  private static final ResourceId DB_DISK = VolumeWorkload.SECOND_VM.volume();

  private static ServerPair twoVms(AddedDevice added) {
    var pair = new ServerPair(added, 1, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM);
    if (!pair.idle.instance("db").isUp()) {
      pair.order(pair.active, migration("db", pair.idle));
      pair.pass(20);
    }
    return pair;
  }

  private static Order migration(String vm, Machine to) {
    return new Order.MigrateOrder(new ResourceId(vm), Optional.of(to.name()), Optional.empty(), "");
  }

  private static Order maintenance(Optional<NodeName> node, boolean on) {
    return new Order.MaintenanceOrder(node, Optional.empty(), on, Optional.empty(), "");
  }

  private static void setMaintenance(ServerPair pair, boolean on) {
    Order order = maintenance(Optional.of(pair.idle.name()), on);
    assertThat(pair.order(pair.active, order).succeeded()).isTrue();
  }

  private static void stopDaemon(ServerPair pair) {
    pair.idle.unwant();
    await(pair, () -> pair.idle.daemon().isEmpty());
    pair.pass(3);
  }

  private static void await(ServerPair pair, BooleanSupplier condition) {
    for (int tenths = 0; !condition.getAsBoolean(); tenths++) {
      assertThat(tenths).as("tenths of a second waited").isLessThan(1200);
      pair.pass(0.1);
    }
  }

  private static void cutReplication(ServerPair pair) {
    pair.world.volumes().forEach(volume -> volume.cut(Duration.ofDays(1)));
  }

  private static ClusterRecord record(ServerPair pair) {
    return pair.active.daemon().orElseThrow().core().controller().record();
  }

  /** As {@code drbdadm primary}, whose request outlives the command. */
  private static void promoteManually(ServerPair pair) throws InterruptedException {
    new ModelTools(pair.replica(pair.idle), record(pair).volume(WEB_DISK).orElseThrow(), "")
        .run(List.of("drbdadm", "primary"), BooleanSupplier::getAsBoolean);
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "WITNESS", "FENCE_DISK"})
  void theOtherServerKeepsWritingAndTheRestWaitsForTheConfirmation(AddedDevice added) {
    try (var pair = twoVms(added)) {
      setMaintenance(pair, true);
      pair.shutDown(pair.idle);
      pair.pass(30);
      pair.assertNeverStopped();
      assertThat(record(pair).outdatedReplicas(WEB_DISK)).containsOnlyKeys(pair.idle.name());
      assertThat(record(pair).outdatedReplicas(DB_DISK)).isEmpty();
      assertThat(pair.active.instance("db").isActive()).isFalse();
      assertThat(pair.idle.isPowered()).isFalse();
      assertThat(pair.problems(pair.active))
          .noneMatch(p -> p.is(ServiceProblems.ResourceNotPromoted.class))
          .filteredOn(p -> p.is(NodeStateUnknown.class))
          .singleElement()
          .satisfies(p -> {
            assertThat(p.text()).contains("may be powered off", "db").doesNotContain("web");
            assertThat(p.fixes())
                .anyMatch(
                    fix -> fix.isHactl("fence", "confirm", pair.idle.name().value(), "--reason"));
          });

      pair.world.observer().vouched(pair.idle);
      pair.order(
          pair.active, new Order.FenceConfirmOrder(pair.idle.name(), "off", Optional.empty()));
      await(pair, () -> pair.active.instance("db").isUp());
      pair.boot(pair.idle);
      setMaintenance(pair, false);
      pair.awaitHealth();
      pair.assertNeverStopped();
    }
  }

  @Test
  void clusterMaintenanceStillWaitsForTheConfirmation() {
    try (var pair = twoVms(AddedDevice.NONE)) {
      setMaintenance(pair, true);
      stopDaemon(pair);
      pair.order(pair.active, maintenance(Optional.empty(), true));
      pair.idle.powerOff("shut down");
      pair.pass(60);
      assertThat(pair.writers()).isEmpty();
    }
  }

  /** The returning server can reach the BMCs and the tie-breaker, but has not seen the mark. */
  @ParameterizedTest
  @EnumSource(names = {"NONE", "WITNESS", "FENCE_DISK"})
  void theReturningServerDoesNotUseItsOutdatedReplica(AddedDevice added) {
    try (var pair = twoVms(added)) {
      setMaintenance(pair, true);
      stopDaemon(pair);
      setMaintenance(pair, false);
      pair.split();
      pair.pass(30);
      pair.assertNeverStopped();
      assertThat(record(pair).node(pair.idle.name()).keeps()).as("it is not fenced").isNotEmpty();
      pair.active.breakDown();
      pair.idle.want();
      pair.pass(150);
      assertThat(pair.replica(pair.idle).isPrimary()).isFalse();
      pair.repairNetwork();
      pair.boot(pair.active);
      pair.awaitHealth();
    }
  }

  @Test
  void aManualPromotionFailsBeforeAndAfterTheDaemonReturns() throws InterruptedException {
    try (var pair = twoVms(AddedDevice.NONE)) {
      setMaintenance(pair, true);
      stopDaemon(pair);
      promoteManually(pair);
      cutReplication(pair);
      await(pair, () -> !pair.replica(pair.idle).isConnected());
      promoteManually(pair);
      pair.pass(30);
      pair.assertNeverStopped();
      pair.idle.want();
      pair.pass(60);
      assertThat(pair.replica(pair.idle).isPrimary()).isFalse();
      pair.assertNeverStopped();
    }
  }

  /** The maintenance interrupts a migration, and the replica becomes Primary only afterward. */
  @Test
  void aPromotionInFlightIsNotRecordedAsSecondary() {
    try (var pair = twoVms(AddedDevice.NONE)) {
      pair.send(pair.active, migration("web", pair.idle));
      var target = pair.idle.daemon().orElseThrow().core();
      while (target.apiView().own().inFlight().stream()
          .noneMatch(operation -> operation.operation().equals("promote"))) {
        pair.pacer.advance(Duration.ofMillis(2));
        assertThat(pair.world.timeline().now()).isLessThan(Duration.ofMinutes(10));
      }
      pair.send(pair.active, maintenance(Optional.of(pair.idle.name()), true));
      while (target.controller().record().overrides().stream()
          .noneMatch(fact -> fact.override().key().startsWith("maintenance"))) {
        pair.pacer.advance(Duration.ofMillis(2));
        assertThat(pair.world.timeline().now()).isLessThan(Duration.ofMinutes(10));
      }
      assertThat(pair.replica(pair.idle).isPrimary()).isFalse();
      stopDaemon(pair);
      assertThat(pair.replica(pair.idle).isPrimary()).isTrue();
      pair.assertNeverStopped();
      cutReplication(pair);
      pair.pass(60);
      assertThat(pair.writers()).isEmpty();
      assertThat(record(pair).outdatedReplicas(WEB_DISK)).isEmpty();
    }
  }
}
