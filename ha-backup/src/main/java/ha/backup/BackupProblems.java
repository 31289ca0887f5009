package ha.backup;

import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.util.List;
import java.util.Optional;

/** Problems of backups and restore tests. {@link BackupAssessment} finds them. */
public interface BackupProblems {
  private static Fix runBackup(SubjectKind kind, String name) {
    return Fix.hactl("vm", "backup", "run", kind == SubjectKind.CLUSTER ? "--cluster-files" : name);
  }

  record BackupMissed(SubjectKind kind, String name) implements ProblemKind {
    @Override
    public String text() {
      return "the scheduled backup of " + BackupSubject.text(kind, name) + " is overdue";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("jobs").after("to find a job that delays it, run"),
          runBackup(kind, name).after("to back up now, run"));
    }
  }

  /** {@code job} is absent if no job could be started. */
  record LastBackupFailed(
      SubjectKind kind, String name, Optional<Long> job, String cause, boolean retried)
      implements ProblemKind {
    @Override
    public String text() {
      return "the backup of %s failed%s: %s"
          .formatted(
              BackupSubject.text(kind, name), job.map(id -> " in job " + id).orElse(""), cause);
    }

    @Override
    public String next() {
      return retried ? "the cluster retries the backup" : "";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(runBackup(kind, name).after("fix the cause, then run"));
    }
  }

  /** {@code backup} is the short ID of the tested backup. */
  record RestoreTestFailed(SubjectKind kind, String name, String backup, long job, String cause)
      implements ProblemKind {
    @Override
    public String text() {
      return "the backup %s of %s failed its restore test in job %d: %s"
          .formatted(backup, BackupSubject.text(kind, name), job, cause);
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("vm", "backup", "test", name).after("fix the cause, then run"));
    }
  }
}
