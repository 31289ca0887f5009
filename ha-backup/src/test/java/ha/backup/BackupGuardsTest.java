package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.backup.restic.RepositoryContents;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.job.PruneDetail;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Refusals that keep a prune job or a restore from destroying data. */
final class BackupGuardsTest {
  private final RestoreCluster cluster =
      new RestoreCluster(TestLeader.YAML + "backup: {repository: /mnt/nas}\n");

  /** The data of an unreadable manifest would look like the leftovers of an interrupted backup. */
  @Test
  void nothingExpiresWhileASnapshotIsUnreadable() throws Exception {
    var prune =
        new PruneDetail(
            cluster.leader.context().definitions().backup().orElseThrow(),
            List.of(),
            Optional.empty(),
            true,
            Optional.empty(),
            List.of(),
            Optional.empty());
    Instant now = cluster.leader.now;
    assertThat(BackupExpiry.of(prune, new RepositoryContents("[]", true), now).snapshots())
        .isEmpty();
    assertThatThrownBy(() -> BackupExpiry.of(prune, new RepositoryContents("[]", false), now))
        .hasMessageContaining("nothing was deleted");
  }

  @Test
  void aVolumeIsNotOverwrittenWithAnotherTypeOfFileSystem() throws Refusal {
    ManagedVolume saved = create("old", VolumeFileSystem.Type.EXT4);
    ManagedVolume target = create("files", VolumeFileSystem.Type.XFS);
    BackupManifest backup = cluster.manifest(Optional.empty(), saved, RestoreCluster.files(saved));
    var request =
        new VolumeRequest.RestoreInPlace(
            target.name(), RestoreCluster.ID, backup, target.id(), false);
    assertThatThrownBy(() -> cluster.submit(request))
        .hasMessageContaining("the backup contains ext4");
  }

  private ManagedVolume create(String name, VolumeFileSystem.Type type) throws Refusal {
    ResourceId id = new ResourceId(name);
    cluster.submit(
        new VolumeRequest.CreateVolume(
            id,
            1 << 30,
            StorageTarget.DEFAULT,
            Optional.of(new VolumeFileSystem(type, "/srv/" + name)),
            Optional.empty()));
    cluster.finish();
    return cluster.leader.record.volume(id).orElseThrow();
  }
}
