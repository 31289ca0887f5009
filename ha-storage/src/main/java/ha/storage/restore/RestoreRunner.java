package ha.storage.restore;

import ha.model.NodeName;
import ha.model.backup.BackupFile;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.RestoreDetail;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.StepRunner;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.storage.restic.Restic;
import ha.storage.restic.ResticRepositories;
import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;

/** Runs a node's step of a restore. A step succeeds only if the data has the saved checksum. */
public record RestoreRunner(
    StorageHost host, ResticRepositories repositories, NodeName self, Job job) {

  public JobResult run(IntConsumer listener) throws IOException, InterruptedException {
    RestoreDetail backup = (RestoreDetail) job.plan().detail().orElseThrow();
    Restic restic = repositories.open(backup.repository());
    JobStep step = job.step().orElseThrow();
    switch (step.action()) {
      case CHECK_BACKUP -> new FileReading(restic, backup.files(), listener).verify();
      case WRITE_BACKUP -> {
        DiskOverwrite disks = new DiskOverwrite(host, job.plan().volume(step));
        new FileReading(restic, backup.files(), listener)
            .each((file, content, progress) ->
                disks.write(file.disk().orElseThrow(), content, file.bytes(), progress));
      }
      case FILL_FROM_BACKUP ->
          fill(
              new FileReading(restic, List.of(fileFor(backup, step)), listener),
              job.plan().volume(step));
      case JobAction other -> throw new IOException(other + " is not a step of a restore");
    }
    return JobResult.NONE;
  }

  /** Each further disk is a temporary volume while it is filled. */
  private BackupFile fileFor(RestoreDetail backup, JobStep step) {
    ManagedVolume whole = job.plan().volumes().getFirst();
    return backup.files().stream()
        .filter(file -> whole.disk(file.disk().orElseThrow()).name().equals(step.volume()))
        .findFirst()
        .orElseThrow();
  }

  private void fill(FileReading reading, ManagedVolume disk)
      throws IOException, InterruptedException {
    StepRunner.fillNewDisk(
        host,
        self,
        job,
        requireInSync -> {
          NewDiskWriter writer = new NewDiskWriter(host, disk.device(), requireInSync);
          reading.each((file, content, progress) -> writer.write(content, file.bytes(), progress));
          if (disk.fileSystem().filter(fs -> fs.type() == VolumeFileSystem.Type.XFS).isPresent()) {
            renewXfsUuid(disk.device());
          }
        });
  }

  /**
   * Linux does not mount two XFS file systems with one UUID. The change needs a clean journal, so
   * the file system is first mounted in a namespace that ends immediately.
   */
  private void renewXfsUuid(String device) throws IOException, InterruptedException {
    StorageTools tools = new StorageTools(host);
    tools.run(
        "unshare",
        "--mount",
        "--propagation=slave",
        "mount",
        "-t",
        "xfs",
        "-o",
        "nouuid",
        device,
        "/tmp");
    tools.run("xfs_admin", "-U", "generate", device);
  }
}
