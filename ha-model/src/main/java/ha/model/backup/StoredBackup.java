package ha.model.backup;

import java.time.Instant;
import java.util.List;

/**
 * The summary of a complete backup: its manifest and all its files are in the repository.
 *
 * @param id the full ID of the restic snapshot that contains the {@link BackupManifest}
 * @param at when the snapshot of the disks was taken
 * @param frozen see {@link BackupManifest#frozen}
 * @param bytes the total size of the files
 * @param addedBytes the data that the repository did not have yet, before compression
 * @param snapshots the IDs of the restic snapshots that contain the files, in sorted order
 */
public record StoredBackup(
    String id,
    String cluster,
    BackupSubject subject,
    Instant at,
    boolean frozen,
    long bytes,
    long addedBytes,
    List<String> snapshots) {
  public StoredBackup {
    snapshots = snapshots.stream().sorted().toList();
  }

  public static StoredBackup of(String id, BackupManifest manifest) {
    List<BackupFile> files = manifest.files();
    return new StoredBackup(
        id,
        manifest.cluster(),
        manifest.subject(),
        manifest.at(),
        manifest.frozen(),
        files.stream().mapToLong(BackupFile::bytes).sum(),
        files.stream().mapToLong(BackupFile::addedBytes).sum(),
        files.stream().map(BackupFile::snapshot).toList());
  }

  /** The ID as restic and {@code hactl} show it. */
  public String shortId() {
    return shorten(id);
  }

  public static String shorten(String id) {
    return id.substring(0, Math.min(8, id.length()));
  }
}
