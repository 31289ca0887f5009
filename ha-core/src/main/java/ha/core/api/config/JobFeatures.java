package ha.core.api.config;

import ha.backup.feature.BackupFeature;
import ha.jobs.JobTypes;

/** The daemon's job types. Each feature module adds its own to those of the module below it. */
public final class JobFeatures {
  public static final JobTypes ALL = BackupFeature.JOBS;

  private JobFeatures() {}
}
