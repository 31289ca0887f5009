package ha.backup;

import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.LeaderStep;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.job.JobState;
import ha.model.vm.VmRecord;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The backups of a renamed VM. */
final class CloneAndRenameTest {
  private static final ResourceId SHOP = new ResourceId("shop");

  private final RestoreCluster cluster =
      new RestoreCluster(
          TestLeader.YAML
              + """
              vms:
                web:
                  firmware: uefi
                  tpm: true
                  disks: {root: {size: 1G}, web: {size: 2G}}
                  networks: {lan: {bridge: br0}}
                  cloud-init: {address: 10.0.0.5/24, user: web}
              backup: {repository: /mnt/nas/backup, exclude: [web]}
              """);

  @BeforeEach
  void createTheOriginal() throws Refusal {
    cluster.create(WEB);
  }

  @Test
  void aRenamedVmKeepsItsDevicesAndBackups() throws Refusal {
    VmRecord old = cluster.vm(WEB);
    cluster.submit(new VolumeRequest.TrackBackups());
    var rename = new VolumeRequest.RenameVm(WEB, SHOP);
    assertThatThrownBy(() -> cluster.submit(rename)).hasMessageContaining("only a stopped VM");
    cluster.stop(WEB);
    cluster.submit(rename);

    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(cluster.leader.record.vms())
        .containsExactly(
            old.withName(SHOP).with(old.spec().with("volume", "web-disk"), old.devices()));
    assertThat(cluster.leader.yaml()).contains("exclude: [shop]");
    assertThat(cluster.leader.record.override(LeaderStep.stopOf(SHOP).key())).isPresent();

    cluster.submit(
        new VolumeRequest.TestRestore(
            BackupSubject.of(old), RestoreCluster.ID, Optional.empty(), Optional.of(false)));
    cluster.finish();
    assertThat(cluster.leader.record.backups())
        .filteredOn(status -> status.test().isPresent())
        .map(status -> status.subject().name())
        .containsExactly("shop");
  }
}
