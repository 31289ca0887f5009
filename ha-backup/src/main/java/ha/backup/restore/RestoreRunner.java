package ha.backup.restore;

import ha.backup.restic.BackupRepository;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.backup.BackupFile;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.job.RestoreDetail;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.host.DiskAccess;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.NewDiskWriter;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.snapshot.OverwriteSteps;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Runs a node's step of a restore. A step succeeds only if the data has the saved checksum. */
record RestoreRunner(StorageHost host, NodeStep run, RestoreDetail backup) {

  static final NodeHandlers<RestoreRunner> HANDLERS =
      new NodeHandlers<RestoreRunner>(run ->
          new RestoreRunner(run.service(StorageHost.class), run, run.detail(RestoreDetail.class)))
          .on(JobAction.CHECK_BACKUP, s -> s.reading(s.backup.files()).verify(Optional.empty()))
          .on(
              JobAction.FILL_FROM_BACKUP,
              s -> s.fill(s.reading(List.of(s.fileFor(s.run.step()))), s.volume()))
          .on(JobAction.WRITE_BACKUP, RestoreRunner::overwrite)
          .givesWay(JobAction.WRITE_BACKUP, OverwriteSteps::blocksDemotion);

  private void overwrite() throws IOException, InterruptedException {
    DiskOverwrite disks = new DiskOverwrite(host, volume());
    reading(backup.files())
        .each((file, content, progress) ->
            disks.write(file.disk().orElseThrow(), content, file.bytes(), progress));
  }

  private FileReading reading(List<BackupFile> files) {
    return new FileReading(
        run.service(BackupRepository.Opener.class).open(backup.repository()),
        files,
        run.progress());
  }

  private ManagedVolume volume() {
    return run.job().plan().volume(run.step());
  }

  /** Each further disk is a temporary volume while it is filled. */
  private BackupFile fileFor(JobStep step) {
    ManagedVolume whole = run.job().plan().volumes().getFirst();
    return backup.files().stream()
        .filter(file -> whole.disk(file.disk().orElseThrow()).name().equals(step.volume()))
        .findFirst()
        .orElseThrow();
  }

  private void fill(FileReading reading, ManagedVolume disk)
      throws IOException, InterruptedException {
    DiskAccess.fill(
        run,
        "the backup was copied",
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
