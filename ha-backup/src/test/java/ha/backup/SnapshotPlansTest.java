package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.vm.VmCluster;
import ha.vm.usage.ReservedSpace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The space that {@link SnapshotReserve} keeps free. */
final class SnapshotPlansTest {
  private static final long GIB = 1L << 30;

  private final RestoreCluster cluster =
      new RestoreCluster(
          TestLeader.YAML
              + """
              vms:
                web:
                  memory: 4G
                  disks: {root: {size: 40G}, data: {size: 20G}}
                  networks: {lan: {bridge: br0}}
              """);
  private final TestLeader leader = cluster.leader;

  @BeforeEach
  void createVmAndSnapshot() throws Refusal {
    cluster.create(VmCluster.WEB);
    cluster.submit(new CreateSnapshot(VmCluster.WEB, "old"));
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    List<SnapshotDisk> disks =
        List.of(new SnapshotDisk(0, 40 * GIB), new SnapshotDisk(1, 20 * GIB));
    cluster.report(new StepOutcome.StepDone(JobResult.of(new SnapshotCreated(leader.now, disks))));
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
  }

  @Test
  void warnsIfANewVmLeavesNoSpaceForSnapshots() throws Refusal {
    String yaml = leader.yaml();
    ApplyVm create = new ApplyVm(new ResourceId("db"), Optional.empty(), false);
    leader.configure(yaml + "  db: {disks: {root: {size: 400G}}}\n");
    assertThat(cluster.submit(create, true).warnings())
        .noneMatch(text -> text.contains("snapshot"));
    leader.configure(yaml + "  db: {disks: {root: {size: 490G}}}\n");
    assertThat(cluster.submit(create, true).warnings())
        .anyMatch(text -> text.contains("'vg0' on bob will have") && text.contains("needs 49"));
  }

  @Test
  void noVmOrVolumeTakesTheSpaceOfTheConfiguredBackups() throws Refusal {
    String yaml = leader.yaml();
    String backup = "backup: {repository: /mnt/nas}\n";
    VolumeRequest volume =
        new VolumeRequest.CreateVolume(
            new ResourceId("big"),
            497 * GIB,
            StorageTarget.DEFAULT,
            Optional.empty(),
            Optional.empty());
    assertThat(cluster.submit(volume, true).warnings()).anyMatch(text -> text.contains("needs 6"));
    leader.configure(yaml + backup);
    assertRefused(volume, "the backups need 6");

    ApplyVm create = new ApplyVm(new ResourceId("db"), Optional.empty(), false);
    yaml += "  db: {disks: {root: {size: 490G}}}\n";
    leader.configure(yaml + backup);
    assertRefused(create, "the backups need 49");
    leader.configure(yaml + backup.replace("}", ", exclude: [db]}"));
    assertThat(cluster.submit(create, true).warnings()).anyMatch(text -> text.contains("needs 49"));
  }

  /** A named snapshot of web needs 60 GiB, and that of its backup 6 GiB. */
  @Test
  void aNamedSnapshotLeavesTheSpaceOfTheBackups() throws Refusal {
    CreateSnapshot snapshot = new CreateSnapshot(VmCluster.WEB, "new");
    cluster.freeBytes = 59 * GIB;
    assertRefused(snapshot, "a snapshot of 'web-disk' needs 60 GiB");
    cluster.freeBytes = 64 * GIB;
    assertThat(cluster.submit(snapshot, true).job()).isPresent();

    leader.configure(leader.yaml() + "backup: {repository: /mnt/nas}\n");

    assertRefused(snapshot, "the backups need 6");
    cluster.freeBytes = 67 * GIB;
    assertThat(cluster.submit(snapshot, true).job()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "backup: {repository: /mnt/nas}\n"})
  void theOverviewOffersTheLargestDiskThatIsAccepted(String backup) throws Refusal {
    String yaml = leader.yaml();
    leader.configure(yaml + backup);
    ReservedSpace space =
        ReservedSpace.of(
            leader.context().definitions(), leader.record.volumes(), leader.record.vms());
    long offered = space.largestDiskBytes(TestLeader.BOB, "vg0", 500 * GIB) / GIB;
    ApplyVm create = new ApplyVm(new ResourceId("db"), Optional.empty(), false);
    leader.configure(yaml + "  db: {disks: {root: {size: " + offered + "G}}}\n" + backup);
    assertThat(cluster.submit(create, true).job()).isPresent();
    leader.configure(yaml + "  db: {disks: {root: {size: " + (offered + 1) + "G}}}\n" + backup);
    assertRefused(create, "volume group 'vg0'");
    // The snapshot of web needs a little more than 6 GiB.
    assertThat(space.largestDiskBytes(TestLeader.BOB, "vg0", 10 * GIB) / GIB)
        .isEqualTo(backup.isEmpty() ? 9 : 3);
  }

  private void assertRefused(VolumeRequest request, String message) {
    assertThatThrownBy(() -> cluster.submit(request, false))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
  }
}
