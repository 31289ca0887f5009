package ha.model.job;

import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.StoredBackup;
import java.util.List;
import java.util.Optional;

/**
 * A job that deletes backups and frees their space.
 *
 * @param statuses the subjects to which the retention rules apply; all other backups are kept
 * @param remove if present, only the backup with this full ID is deleted
 * @param automatic if true, space is freed only after something was deleted
 */
public record PruneDetail(
    BackupSettings settings,
    List<BackupStatus> statuses,
    Optional<String> remove,
    boolean automatic)
    implements JobDetail {
  public PruneDetail {
    statuses = List.copyOf(statuses);
  }

  /**
   * The result of deleting backups.
   *
   * @param snapshots the number of restic snapshots, including those of interrupted backups
   * @param newest the newest remaining backup of each subject that has one
   */
  public record BackupsDeleted(int backups, int snapshots, List<StoredBackup> newest)
      implements StepFinding {
    public BackupsDeleted {
      newest = List.copyOf(newest);
    }
  }

  @Override
  public String title() {
    return remove
        .map(id -> "vm backup remove " + StoredBackup.shorten(id))
        .orElse("vm backup prune");
  }
}
