package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.TestRestore;
import ha.model.backup.BackupStatus.MissingBackups;
import ha.model.backup.StoredBackup;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster reports the backups that something else has deleted. */
@NeedsPackages
final class MissingBackupsTest extends BackupJobFixture {
  MissingBackupsTest(@TempDir Path root) throws IOException {
    super(root);
    configure("schedule: never, check-days: 0, keep-last: 3, keep-daily: 0");
  }

  @Test
  void aLossIsReportedUntilARestoreTestHasPassed() throws Exception {
    StoredBackup first = backUp();
    run(PRUNE);
    StoredBackup second = backUp();
    delete(first.id());
    delete(second.snapshots().getFirst());
    StoredBackup third = backUp();

    run(PRUNE);
    run(PRUNE);
    assertThat(problems()).containsExactly("backups-missing");
    assertThat(status().missing().map(MissingBackups::backups)).contains(2);

    run(new TestRestore(third.subject(), third.id(), Optional.empty(), Optional.empty()));
    assertThat(problems()).isEmpty();
  }

  @Test
  void theClustersOwnDeletionsAreNoLoss() throws Exception {
    StoredBackup expired = backUp();
    StoredBackup removed = backUp();
    backUp();
    backUp();
    delete(expired.id()); // As by a prune job that was interrupted.
    run(PRUNE);
    run(new PruneBackups(Optional.of(removed.id()), false));
    run(PRUNE);

    assertThat(status().kept()).hasSize(2);
    assertThat(problems()).isEmpty();
  }

  private StoredBackup backUp() throws Exception {
    leader.now = leader.now.plus(Duration.ofHours(1));
    run(RUN);
    return status().last().orElseThrow();
  }

  private void delete(String id) throws IOException {
    Files.delete(node.root.resolve("repository/snapshots/" + id));
  }
}
