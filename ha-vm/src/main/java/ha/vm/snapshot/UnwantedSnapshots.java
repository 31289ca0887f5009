package ha.vm.snapshot;

import ha.model.ledger.ClusterRecord;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import java.util.stream.Stream;

/**
 * Decides on a snapshot that a node has, but no longer needs. The cluster state may have been
 * restored from a backup, so a snapshot that it does not list is not necessarily removed (S14).
 */
public final class UnwantedSnapshots {
  private UnwantedSnapshots() {}

  /** True if it was temporary, or if the cluster state shows that it was removed or lost. */
  public static boolean mayDelete(ClusterRecord record, String id) {
    return SnapshotSpec.isTemporary(id)
        || Stream.concat(
                record.volumes().stream()
                    .flatMap(volume -> volume.snapshots().stream())
                    .map(VolumeSnapshot::spec),
                record.jobs().stream().flatMap(job -> job.plan().snapshot().stream()))
            .anyMatch(spec -> spec.id().equals(id));
  }
}
