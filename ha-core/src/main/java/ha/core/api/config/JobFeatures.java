package ha.core.api.config;

import ha.backup.BackupJobs;
import ha.backup.SnapshotReserve;
import ha.backup.restore.RestoreJobs;
import ha.jobs.JobTypes;
import ha.storage.plan.VolumeJobs;
import ha.storage.plan.VolumeRequests;
import ha.vm.copy.CloneJobs;
import ha.vm.copy.RenameJobs;
import ha.vm.drill.DrillJobs;
import ha.vm.export.ExportJobs;
import ha.vm.image.ImageJobs;
import ha.vm.plan.VmJobTypes;
import ha.vm.reboot.PatchJobs;
import ha.vm.snapshot.SnapshotJobs;
import java.util.List;

/** Registers the features that have jobs. */
public final class JobFeatures {
  public static final JobTypes ALL =
      new JobTypes(
          List.of(
              VolumeJobs.TYPES,
              VmJobTypes.TYPES,
              ImageJobs.TYPES,
              SnapshotJobs.TYPES,
              PatchJobs.TYPES,
              DrillJobs.TYPES,
              ExportJobs.TYPES,
              CloneJobs.TYPES,
              RenameJobs.TYPES,
              BackupJobs.TYPES,
              RestoreJobs.TYPES),
          List.of(SnapshotReserve::protect, VolumeRequests::warnOfSingleReplica));

  private JobFeatures() {}
}
