package ha.storage.host;

import ha.jobs.NodeStep;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageTools.StorageTask;
import java.io.IOException;
import java.util.List;

/** Gives the steps that write whole disks the same access to DRBD devices and to files. */
public final class DiskAccess {
  private DiskAccess() {}

  /** Writes to a new disk. {@code check} fails if a replica has missed a write. */
  @FunctionalInterface
  public interface DiskFiller {
    void fill(StorageTask check) throws IOException, InterruptedException;
  }

  /**
   * Makes the step's new disk writable for {@code filler}. {@code during} ends an error message.
   */
  public static void fill(NodeStep run, String during, DiskFiller filler)
      throws IOException, InterruptedException {
    ManagedVolume disk = run.job().plan().volume(run.step());
    if (!disk.hasFiles()) {
      new ReplicaSteps(run).fill(during, filler);
      return;
    }
    MountedFiles files = MountedFiles.of(tools(run), disk);
    files.await();
    filler.fill(() -> {});
    files.flush(List.of(disk.device()));
  }

  /** True if the step's new disk has only zeros. An earlier attempt may have written to it. */
  public static boolean takeBlank(NodeStep run) throws IOException, InterruptedException {
    ManagedVolume disk = run.job().plan().volume(run.step());
    if (!disk.hasFiles()) {
      return new Lvm(tools(run)).takeBlankMark(disk, disk.on(run.self()).orElseThrow());
    }
    MountedFiles.of(tools(run), disk).create(disk.device(), disk.bytes());
    return true;
  }

  /** A step can continue on a node that has unmounted the volume's files meanwhile. */
  public static void awaitFiles(NodeStep run, ManagedVolume volume)
      throws IOException, InterruptedException {
    if (volume.hasFiles()) {
      MountedFiles.of(tools(run), volume).await();
    }
  }

  /** True if nothing on this node has one of the volume's disks open. */
  public static boolean isClosed(StorageTools tools, ManagedVolume volume)
      throws IOException, InterruptedException {
    if (!volume.hasFiles()) {
      return new OpenDevices(tools.host())
          .among(volume.disks().stream().map(ManagedVolume::minor).toList())
          .isEmpty();
    }
    for (ManagedVolume disk : volume.disks()) {
      if (MountedFiles.of(tools, volume).isOpen(disk.device())) {
        return false;
      }
    }
    return true;
  }

  private static StorageTools tools(NodeStep run) {
    return new StorageTools(run.service(StorageHost.class));
  }
}
