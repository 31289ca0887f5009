package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.volume.ManagedVolume;
import ha.simulation.VolumeJobsTest.Trouble;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import ha.vm.VmPlanner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A VM on alice and bob gets a replica on carol, with a fault at each step of the job. */
@Slow
final class ReplicaMoveJobTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final NodeName CAROL = new NodeName("carol");
  private static final String VMS =
      """
      vms:
        web:
          disks: {root: {size: 1G}}
          networks: {lan: {bridge: br0}}
          storage: {nodes: [alice, bob]}
          ssh-setup: false
      """;

  enum MoveRole {
    KEPT,
    OLD,
    NEW
  }

  /** {@code -Dha.allFaults=true} runs every combination. */
  static Stream<Arguments> faults() {
    return Stream.of(Trouble.values())
        .flatMap(trouble ->
            Stream.of(MoveRole.values())
                .filter(victim ->
                    Boolean.getBoolean("ha.allFaults")
                        || trouble == Trouble.POWER_LOSS_BEFORE_REPORT
                        || (trouble == Trouble.CANCELED_AND_POWER_LOSS && victim == MoveRole.KEPT))
                .map(victim -> Arguments.of(trouble, victim)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultAtEachStep(Trouble trouble, MoveRole victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position);
      Machine kept = host(cluster);
      Machine old = cluster.world.machine(1 - kept.index());
      Machine struck =
          switch (victim) {
            case KEPT -> kept;
            case OLD -> old;
            case NEW -> cluster.world.machine(CAROL);
          };

      Job started = VolumeJobsTest.startAndStrike(cluster, move(kept), position, trouble, struck);
      steps = started.plan().steps().size();
      Job job = VmJobsTest.ended(cluster);

      String where =
          "step %d, %s: %s"
              .formatted(position, started.plan().steps().get(position).action(), job.cause());
      assertThat(cluster.world.storage().violations()).as(where).isEmpty();
      assertThat(cluster.record().overrides()).as(where).noneMatch(fact -> fact.job().isPresent());
      if (trouble.compareTo(Trouble.DAEMON_KILLED) <= 0 && victim != MoveRole.KEPT) {
        assertThat(job.state()).as(where).isEqualTo(JobState.DONE);
      }
      if (job.state() == JobState.ROLLED_BACK) {
        assertThat(cluster.record().volumes())
            .as(where)
            .singleElement()
            .matches(volume -> volume.on(old.name()).isPresent());
      }
      if (volume(cluster).on(CAROL).isEmpty()) {
        cluster.pacer.advance(Duration.ofMinutes(3));
        cluster.world.storage().failWhen(_ -> false);
        VolumeJobsTest.start(cluster, move(kept));
        assertThat(VmJobsTest.ended(cluster).state()).as(where).isEqualTo(JobState.DONE);
      }
      assertMoved(cluster, kept, old, where);
    }
  }

  @Test
  void aVmOnTheOldServerMigratesFirst() {
    ScriptedCluster cluster = prepared(1);
    Machine old = host(cluster);
    Machine kept = cluster.world.machine(1 - old.index());

    VolumeJobsTest.start(cluster, move(kept));

    Job job = VmJobsTest.ended(cluster);
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertMoved(cluster, kept, old, "after the migration");
  }

  @Test
  void aStoppedVmLeavesTheServerOnWhichItsVolumeIsPromoted() {
    ScriptedCluster cluster = prepared(1);
    assertThat(
            cluster
                .ask(
                    Endpoints.ORDER,
                    new OrderRequest(
                        new Order.TargetRoleOrder(VM, Role.STOPPED, Optional.empty(), "")))
                .succeeded())
        .isTrue();
    cluster.pacer.advance(Duration.ofMinutes(1));
    assertThat(cluster.world.machines()).noneMatch(machine -> machine.instance(VM.value()).isUp());
    Machine old =
        cluster.world.machines().stream()
            .filter(machine -> machine.instance(VOLUME.value()).isUpPromoted())
            .findFirst()
            .orElseThrow();
    Machine kept = cluster.world.machine(1 - old.index());

    VolumeJobsTest.start(cluster, move(kept));

    Job job = VmJobsTest.ended(cluster);
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertThat(volume(cluster).nodes()).containsExactly(kept.name(), CAROL);
  }

  /** Until the job has given the old replica up, the VM fails over to it. */
  @Test
  void theOldReplicaTakesOverIfTheKeptServerFailsAsItIsStopped() {
    ScriptedCluster cluster = prepared(1);
    Machine kept = host(cluster);
    Machine old = cluster.world.machine(1 - kept.index());
    VolumeJobsTest.start(cluster, move(kept));
    while (!cluster.record().jobs().getLast().isAt(JobAction.RELEASE_REPLICA)) {
      assertThat(cluster.world.timeline().now()).isLessThan(Duration.ofMinutes(20));
      cluster.pacer.advance(Duration.ofMillis(5));
    }

    kept.breakDown();

    cluster.await("the failover", () -> old.instance(VM.value()).isUp());
    assertThat(VmJobsTest.ended(cluster).state()).isEqualTo(JobState.ROLLED_BACK);
  }

  private static void assertMoved(
      ScriptedCluster cluster, Machine kept, Machine old, String where) {
    Machine carol = cluster.world.machine(CAROL);
    cluster.await(
        "the VM and both replicas, " + where,
        () ->
            cluster.health.leader().isPresent()
                && cluster.health.whyNotRunning(Set.of()).isEmpty()
                && carol.instance(VOLUME.value()).isUp());
    assertThat(volume(cluster).nodes()).as(where).containsExactly(kept.name(), CAROL);
    assertThat(old.instance(VOLUME.value()).isUp()).as(where).isFalse();
    assertThat(cluster.record().outdatedReplicas(VOLUME)).as(where).doesNotContainKey(old.name());
    assertThat(cluster.record().volumes())
        .as(where)
        .filteredOn(ManagedVolume::isOldReplica)
        .flatMap(ManagedVolume::nodes)
        .containsExactly(old.name());
    assertThat(VmPlanner.unapplied(cluster.leader().definitions(), cluster.record()))
        .as(where)
        .isEmpty();
  }

  private static ScriptedCluster prepared(long seed) {
    ScriptedCluster cluster = new ScriptedCluster(seed, 3, VolumeJobsTest::small);
    cluster.world.storage().refuseScheduledJobs();
    assertThat(
            VmJobsTest.apply(cluster, cluster.record().revision().orElseThrow().yaml() + VMS)
                .succeeded())
        .isTrue();
    VolumeJobsTest.start(cluster, new VolumeRequest.ApplyVm(VM, Optional.empty(), true));
    assertThat(VolumeJobsTest.awaitEnd(cluster).state()).isEqualTo(JobState.DONE);
    return cluster;
  }

  private static Machine host(ScriptedCluster cluster) {
    return cluster.world.machines().stream()
        .filter(machine -> machine.instance(VM.value()).isUp())
        .findFirst()
        .orElseThrow();
  }

  private static ManagedVolume volume(ScriptedCluster cluster) {
    return cluster.record().volume(VOLUME).orElseThrow();
  }

  private static VolumeRequest move(Machine kept) {
    return VolumeRequest.ChangeVm.of(
        VM, Map.of("storage.nodes", kept.name() + ",carol"), List.of());
  }
}
