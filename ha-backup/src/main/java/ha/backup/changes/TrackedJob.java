package ha.backup.changes;

import ha.backup.restic.BackupRepository;
import ha.backup.restic.Restic;
import ha.backup.source.SnapshotDevice;
import ha.jobs.NodeStep;
import ha.model.job.BackupDetail;
import ha.model.job.JobResult;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;

/** A backup job with the step {@code TRACK_CHANGES}, on the node that runs its VM. */
record TrackedJob(NodeStep run) {
  BackupDetail detail() {
    return run.detail(BackupDetail.class);
  }

  /** The ID of the job's snapshot. */
  String id() {
    return detail().snapshot().orElseThrow().id();
  }

  VmRecord vm() {
    return detail().snapshot().orElseThrow().vm().orElseThrow();
  }

  ManagedVolume volume() {
    return run.job().plan().volumes().getFirst();
  }

  /** The disks that have a bitmap. The others are always stored whole. */
  List<VmDevice> disks() {
    return vm().attached(VmDevice.DeviceType.DISK);
  }

  static int number(VmDevice disk) {
    return disk.volumeNumber().orElseThrow();
  }

  /** Use it only after the step {@code THAW_GUEST}. */
  SnapshotDevice device(VmDevice disk) throws IOException, InterruptedException {
    return SnapshotDevice.of(run, number(disk));
  }

  ChangeTracking tracking() {
    return run.service(ChangeTracking.class);
  }

  ChangeFiles files() {
    return new ChangeFiles(tracking().directory().resolve(volume().id()));
  }

  BackupRepository repository() {
    return run.service(BackupRepository.Opener.class).open(detail().settings().repository());
  }

  /** Marks the differential backups of the base, and returns the finding for the leader. */
  JobResult reportUntracked(ChangeFiles.BackupBase base, long blocks)
      throws IOException, InterruptedException {
    repository().markSuspect(detail().subject(), base.snapshots());
    long suspects =
        repository().contents(Restic.STALL_TIMEOUT).backups().stream()
            .filter(backup ->
                backup.suspect().isPresent() && backup.snapshots().containsAll(base.snapshots()))
            .count();
    return JobResult.of(new BackupDetail.UntrackedFound(blocks, (int) suspects));
  }
}
