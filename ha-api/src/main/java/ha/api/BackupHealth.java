package ha.api;

import ha.model.backup.BackupSubject;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of the backups of one VM, volume or node in the configured repository.
 *
 * @param lastBackup when the data of the last complete backup was captured (UTC)
 * @param lastTest the latest restore test
 */
public record BackupHealth(
    BackupSubject subject,
    BackupState state,
    Optional<Instant> lastBackup,
    Optional<LastRestoreTest> lastTest) {

  /** Whether the backups follow their schedule. */
  public enum BackupState {
    /** No backup is overdue. A new subject can still be waiting for its first one. */
    ON_SCHEDULE,
    /** There is no schedule, or it excludes the subject. */
    UNSCHEDULED,
    /** A scheduled backup is overdue. */
    MISSED,
    /** The latest attempt or its check failed, or the repository is damaged. */
    FAILED
  }

  /** The result of a restore test, and when it ended (UTC). */
  public record LastRestoreTest(Instant at, RestoreTestOutcome outcome) {}

  /** The result of a restore test. */
  public enum RestoreTestOutcome {
    /** The checksums are correct, and the guest agent responded. */
    BOOTED,
    /** The checksums are correct. No guest was booted. */
    VERIFIED,
    FAILED
  }
}
