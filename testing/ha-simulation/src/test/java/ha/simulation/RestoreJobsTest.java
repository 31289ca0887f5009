package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.RunBackup;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.api.job.VolumeRequest.TestRestore;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.simulation.VolumeJobsTest.Trouble;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedStorage;
import ha.testing.Slow;
import java.time.Duration;
import java.time.Instant;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Restores and restore tests on a simulated cluster, with a fault at each step. */
@Slow
final class RestoreJobsTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final ResourceId VOLUME = new ResourceId("web-disk");
  private static final String ID = "b".repeat(64);
  private static final String YAML =
      """
      backup: {repository: /mnt/nas, schedule: never}
      vms:
        web: {disks: {root: {size: 1G}}, ssh-setup: false}
      """;

  /** {@code -Dha.allFaults=true} runs each fault on either node, which takes several minutes. */
  static Stream<Arguments> faults() {
    return Boolean.getBoolean("ha.allFaults")
        ? Stream.of(Trouble.values())
            .flatMap(trouble -> Stream.of(0, 1).map(victim -> Arguments.of(trouble, victim)))
        : Stream.of(Arguments.of(Trouble.POWER_LOSS_IN_STEP, 0));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aRestoreToNewDisksFinishesOrLeavesNothing(Trouble trouble, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position);
      VolumeRequest request =
          new RestoreAsNew(
              VM,
              ID,
              backUp(cluster),
              StorageTarget.DEFAULT,
              new TreeMap<>(),
              Optional.empty(),
              Optional.empty(),
              Optional.of(true));
      run(cluster, new RemoveVm(VM, List.of(volume(cluster).id())));
      Job job = strike(cluster, request, position, trouble, victim);
      steps = job.plan().steps().size();
      String where = where(job, position);

      if (trouble.compareTo(Trouble.DAEMON_KILLED) <= 0) {
        assertThat(job.state()).as(where).isEqualTo(JobState.DONE);
      }
      if (cluster.record().vm(VM).isEmpty()) {
        assertThat(runningOn(cluster)).as(where).isEmpty();
        if (job.state() != JobState.ROLLED_BACK) {
          run(cluster, new VolumeRequest.RemoveVolume(VOLUME));
        }
        assertThat(cluster.record().volumes()).as(where).isEmpty();
        run(cluster, request);
      }
      assertHealthy(cluster, where);
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void theVmNeverRunsOnAHalfRestoredDisk(Trouble trouble, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position);
      var request = new RestoreInPlace(VM, ID, backUp(cluster), volume(cluster).id(), false);
      run(cluster, ChangeVm.of(VM, Map.of("cpus", "4"), List.of()));
      List<Duration> violations = new ArrayList<>();
      watch(cluster, false, violations);
      Job job = strike(cluster, request, position, trouble, victim);
      steps = job.plan().steps().size();
      String where = where(job, position);

      if (volume(cluster).halfWritten().isPresent()) {
        assertThat(runningOn(cluster)).as(where).isEmpty();
        run(cluster, request);
      } else if (job.state() == JobState.ROLLED_BACK) {
        assertThat(vm(cluster).spec().cpus()).as(where).isEqualTo(4);
        assertHealthy(cluster, where);
        run(cluster, request);
      }
      assertHealthy(cluster, where);
      assertThat(vm(cluster).spec().cpus()).as(where).isEqualTo(2);
      assertThat(violations).as(where).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aTestEndsAndPassesOnlyAfterAllItsSteps(Trouble trouble, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position);
      Job job = strike(cluster, test(cluster), position, trouble, victim);
      steps = job.plan().steps().size();
      assertThat(result(cluster).filter(RestoreTestResult::passed).isPresent())
          .as(where(job, position))
          .isEqualTo(job.state() == JobState.DONE);
      assertHealthy(cluster, where(job, position));
      run(cluster, test(cluster));
      assertThat(result(cluster).map(RestoreTestResult::booted)).contains(true);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTestGuestIsGoneBeforeAVmArrives(boolean failover) {
    ScriptedCluster cluster = prepared(1);
    Machine source = runningOn(cluster).getFirst();
    Machine target = cluster.world.machine(1 - source.index());
    cluster.world.storage().prolong(JobAction.BOOT_BACKUP, Duration.ofMinutes(5));
    VolumeJobsTest.start(cluster, test(cluster));
    cluster.await("the boot", () -> cluster.world.storage().runs(target, JobAction.BOOT_BACKUP));

    if (failover) {
      source.breakDown();
    } else {
      Order standby = new Order.StandbyOrder(source.name(), true, Optional.empty(), "");
      cluster.ask(Endpoints.ORDER, new OrderRequest(standby));
    }
    Duration limit = cluster.world.timeline().now().plusMinutes(2);
    while (!runningOn(cluster).contains(target)) {
      assertThat(cluster.world.timeline().now()).isLessThan(limit);
      cluster.pacer.advance(Duration.ofMillis(10));
    }
    assertThat(cluster.world.storage().runs(target, JobAction.BOOT_BACKUP)).isFalse();

    cluster.pacer.advance(Duration.ofMinutes(6));
    assertThat(ended(cluster).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void theSurvivorFinishesARestoreInPlace() {
    ScriptedCluster cluster = prepared(2);
    Machine writer = runningOn(cluster).getFirst();
    var request = new RestoreInPlace(VM, ID, backUp(cluster), volume(cluster).id(), false);
    VolumeJobsTest.start(cluster, request);
    cluster.await("the write", () -> cluster.world.storage().runs(writer, JobAction.WRITE_BACKUP));
    writer.breakDown();
    cluster.pacer.advance(Duration.ofMinutes(2));
    assertThat(ended(cluster).state()).isEqualTo(JobState.FAILED);
    assertThat(runningOn(cluster)).isEmpty();

    run(cluster, request);
    assertThat(runningOn(cluster)).hasSize(1).doesNotContain(writer);
  }

  @Test
  void aRestoreOvertakesAPruneJobThatWaitsForABackup() {
    ScriptedCluster cluster = prepared(1);
    SimulatedStorage storage = cluster.world.storage();
    storage.prolong(JobAction.STORE_CLUSTER_FILES, Duration.ofSeconds(5));
    storage.prolong(JobAction.WRITE_BACKUP, Duration.ofSeconds(15));
    Job backup = VolumeJobsTest.start(cluster, new RunBackup(SubjectKind.CLUSTER, "bob", false));
    Job prune = VolumeJobsTest.start(cluster, new PruneBackups(Optional.empty(), false));
    Job restore =
        VolumeJobsTest.start(
            cluster, new RestoreInPlace(VM, ID, backUp(cluster), volume(cluster).id(), false));

    while (current(cluster, restore).state().isActive()) {
      assertThat(current(cluster, prune).step().map(JobStep::action))
          .contains(JobAction.WAIT_FOR_REPOSITORY);
      assertThat(cluster.world.timeline().now()).isLessThan(Duration.ofMinutes(10));
      cluster.pacer.advance(Duration.ofMillis(100));
    }

    assertThat(current(cluster, backup).state()).isEqualTo(JobState.DONE);
    assertThat(current(cluster, restore).state()).isEqualTo(JobState.DONE);
    cluster.await("the prune job", () -> current(cluster, prune).state() == JobState.DONE);
    assertHealthy(cluster, "after the prune job");
  }

  private static Job current(ScriptedCluster cluster, Job job) {
    return cluster.record().job(job.id()).orElseThrow();
  }

  /** The disks are torn from the start of a write until a write has finished. */
  private static void watch(ScriptedCluster cluster, boolean wasTorn, List<Duration> violations) {
    var storage = cluster.world.storage();
    boolean writing =
        cluster.world.machines().stream()
            .anyMatch(one -> storage.runs(one, JobAction.WRITE_BACKUP));
    boolean torn = writing || (wasTorn && !storage.hasFinished(JobAction.WRITE_BACKUP));
    if (torn && !runningOn(cluster).isEmpty()) {
      violations.add(cluster.world.timeline().now());
    }
    cluster.world.timeline().after(Duration.ofMillis(50), () -> watch(cluster, torn, violations));
  }

  private static Job strike(
      ScriptedCluster cluster, VolumeRequest request, int position, Trouble trouble, int victim) {
    VolumeJobsTest.startAndStrike(
        cluster, request, position, trouble, cluster.world.machine((position + victim) % 2));
    Job job = ended(cluster);
    cluster.world.storage().failWhen(_ -> false);
    cluster.pacer.advance(Duration.ofMinutes(1));
    return job;
  }

  private static String where(Job job, int position) {
    return job.plan().steps().get(position).action() + ": " + job.cause();
  }

  private static void assertHealthy(ScriptedCluster cluster, String where) {
    cluster.awaitHealth();
    assertThat(cluster.world.storage().violations()).as(where).isEmpty();
    assertThat(cluster.record().overrides()).as(where).noneMatch(fact -> fact.job().isPresent());
    assertThat(runningOn(cluster)).as(where).hasSize(1);
  }

  /** The oracle must know beforehand which volume belongs to a VM that can migrate. */
  private static ScriptedCluster prepared(long seed) {
    ScriptedCluster cluster =
        new ScriptedCluster(
            seed,
            2,
            random -> {
              Blueprint base = VolumeJobsTest.small(random);
              return new Blueprint(
                  base.nodes(),
                  base.yaml(),
                  Blueprint.read(base.yaml() + YAML).definitions().orElseThrow(),
                  base.duties(),
                  base.rules(),
                  base.hardware());
            });
    String yaml = cluster.record().revision().orElseThrow().yaml() + YAML;
    cluster.ask(Endpoints.APPLY, new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), ""));
    run(cluster, new ApplyVm(VM, Optional.empty(), true));
    cluster.awaitHealth();
    return cluster;
  }

  private static BackupManifest backUp(ScriptedCluster cluster) {
    return new BackupManifest(
        BackupManifest.FORMAT,
        "old",
        BackupSubject.of(vm(cluster)),
        Instant.EPOCH,
        cluster.world.machine(0).name(),
        true,
        Optional.of(vm(cluster)),
        Optional.of(volume(cluster)),
        List.of(new BackupFile("root.raw", Optional.of(0), ID, 1 << 30, ID, 0)),
        List.of(),
        Optional.empty());
  }

  private static TestRestore test(ScriptedCluster cluster) {
    return new TestRestore(BackupSubject.of(vm(cluster)), ID, Optional.empty(), Optional.empty());
  }

  private static Optional<RestoreTestResult> result(ScriptedCluster cluster) {
    return cluster.record().backups().stream()
        .filter(status -> status.subject().name().equals(VM.value()))
        .findFirst()
        .flatMap(BackupStatus::test);
  }

  private static void run(ScriptedCluster cluster, VolumeRequest request) {
    VolumeJobsTest.start(cluster, request);
    Job job = ended(cluster);
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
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

  private static VmRecord vm(ScriptedCluster cluster) {
    return cluster.record().vm(VM).orElseThrow();
  }

  private static ManagedVolume volume(ScriptedCluster cluster) {
    return cluster.record().volume(VOLUME).orElseThrow();
  }
}
