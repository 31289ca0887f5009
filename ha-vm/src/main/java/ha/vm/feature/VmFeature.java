package ha.vm.feature;

import ha.jobs.JobTypes;
import ha.storage.feature.StorageFeature;
import ha.vm.copy.CloneJobs;
import ha.vm.copy.RenameJobs;
import ha.vm.drill.DrillJobs;
import ha.vm.drill.RehearsalJobs;
import ha.vm.export.ExportJobs;
import ha.vm.image.ImageJobs;
import ha.vm.job.VmNames;
import ha.vm.move.MigrationJobs;
import ha.vm.plan.VmJobTypes;
import ha.vm.reboot.PatchJobs;
import ha.vm.replace.ReplacementJobs;
import ha.vm.snapshot.SnapshotJobs;
import java.util.List;

/** Registers the job types of this module. */
public final class VmFeature {
  /** The job types for VMs and servers, and those for volumes. */
  public static final JobTypes JOBS =
      StorageFeature.JOBS.plus(
          List.of(
              VmJobTypes.TYPES,
              ImageJobs.TYPES,
              SnapshotJobs.TYPES,
              PatchJobs.TYPES,
              MigrationJobs.TYPES,
              ReplacementJobs.TYPES,
              DrillJobs.TYPES,
              RehearsalJobs.TYPES,
              ExportJobs.TYPES,
              CloneJobs.TYPES,
              RenameJobs.TYPES),
          List.of(VmNames::warnOfReuse));

  private VmFeature() {}
}
