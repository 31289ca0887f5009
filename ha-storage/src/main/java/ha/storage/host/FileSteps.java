package ha.storage.host;

import ha.jobs.NodeHandlers;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/** The steps for the files of a volume: its cloud-init seed, and any disks that are files. */
public record FileSteps(StorageTools tools, ManagedVolume volume, JobStep step) {
  public static final NodeHandlers<FileSteps> HANDLERS =
      new NodeHandlers<FileSteps>(run ->
          new FileSteps(
              new StorageTools(run.service(StorageHost.class)),
              run.job().plan().volume(run.step()),
              run.step()))
          .on(JobAction.CREATE_FILE, s -> s.files().create(s.disk().device(), s.disk().bytes()))
          .on(JobAction.ALLOCATE_FILE, FileSteps::allocate)
          .on(JobAction.GROW_FILE, FileSteps::allocate)
          .on(JobAction.RESIZE_GUEST_FILE, FileSteps::resizeGuestDisk)
          .on(JobAction.CHECK_CLOSED, FileSteps::requireClosed)
          .on(JobAction.DELETE_FILES, FileSteps::delete)
          .on(JobAction.WRITE_SEED, s -> s.seed().write())
          .on(JobAction.DELETE_SEED, s -> s.seed().delete());

  private void allocate() throws IOException, InterruptedException {
    files().allocate(disk().device(), disk().bytes());
  }

  private void resizeGuestDisk() throws IOException, InterruptedException {
    for (String device : files().loopDevices(disk().device())) {
      tools.run("losetup", "--set-capacity", device);
    }
    if (!tools.host().read("/proc/xen/capabilities").orElse("").contains("control_d")) {
      new GuestDiskSize(tools).reportNewSize(disk());
    }
  }

  /** The cluster could not stop an open device, and would fence its node. */
  private void requireClosed() throws IOException, InterruptedException {
    StorageTools.await(
        Duration.ofSeconds(15),
        "the volume " + volume.name() + " is still open or mounted, so it was left unchanged",
        () -> DiskAccess.isClosed(tools, volume));
  }

  private void delete() throws IOException, InterruptedException {
    files().await();
    files()
        .delete(
            Stream.concat(
                    files().snapshots(volume).keySet().stream(),
                    volume.disks().stream().map(ManagedVolume::device))
                .toList());
  }

  private SeedFile seed() {
    return new SeedFile(tools, volume.seed().orElseThrow());
  }

  private ManagedVolume disk() {
    return volume.disk(step.disk().orElse(0));
  }

  private MountedFiles files() {
    return MountedFiles.of(tools, volume);
  }
}
