package ha.storage.restore;

import ha.model.backup.BackupManifest;
import ha.model.backup.StoredBackup;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.RestoreTestDetail;
import ha.storage.host.StorageHost;
import ha.storage.restic.RepositoryContents;
import ha.storage.restic.Restic;
import ha.storage.restic.ResticRepositories;
import java.io.IOException;
import java.time.Duration;
import java.util.function.IntConsumer;

/** Runs a step of a restore test. As after a disaster, it uses nothing but the repository. */
public record RestoreTestRunner(StorageHost host, ResticRepositories repositories, Job job) {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  public JobResult run(IntConsumer listener) throws IOException, InterruptedException {
    RestoreTestDetail test = RestoreTestDetail.of(job).orElseThrow();
    Restic restic = repositories.open(test.repository());
    RepositoryContents contents = restic.contents(TIMEOUT);
    String id = contents.currentId(test.backup());
    if (contents.backups().stream().noneMatch(backup -> backup.id().equals(id))) {
      throw new IOException(
          "the repository %s no longer has all files of the backup %s; make a new backup"
              .formatted(test.repository(), StoredBackup.shorten(id)));
    }
    BackupManifest manifest = restic.manifest(contents, id, TIMEOUT);
    if (job.step().orElseThrow().action() == JobAction.VERIFY_BACKUP) {
      new FileReading(restic, manifest.files(), listener).verify();
      return JobResult.NONE;
    }
    return new BackupBoot(host, restic, manifest)
        .run(repositories.work().resolve("restore-test"), test.timeout())
        .map(reason -> JobResult.of(new RestoreTestDetail.BootSkipped(reason)))
        .orElse(JobResult.NONE);
  }
}
