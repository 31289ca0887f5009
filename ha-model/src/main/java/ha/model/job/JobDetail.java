package ha.model.job;

import ha.model.volume.SnapshotSpec;
import java.util.Optional;

/** The part of a {@link JobPlan} that only one family of jobs has. */
public sealed interface JobDetail
    permits BackupDetail,
        CloneDetail,
        DrillDetail,
        ExportDetail,
        ImageDetail,
        MigrationDetail,
        PatchDetail,
        PruneDetail,
        RehearsalDetail,
        RepairDetail,
        ReplacementDetail,
        RestoreDetail,
        RestoreTestDetail,
        SnapshotDetail {
  /** Such as {@code vm snapshot create web}. */
  String title();

  /** The snapshot that the job takes, reads or deletes. It is kept while the job is active. */
  default Optional<SnapshotSpec> snapshot() {
    return Optional.empty();
  }
}
