package ha.model.job;

import ha.model.backup.BackupFile;
import ha.model.backup.RepositoryAddress;
import java.time.Instant;
import java.util.List;

/**
 * The backup that a job restores.
 *
 * @param backup the ID of its manifest
 * @param at when its snapshot was taken
 * @param files the disk images
 */
public record RestoreDetail(
    String title, RepositoryAddress repository, String backup, Instant at, List<BackupFile> files)
    implements JobDetail {
  public RestoreDetail {
    files = List.copyOf(files);
  }
}
