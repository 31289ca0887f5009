package ha.model.job;

import ha.model.backup.BackupFile;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.volume.SnapshotSpec;
import java.util.Optional;

/**
 * A job that stores one backup.
 *
 * @param settings as they were when the job was accepted
 * @param snapshot absent for the cluster's own files
 */
public record BackupDetail(
    String cluster, BackupSubject subject, BackupSettings settings, Optional<SnapshotSpec> snapshot)
    implements JobDetail {
  /** The result of storing a disk or an archive. */
  public record FileStored(BackupFile file) implements StepFinding {}

  /** The result of storing the manifest. The backup is complete. */
  public record ManifestStored(StoredBackup backup) implements StepFinding {}

  @Override
  public String title() {
    return subject.kind() == BackupSubject.SubjectKind.CLUSTER
        ? "vm backup run --cluster-files (" + subject.name() + ")"
        : "vm backup run " + subject.name();
  }

  /** The backup that the job has completed. */
  public static Optional<StoredBackup> stored(Job job) {
    return job.result().findings(ManifestStored.class).stream()
        .map(ManifestStored::backup)
        .findFirst();
  }
}
