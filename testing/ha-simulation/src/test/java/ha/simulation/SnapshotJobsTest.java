package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.volume.ManagedVolume;
import ha.simulation.VolumeJobsTest.Trouble;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedSnapshots;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The jobs of {@code hactl vm snapshot} on a simulated cluster, with a fault at each step. */
@Slow
final class SnapshotJobsTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final String VMS = "vms:\n  web: {disks: {root: {size: 1G}}, ssh-setup: false}\n";
  private static final VolumeRequest TAKE = new CreateSnapshot(VM, "before");
  private static final VolumeRequest ROLLBACK =
      new RollBackSnapshot(VM, "before", Optional.empty(), false);
  private static final VolumeRequest REMOVE = new RemoveSnapshot(VM, "before");

  /** The times at which the VM ran on half-written disks. */
  private final List<Duration> violations = new ArrayList<>();

  /** {@code -Dha.allFaults=true} runs every combination. */
  static Stream<Arguments> faults() {
    List<Trouble> troubles =
        Boolean.getBoolean("ha.allFaults")
            ? List.of(Trouble.values())
            : List.of(Trouble.POWER_LOSS_IN_STEP);
    return Stream.of(TAKE, ROLLBACK, REMOVE)
        .flatMap(request ->
            troubles.stream()
                .flatMap(trouble ->
                    Stream.of(0, 1).map(victim -> Arguments.of(request, trouble, victim))));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultAtEachStep(VolumeRequest request, Trouble trouble, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position, !request.equals(TAKE));
      Job started =
          VolumeJobsTest.startAndStrike(
              cluster, request, position, trouble, cluster.world.machine(victim));
      steps = started.plan().steps().size();
      Job job = ended(cluster);
      String where = started.plan().steps().get(position).action() + ": " + job.cause();
      cluster.world.storage().failWhen(_ -> false);
      cluster.pacer.advance(Duration.ofMinutes(1));

      if (volume(cluster).halfWritten().isPresent()) {
        assertThat(job.state()).as(where).isIn(JobState.FAILED, JobState.CANCELED);
        assertThat(runningOn(cluster)).as(where).isEmpty();
        run(cluster, ROLLBACK);
      } else if (request.equals(ROLLBACK) && job.state() == JobState.ROLLED_BACK) {
        assertThat(cpus(cluster)).as(where).isEqualTo(4);
        run(cluster, ROLLBACK);
      }
      cluster.awaitHealth();
      if (request.equals(TAKE)) {
        assertThat(job.state())
            .as(where)
            .isIn(JobState.DONE, JobState.ROLLED_BACK, JobState.FAILED);
        assertThat(volume(cluster).snapshots())
            .as(where)
            .hasSize(job.state() == JobState.DONE ? 1 : 0);
      } else if (request.equals(ROLLBACK)) {
        assertThat(cpus(cluster)).as(where).isEqualTo(2);
        assertThat(volume(cluster).snapshots()).as(where).hasSize(1);
      } else if (job.state() == JobState.DONE) {
        assertThat(volume(cluster).snapshots()).as(where).isEmpty();
      }
      assertClean(cluster, where);
    }
  }

  @Test
  void theSurvivorGivesUpADeadNodeAndRollsBackAlone() {
    ScriptedCluster cluster = prepared(1, true);
    Machine source = runningOn(cluster).getFirst();
    VolumeJobsTest.start(cluster, ROLLBACK);
    cluster.await("the first write", () -> snapshots(cluster).isHalfWritten());
    source.breakDown();
    cluster.pacer.advance(Duration.ofMinutes(2));
    assertThat(ended(cluster).cause()).contains("the node was fenced");

    cluster.ask(
        Endpoints.ORDER,
        new OrderRequest(new Order.TargetRoleOrder(VM, Role.STARTED, Optional.empty(), "")));
    cluster.pacer.advance(Duration.ofMinutes(1));
    assertThat(runningOn(cluster)).isEmpty();

    run(cluster, ROLLBACK);
    assertThat(runningOn(cluster)).hasSize(1).doesNotContain(source);
    run(cluster, REMOVE);
    assertThat(snapshots(cluster).on(source.name())).hasSize(1);
    source.repair();
    source.powerOn();
    cluster.awaitHealth();
    assertClean(cluster, "after the return");
  }

  @Test
  void aRollbackPromotesTheNodeThatHasTheSnapshot() {
    ScriptedCluster cluster = prepared(2, true);
    Machine source = runningOn(cluster).getFirst();
    String id = volume(cluster).snapshots().getFirst().spec().id();
    cluster.ask(
        Endpoints.SUBMIT_JOB,
        new JobSubmission(
            new JobRequest(new ReportLostSnapshot(VOLUME, id, source.name()), false, ""),
            List.of(),
            new TreeMap<>()));

    Job job = run(cluster, ROLLBACK);
    assertThat(job.plan().steps())
        .filteredOn(step -> step.action() == JobAction.WRITE_SNAPSHOT)
        .singleElement()
        .matches(step -> !step.nodes().contains(source.name()));
    cluster.awaitHealth();
    assertClean(cluster, "at the end");
  }

  @Test
  void aMoveWaitsForTheSnapshot() {
    ScriptedCluster cluster = prepared(3, false);
    Machine source = runningOn(cluster).getFirst();
    VolumeJobsTest.start(cluster, TAKE);
    cluster.await("the freeze", () -> snapshots(cluster).hasFrozenGuest());
    cluster.ask(
        Endpoints.ORDER,
        new OrderRequest(new Order.StandbyOrder(source.name(), true, Optional.empty(), "")));
    cluster.await("the move", () -> !runningOn(cluster).equals(List.of(source)));

    assertThat(snapshots(cluster).hasFrozenGuest()).isFalse();
    assertThat(ended(cluster).state()).isEqualTo(JobState.DONE);
  }

  private void assertClean(ScriptedCluster cluster, String where) {
    assertThat(violations).as(where).isEmpty();
    assertThat(cluster.world.storage().violations()).as(where).isEmpty();
    assertThat(cluster.record().overrides()).as(where).noneMatch(fact -> fact.job().isPresent());
    assertThat(cluster.record().operation(VM)).as(where).isEmpty();
    assertThat(snapshots(cluster).hasFrozenGuest()).as(where).isFalse();
    assertThat(runningOn(cluster)).as(where).hasSize(1);
    for (Machine machine : cluster.world.machines()) {
      assertThat(snapshots(cluster).on(machine.name()))
          .as("%s, on %s", where, machine)
          .containsExactlyElementsOf(
              volume(cluster).snapshots().stream()
                  .filter(snapshot -> snapshot.spec().nodes().contains(machine.name()))
                  .map(snapshot -> snapshot.spec().id())
                  .toList());
    }
  }

  /** The VM has 2 CPUs in the snapshot, and 4 afterward. */
  private ScriptedCluster prepared(long seed, boolean withSnapshot) {
    ScriptedCluster cluster = new ScriptedCluster(seed, 2, SnapshotJobsTest::knowingTheVm);
    String yaml = cluster.record().revision().orElseThrow().yaml() + VMS;
    cluster.ask(Endpoints.APPLY, new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), ""));
    run(cluster, new ApplyVm(VM, Optional.empty(), true));
    cluster.awaitHealth();
    if (withSnapshot) {
      run(cluster, TAKE);
      run(cluster, ChangeVm.of(VM, Map.of("cpus", "4"), List.of()));
      watch(cluster);
    }
    return cluster;
  }

  /** The oracle must know beforehand which volume belongs to a VM that can migrate. */
  private static Blueprint knowingTheVm(Blueprint random) {
    Blueprint base = VolumeJobsTest.small(random);
    return new Blueprint(
        base.nodes(),
        base.yaml(),
        Blueprint.read(base.yaml() + VMS).definitions().orElseThrow(),
        base.duties(),
        base.rules(),
        base.hardware());
  }

  private void watch(ScriptedCluster cluster) {
    if (snapshots(cluster).isHalfWritten() && !runningOn(cluster).isEmpty()) {
      violations.add(cluster.world.timeline().now());
    }
    cluster.world.timeline().after(Duration.ofMillis(100), () -> watch(cluster));
  }

  private static Job run(ScriptedCluster cluster, VolumeRequest request) {
    VolumeJobsTest.start(cluster, request);
    Job job = ended(cluster);
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    return job;
  }

  private static Job ended(ScriptedCluster cluster) {
    cluster.await(
        "the end of the job",
        () ->
            cluster.health.leader().isPresent()
                && !cluster.record().jobs().getLast().state().isActive());
    return cluster.record().jobs().getLast();
  }

  private static List<Machine> runningOn(ScriptedCluster cluster) {
    return cluster.world.machines().stream()
        .filter(machine -> machine.instance(VM.value()).isUp())
        .toList();
  }

  private static int cpus(ScriptedCluster cluster) {
    return cluster.record().vm(VM).orElseThrow().spec().cpus();
  }

  private static ManagedVolume volume(ScriptedCluster cluster) {
    return cluster.record().volume(VOLUME).orElseThrow();
  }

  private static SimulatedSnapshots snapshots(ScriptedCluster cluster) {
    return cluster.world.storage().snapshots();
  }
}
