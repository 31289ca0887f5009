package ha.storage.plan;

import ha.api.Refusal;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import java.util.List;

/**
 * The parts of {@link DiskChanges} that differ between DRBD devices and files. One for each job.
 */
sealed interface DiskKind permits ReplicatedDisks, FileDisks {

  /** The new volume with its first disk. */
  ManagedVolume allocate(ResourceId name, long bytes) throws Refusal;

  /** The temporary volume that becomes a disk of {@code owner}. */
  ManagedVolume allocateDisk(ManagedVolume owner, int number, long bytes) throws Refusal;

  /** The size for a new disk that gets a copy of one with this nominal and this actual size. */
  long sizeForCopy(long nominal, long guestBytes) throws Refusal;

  VolumePlans creation(ManagedVolume disk, DiskChanges.NewDisk content) throws Refusal;

  /** The steps after which a new or existing volume has the disks that the job has recorded. */
  List<JobStep> joining(ManagedVolume volume, boolean isNew);

  /** Checks that a disk can be added or deleted, and returns the volume to continue with. */
  ManagedVolume changeable(ManagedVolume volume) throws Refusal;

  ManagedVolume grown(ManagedVolume volume, int number, long bytes) throws Refusal;

  VolumePlans growth(ManagedVolume grown, int number, JobAction recording, boolean libvirt)
      throws Refusal;

  /** The steps before a disk leaves the record of its volume. */
  List<JobStep> leaving(ManagedVolume volume, int number);

  JobStep deletion(ManagedVolume disk) throws Refusal;

  /** The last steps of the preparation. */
  default List<JobStep> beforeCommit() {
    return List.of();
  }

  /** The first steps after the point of no return. */
  default List<JobStep> afterCommit() {
    return List.of();
  }
}
