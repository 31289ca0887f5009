package ha.model.job;

import ha.model.vm.VmRecord;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import java.util.List;
import java.util.Optional;

/**
 * A job that creates a VM from a snapshot of another one.
 *
 * @param disks those of an existing snapshot; empty if the job takes the snapshot
 */
public record CloneDetail(
    String title, Optional<SnapshotSpec> snapshot, List<VolumeSnapshot.SnapshotDisk> disks)
    implements JobDetail {
  public CloneDetail {
    disks = List.copyOf(disks);
  }

  public VmRecord original() {
    return snapshot.flatMap(SnapshotSpec::vm).orElseThrow();
  }
}
