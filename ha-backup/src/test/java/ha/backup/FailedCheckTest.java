package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest.RepairBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.JobState;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup does not count as good while the check that it relies on has failed. */
@NeedsPackages
final class FailedCheckTest extends BackupJobFixture {
  private static final RunBackup SCHEDULED = new RunBackup(SubjectKind.VOLUME, "files", true);

  FailedCheckTest(@TempDir Path root) throws IOException {
    super(root);
  }

  @Test
  void backupsCountAsFailedUntilTheDamageIsRepaired() throws Exception {
    configure("schedule: never");
    run(SCHEDULED);
    loseTheDiskData();
    run(PRUNE);
    assertThat(problems()).containsExactly("last-backup-failed", "backup-repository-damaged");

    assertThat(run(SCHEDULED).state()).isEqualTo(JobState.DONE);
    assertThat(problems()).containsExactly("last-backup-failed", "backup-repository-damaged");

    run(new RepairBackups());
    assertThat(problems()).containsExactly("last-backup-failed", "backup-repair-running");
    run(SCHEDULED);
    assertThat(problems()).containsExactly("backup-repair-running");
  }

  @Test
  void aCheckThatCannotRunFailsTheRoundUntilOnePasses() throws Exception {
    run(SCHEDULED);
    run(new RunBackup(SubjectKind.CLUSTER, "alice", false)); // Has its own check.
    pruneWithoutTheRepository();
    assertThat(problems()).containsExactly("last-backup-failed", "backup-prune-failed");
    assertThat(due()).doesNotContain(SCHEDULED);

    run(PRUNE);
    assertThat(problems()).isEmpty();
  }

  @Test
  void theBackupAfterAFailedCheckRunsItsOwn() throws Exception {
    run(SCHEDULED);
    pruneWithoutTheRepository();
    loseTheDiskData();

    assertThat(run(SCHEDULED).cause()).contains("is damaged");
  }

  @Test
  void aCanceledBackupClearsNoFailure() throws Exception {
    run(SCHEDULED);
    pruneWithoutTheRepository();
    submit(RUN);
    leader.cancel(false);
    finish(leader.job());

    assertThat(problems()).containsExactly("last-backup-failed", "backup-prune-failed");
    assertThat(due()).doesNotContain(SCHEDULED);
  }

  private void pruneWithoutTheRepository() throws Exception {
    Path repository = node.root.resolve("repository");
    Path away = Files.move(repository, node.root.resolve("away"));
    run(PRUNE);
    Files.move(away, repository);
  }

  private void loseTheDiskData() throws IOException {
    try (Stream<Path> files = Files.walk(node.root.resolve("repository/data"))) {
      Files.delete(
          files.max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow());
    }
  }
}
