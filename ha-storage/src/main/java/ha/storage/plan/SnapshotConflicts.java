package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import java.util.List;
import java.util.function.Predicate;

/** Keeps the other jobs from failing on a snapshot, and from deleting one unnoticed (S14). */
public record SnapshotConflicts(JobContext context, ManagedVolume volume) {
  /** LVM cannot extend an active logical volume that has a snapshot, and deletes both together. */
  void requireNoneOfDisk(int number, String change) throws Refusal {
    requireNone(
        snapshot ->
            !snapshot.spec().nodes().isEmpty()
                && snapshot.disks().stream().anyMatch(disk -> disk.number() == number),
        "a disk cannot be " + change + " while it has a snapshot");
  }

  void requireNoneOn(NodeName node) throws Refusal {
    requireNone(
        snapshot -> snapshot.spec().nodes().contains(node),
        "a replica cannot move to another disk while it has a snapshot");
  }

  /** The volume after the replica on {@code node} was rebuilt, which deletes its snapshots. */
  ManagedVolume afterRebuild(NodeName node, List<String> warnings) throws Refusal {
    requireNone(
        snapshot -> snapshot.spec().nodes().equals(List.of(node)),
        "replacing the disk would delete the only copy of a snapshot");
    volume.snapshots().stream()
        .filter(snapshot -> snapshot.spec().nodes().contains(node))
        .forEach(snapshot ->
            warnings.add(
                "The snapshot '%s' is deleted on %s, and remains on the other node."
                    .formatted(snapshot.name(), node)));
    return volume.withSnapshots(
        volume.snapshots().stream().map(snapshot -> snapshot.without(node)).toList());
  }

  /** The snapshots of a replica do not move with it. */
  public void requireCopiesBesides(NodeName node) throws Refusal {
    requireNone(
        snapshot -> snapshot.spec().nodes().equals(List.of(node)),
        "moving the replica would delete its only copy, on " + node);
  }

  private void requireNone(Predicate<VolumeSnapshot> conflicts, String rule) throws Refusal {
    VolumeSnapshot snapshot =
        volume.snapshots().stream().filter(conflicts).findFirst().orElse(null);
    if (snapshot != null) {
      VmRecord vm =
          context.record().vms().stream()
              .filter(one -> one.volumeId().equals(volume.id()))
              .findFirst()
              .orElseGet(snapshot.spec().vm()::orElseThrow);
      throw new Refusal(
          VolumeError.VOLUME_HAS_SNAPSHOT,
          "the volume '%s' has the snapshot '%s', and %s"
              .formatted(volume.name(), snapshot.name(), rule),
          Fix.hactl("vm", "snapshot", "remove", vm.name(), snapshot.name()));
    }
  }
}
