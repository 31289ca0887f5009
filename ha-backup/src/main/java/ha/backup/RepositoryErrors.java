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
    ResticFailure failure =
        cause instanceof ResticException restic ? restic.failure() : ResticFailure.OTHER;
    BackupError code =
        switch (failure) {
          case WRONG_PASSWORD -> BackupError.BACKUP_PASSWORD_WRONG;
          case NO_CREDENTIALS -> BackupError.BACKUP_CREDENTIALS_MISSING;
          case NO_REPOSITORY -> BackupError.BACKUP_REPOSITORY_MISSING;
          case UNREACHABLE -> BackupError.BACKUP_REPOSITORY_UNREACHABLE;
          case FULL -> BackupError.BACKUP_REPOSITORY_FULL;
          case NOT_INSTALLED, LOCKED, HOST_KEY_CHANGED, ACCESS_DENIED, DAMAGED, OTHER ->
              BackupError.BACKUP_REPOSITORY_UNUSABLE;
        };
    return new Refusal(ApiError.Kind.REFUSED, code, String.valueOf(cause.getMessage()));
  }
}
