package ha.storage.feature;

import ha.jobs.JobTypes;
import ha.storage.plan.FileSpace;
import ha.storage.plan.VolumeJobs;
import ha.storage.plan.VolumeRequests;
import java.util.List;

/** Registers the job types of this module. */
public final class StorageFeature {
  /** The job types for volumes. */
  public static final JobTypes JOBS =
      new JobTypes(
          List.of(VolumeJobs.TYPES),
          List.of(VolumeRequests::warnOfSingleReplica, FileSpace::protect));

  private StorageFeature() {}
}
