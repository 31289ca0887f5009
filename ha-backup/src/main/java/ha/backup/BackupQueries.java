package ha.backup;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.backup.restic.RepositoryContents;
import ha.backup.restic.Restic;
import ha.backup.restic.ResticRepositories;
import ha.jobs.ClusterApi;
import ha.model.backup.StoredBackup;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Answers the requests that read the backup repository. Thread-safe and blocking. */
public final class BackupQueries {
  /** The time without progress after which a caller learns that the repository is unreachable. */
  public static final Duration TIMEOUT = Duration.ofSeconds(25);

  private static final int MIN_ID_LENGTH = 8;

  private final ResticRepositories repositories;
  private final ClusterApi cluster;
  private final SharedListing listing = new SharedListing();

  public BackupQueries(ResticRepositories repositories, ClusterApi cluster) {
    this.repositories = repositories;
    this.cluster = cluster;
  }

  public BackupList list() throws Refusal, InterruptedException {
    Restic restic = repository();
    try {
      RepositoryContents contents = contents(restic);
      return new BackupList(restic.address().text(), contents.backups(), !contents.isComplete());
    } catch (IOException e) {
      throw RepositoryErrors.refusal(e);
    }
  }

  public BackupDescription describe(String id) throws Refusal, InterruptedException {
    Restic restic = repository();
    try {
      RepositoryContents contents = contents(restic);
      List<StoredBackup> found =
          contents.backups().stream().filter(backup -> backup.id().startsWith(id)).toList();
      if (found.size() != 1 || id.length() < MIN_ID_LENGTH) {
        throw new Refusal(
            Kind.NOT_FOUND,
            BackupError.NO_SUCH_BACKUP,
            "'" + id + "' is not the ID of a complete backup in " + restic.address(),
            Fix.hactl("vm", "backup", "list"));
      }
      StoredBackup backup = found.getFirst();
      return new BackupDescription(backup, restic.manifest(contents, backup.id()));
    } catch (IOException e) {
      throw RepositoryErrors.refusal(e);
    }
  }

  private RepositoryContents contents(Restic restic) throws IOException, InterruptedException {
    return listing.get(restic.address(), () -> restic.contents(TIMEOUT));
  }

  private Restic repository() throws Refusal {
    return repositories.open(
        cluster
            .configuration()
            .flatMap(Definitions::backup)
            .orElseThrow(BackupError::notConfigured)
            .repository());
  }
}
