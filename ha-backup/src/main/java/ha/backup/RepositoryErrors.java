package ha.backup;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.backup.BackupError;
import ha.backup.restic.ResticException;
import ha.backup.restic.ResticException.ResticFailure;
import java.io.IOException;

/** Converts the errors of a repository for the API. */
public final class RepositoryErrors {
  private RepositoryErrors() {}

  public static Refusal refusal(IOException cause) {
    // Version 1.0.0 has released the general code for damage.
    BackupError code =
        cause instanceof ResticException restic && restic.failure() != ResticFailure.DAMAGED
            ? restic.error()
            : BackupError.BACKUP_REPOSITORY_UNUSABLE;
    return new Refusal(ApiError.Kind.REFUSED, code, String.valueOf(cause.getMessage()));
  }
}
