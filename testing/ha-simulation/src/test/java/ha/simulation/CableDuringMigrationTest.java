package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.oracle.HealthyVmRule;
import ha.simulation.world.Machine;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The direct cable fails while web migrates to the server that runs db. The LAN still works. */
final class CableDuringMigrationTest {
  private static final long SEED = Long.getLong("seed", 1);

  @ParameterizedTest(name = "{0}: {2} ms after the start of {1}")
  @CsvSource({
    "NONE, promote web-disk, 0, false",
    "NONE, promote web-disk, 150, false",
    "NONE, migrate_to web, 0, false",
    "FENCE_DISK, migrate_to web, 200, false",
    "WITNESS, migrate_to web, 200, false",
    "NONE, migrate_from web, 0, true",
    "NONE, stop web, 0, true",
    "NONE, demote web-disk, 0, true"
  })
  void onlyTheMigrationEnds(AddedDevice added, String step, int delayMillis, boolean arrives) {
    try (ServerPair pair = pair(added)) {
      cutDuring(pair, step, Duration.ofMillis(delayMillis));
      pair.pass(60);

      assertThat(pair.writers()).containsExactly(arrives ? pair.idle : pair.active);
      pair.pass(120);
      pair.assertNeverStopped();
      assertThat(pair.world.fences()).isZero();
      assertThat(pair.world.volumes().getLast().servers())
          .filteredOn(ReplicaServer::isOpen)
          .allMatch(db -> db.machine() == pair.idle && db.replica().read().isPresent())
          .hasSize(1);

      pair.world.volumes().forEach(SimulatedVolume::heal);
      pair.pass(60);
      pair.assertNeverStopped();
      assertThat(pair.replica(pair.active).isInSync()).isTrue();
    }
  }

  @Test
  void theTargetIsFencedIfTheSourceCannotConfirmTheAbort() {
    try (ServerPair pair = pair(AddedDevice.NONE)) {
      pair.active.trouble().set(Trouble.Kind.SWITCHOVER_HANGS, "web", Long.MAX_VALUE);
      cutDuring(pair, "migrate_to web", Duration.ZERO);
      pair.pass(110);
      assertThat(pair.world.fences()).isZero();
      assertThat(pair.replica(pair.idle).isPrimary()).as("the target keeps its copy").isTrue();

      pair.pass(60);
      assertThat(pair.world.fences()).isOne();
      pair.assertNeverStopped();
      assertThat(pair.writers()).containsExactly(pair.active);
    }
  }

  @ParameterizedTest
  @Slow
  @ValueSource(strings = {"source", "target", "vm"})
  void theDeadlineForTheFenceStartsAfterMaintenanceMode(String subject) {
    try (ServerPair pair = pair(AddedDevice.NONE)) {
      Optional<ResourceId> vm =
          Optional.of(new ResourceId("web")).filter(_ -> subject.equals("vm"));
      Machine server = subject.equals("source") ? pair.active : pair.idle;
      Optional<NodeName> node = Optional.of(server.name()).filter(_ -> vm.isEmpty());
      cutDuring(pair, "migrate_to web", Duration.ZERO);
      pair.send(pair.active, new Order.MaintenanceOrder(node, vm, true, Optional.empty(), ""));
      pair.pass(35);
      assertThat(pair.call(pair.active, Endpoints.STATUS, "").read(ClusterStatus.class).down())
          .filteredOn(down -> down.service().value().equals("web"))
          // No monitor runs on a source in maintenance mode, so only the target reports the freeze.
          .hasSize(subject.equals("source") ? 0 : 1)
          .allMatch(ClusterStatus.DownService::needsAction);
      pair.pass(105);
      List<StatusProblem> problems = pair.problems(pair.active);

      pair.send(pair.active, new Order.MaintenanceOrder(node, vm, false, Optional.empty(), ""));
      pair.pass(45);
      assertThat(pair.world.fences()).isZero();
      pair.assertNeverStopped();
      assertThat(problems)
          .flatMap(StatusProblem::fixes)
          .anyMatch(fix -> fix.isHactl("maintenance", "off"));
    }
  }

  private static ServerPair pair(AddedDevice added) {
    ServerPair pair = new ServerPair(added, SEED, "", VolumeWorkload.VM, VolumeWorkload.SECOND_VM);
    if (!pair.idle.instance("db").isUp()) {
      migrate(pair, "db", pair.idle);
      pair.pass(20);
    }
    HealthyVmRule.install(pair.world, pair.pacer.verdict());
    return pair;
  }

  private static void migrate(ServerPair pair, String vm, Machine target) {
    pair.send(
        target,
        new Order.MigrateOrder(
            new ResourceId(vm), Optional.of(target.name()), Optional.empty(), ""));
  }

  private static void cutDuring(ServerPair pair, String step, Duration delay) {
    AtomicBoolean reached = new AtomicBoolean();
    pair.world.setTrap((_, action) -> {
      if ((action.operation() + " " + Blueprint.service(action)).equals(step)) {
        reached.set(true);
        pair.world
            .timeline()
            .after(delay, () -> pair.world.volumes().forEach(one -> one.cut(Duration.ofDays(1))));
      }
      return reached.get();
    });
    migrate(pair, "web", pair.idle);
    assertThat(
            pair.pacer.await(
                Duration.ofMinutes(1), () -> Optional.of(step).filter(_ -> !reached.get())))
        .isEmpty();
  }
}
