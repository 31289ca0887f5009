package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.simulation.VolumeJobsTest.Trouble;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedStorage;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Backup and prune jobs on a simulated cluster, with a fault at each step. */
@Slow
final class BackupJobsTest {
  private static final ResourceId VM = new ResourceId("web");
  private static final String YAML =
      """
      vms:
        web:
          disks: {root: {size: 1G}, data: {size: 1G}}
          networks: {lan: {bridge: br0}}
          ssh-setup: false
      backup: {repository: /mnt/nas/backup}
      """;

  enum BackupTask {
    VM(new RunBackup(SubjectKind.VM, "web", false), 2),
    CLUSTER_FILES(new RunBackup(SubjectKind.CLUSTER, "bob", false), 1),
    PRUNE(new PruneBackups(Optional.empty(), false), 0);

    @SuppressWarnings("ImmutableEnumChecker") // The records are immutable.
    final VolumeRequest request;

    final int files;

    BackupTask(VolumeRequest request, int files) {
      this.request = request;
      this.files = files;
    }
  }

  /** {@code -Dha.allFaults=true} runs every combination. */
  static Stream<Arguments> faults() {
    List<Arguments> all = new ArrayList<>();
    for (BackupTask task : BackupTask.values()) {
      for (Trouble trouble : Trouble.values()) {
        for (int victim = 0; victim < 2; victim++) {
          if (Boolean.getBoolean("ha.allFaults")
              || (trouble == Trouble.POWER_LOSS_IN_STEP && (task == BackupTask.VM || victim == 1))
              || (trouble == Trouble.CANCELED_AND_POWER_LOSS
                  && task == BackupTask.VM
                  && victim == 0)) {
            all.add(Arguments.of(task, trouble, victim));
          }
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultAtEachStep(BackupTask task, Trouble trouble, int victim) {
    for (int position = 0, steps = 1; position < steps; position++) {
      ScriptedCluster cluster = prepared(position);
      Job started =
          VolumeJobsTest.startAndStrike(
              cluster, task.request, position, trouble, cluster.world.machine(victim));
      steps = started.plan().steps().size();
      Job job = VolumeJobsTest.awaitEnd(cluster);
      cluster.pacer.advance(Duration.ofSeconds(10));
      String where = started.plan().steps().get(position).action() + ": " + job.cause();

      assertNothingLeft(cluster, where);
      if (task != BackupTask.PRUNE) {
        BackupStatus status = cluster.record().backups().getFirst();
        assertThat(status.last().isPresent()).as(where).isNotEqualTo(status.failure().isPresent());
        assertThat(status.last().isPresent() || job.state() != JobState.DONE).as(where).isTrue();
        assertThat(status.last().stream())
            .as(where)
            .allMatch(last -> cluster.world.storage().repository().isComplete(last, task.files));
      }
      VolumeJobsTest.start(cluster, task.request);
      assertThat(VolumeJobsTest.awaitEnd(cluster).state()).as(where).isEqualTo(JobState.DONE);
      assertThat(cluster.record().backups()).as(where).allMatch(one -> one.failure().isEmpty());
    }
  }

  @Test
  void theVmCanMigrateDuringABackupAndALostReaderDoesNotBlockTheNextOne() {
    ScriptedCluster cluster = prepared(1);
    VolumeJobsTest.start(cluster, BackupTask.VM.request);
    while (cluster.record().jobs().getLast().step().orElseThrow().action()
        != JobAction.STORE_DISK) {
      cluster.pacer.advance(Duration.ofMillis(10));
    }
    assertThat(cluster.record().operation(VM)).isEmpty();
    NodeName reader = cluster.record().jobs().getLast().waitingFor().getFirst();
    Machine machine =
        cluster.world.machines().stream()
            .filter(m -> m.name().equals(reader))
            .findFirst()
            .orElseThrow();
    assertThat(machine.instance("web").isUp()).isFalse();

    machine.breakDown();
    assertThat(ended(cluster).cause()).contains("fenced");
    cluster.pacer.advance(Duration.ofMinutes(1));
    VolumeJobsTest.start(cluster, BackupTask.VM.request);
    assertThat(ended(cluster).state()).isEqualTo(JobState.DONE);

    machine.repair();
    machine.powerOn();
    cluster.pacer.advance(Duration.ofMinutes(3));
    assertNothingLeft(cluster, "after the return");
  }

  private static void assertNothingLeft(ScriptedCluster cluster, String where) {
    SimulatedStorage storage = cluster.world.storage();
    assertThat(storage.violations()).as(where).isEmpty();
    assertThat(storage.snapshots().hasFrozenGuest()).as(where).isFalse();
    assertThat(cluster.world.machines())
        .as(where)
        .allMatch(machine -> storage.snapshots().on(machine.name()).isEmpty());
    assertThat(cluster.record().operation(VM)).as(where).isEmpty();
  }

  private static Job ended(ScriptedCluster cluster) {
    cluster.await(
        "the end of the job",
        () ->
            cluster.health.leader().isPresent()
                && !cluster.record().jobs().getLast().state().isActive());
    return cluster.record().jobs().getLast();
  }

  private static ScriptedCluster prepared(long seed) {
    ScriptedCluster cluster = new ScriptedCluster(seed, 2, VolumeJobsTest::small);
    cluster.world.storage().refuseScheduledJobs();
    String yaml = cluster.record().revision().orElseThrow().yaml() + YAML;
    cluster.ask(Endpoints.APPLY, new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), ""));
    VolumeJobsTest.start(cluster, new ApplyVm(VM, Optional.empty(), true));
    assertThat(VolumeJobsTest.awaitEnd(cluster).state()).isEqualTo(JobState.DONE);
    return cluster;
  }
}
