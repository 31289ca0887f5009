package ha.storage.plan;

import static ha.storage.host.TestVolumes.WEB;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.feature.StorageFeature;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Requests of VM jobs that would destroy the data of a volume. */
final class VolumeGuardsTest {
  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);

  @Test
  void theFirstDiskIsNotDeletedAlone() {
    assertThatThrownBy(() -> new DiskChanges(preflight(WEB)).delete(WEB, 0))
        .hasMessageContaining("only with the whole volume");
  }

  @Test
  void aVolumeWithAFileSystemDoesNotBecomeTheDiskOfAVm() {
    var ext4 = Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv"));
    var volume =
        new ManagedVolume(
            WEB.name(),
            WEB.id(),
            WEB.bytes(),
            WEB.backingBytes(),
            WEB.minor(),
            WEB.port(),
            WEB.replicas(),
            ext4,
            true,
            WEB.verify(),
            Optional.empty());
    assertThatThrownBy(
            () -> new KnownVolumes(preflight(volume)).forNewVm(WEB.name(), new ResourceId("vm")))
        .hasMessageContaining("has a file system");
  }

  private Preflight preflight(ManagedVolume volume) {
    leader.commit(List.of(leader.context().recorded(volume)));
    var request =
        new JobRequest(
            new VolumeRequest.ApplyVm(new ResourceId("vm"), Optional.empty(), false), false, "");
    return new Preflight(leader.context(), new JobSubmission(request, List.of(), new TreeMap<>()));
  }
}
