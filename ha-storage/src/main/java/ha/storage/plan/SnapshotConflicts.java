package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.job.HostInventory.VolumeGroup;
import ha.api.job.VolumeError;
import ha.model.NodeName;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.storage.job.JobContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Keeps the other jobs from failing on a snapshot, and from deleting one unnoticed (S14). */
record SnapshotConflicts(JobContext context, ManagedVolume volume) {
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
          Kind.REFUSED,
          VolumeError.VOLUME_HAS_SNAPSHOT,
          "the volume '%s' has the snapshot '%s', and %s"
              .formatted(volume.name(), snapshot.name(), rule),
          Fix.hactl("vm", "snapshot", "remove", vm.name(), snapshot.name()));
    }
  }

  /** Warns if a job that adds space leaves too little for a snapshot of a volume in that group. */
  List<String> spaceWarnings(Preflight preflight) {
    List<String> warnings = new ArrayList<>();
    for (var host : preflight.submission().hosts()) {
      for (ManagedVolume.Backing replica : volume.on(host.node()).stream().toList()) {
        VolumeGroup group = host.volumeGroup(replica.volumeGroup()).orElse(null);
        long free =
            group == null ? host.disk().map(disk -> disk.bytes()).orElse(0L) : group.freeBytes();
        for (ManagedVolume disk : volume.disks()) {
          String name = disk.on(host.node()).orElseThrow().logicalVolume();
          free -=
              disk.backingBytes()
                  - (group == null ? 0 : group.logicalVolumes().getOrDefault(name, 0L));
        }
        long needed = reserve(volume, replica);
        for (ManagedVolume other : context.record().volumes()) {
          needed = Math.max(needed, reserve(other, replica));
        }
        if (free < needed) {
          warnings.add(
              "The volume group '%s' on %s will have %s free, but snapshots and backups need %s."
                  .formatted(
                      replica.volumeGroup(),
                      host.node(),
                      Sizes.rounded(Math.max(0, free)),
                      Sizes.rounded(needed)));
        }
      }
    }
    return warnings;
  }

  private static long reserve(ManagedVolume volume, ManagedVolume.Backing place) {
    return volume.disks().stream()
        .filter(disk ->
            disk.on(place.node())
                .filter(own -> own.volumeGroup().equals(place.volumeGroup()))
                .isPresent())
        .mapToLong(disk -> SnapshotSpec.reserveBytes(disk.backingBytes()))
        .sum();
  }
}
