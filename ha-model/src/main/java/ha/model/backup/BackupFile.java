package ha.model.backup;

import java.util.Optional;

/**
 * One disk image or archive of a backup. It is the only file in its restic snapshot.
 *
 * @param name such as {@code vda.raw} or {@code alice.zip}
 * @param disk the number of the disk in its managed volume; absent for an archive
 * @param snapshot the full ID of the restic snapshot
 * @param addedBytes the data that the repository did not have yet, before compression
 */
public record BackupFile(
    String name,
    Optional<Integer> disk,
    String snapshot,
    long bytes,
    String sha256,
    long addedBytes) {
  public BackupFile inSnapshot(String id) {
    return new BackupFile(name, disk, id, bytes, sha256, addedBytes);
  }
}
