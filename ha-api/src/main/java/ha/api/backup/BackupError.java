package ha.api.backup;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.model.message.Coded;
import ha.model.message.Fix;

/** The codes of refused requests about backups. */
public enum BackupError implements Coded {
  BACKUP_NOT_CONFIGURED,
  BACKUP_PASSWORD_NOT_SAVED,
  BACKUP_PASSWORD_WRONG,
  BACKUP_CREDENTIALS_MISSING,
  BACKUP_REPOSITORY_MISSING,
  BACKUP_REPOSITORY_UNREACHABLE,
  BACKUP_REPOSITORY_FULL,
  BACKUP_REPOSITORY_UNUSABLE,
  BACKUP_REPAIR_NEEDED,
  NO_SUCH_BACKUP;

  public static Refusal notConfigured() {
    return new Refusal(
        ApiError.Kind.REFUSED,
        BACKUP_NOT_CONFIGURED,
        "the cluster has no backup repository",
        Fix.hactl("vm", "backup", "setup", "REPOSITORY"));
  }
}
