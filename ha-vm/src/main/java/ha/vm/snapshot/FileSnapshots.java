package ha.vm.snapshot;

import ha.host.domain.ReplacedFiles;
import ha.jobs.NodeStep;
import ha.model.job.JobAction;
import ha.model.job.SnapshotFindings.ReplicaPrepared;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.DiskStream;
import ha.storage.host.MountedFiles;
import ha.storage.host.NewDiskWriter;
import ha.storage.host.StorageTools;
import ha.vm.host.GuestDiskFiles;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** A snapshot of disk files: reflinks of a paused guest's files, or copies of a stopped one's. */
record FileSnapshots(NodeStep run, StorageTools tools, SnapshotSpec spec, ManagedVolume volume)
    implements SnapshotStore {

  /** A reflink would first write Xen's cached pages, and lengthen the pause. */
  @Override
  public StoreState prepare() throws IOException, InterruptedException {
    if (files().isMounted()) {
      List<String> replaced =
          spec.vm().isPresent() ? new GuestDiskFiles(tools, spec.vm().get()).replaced() : List.of();
      if (!replaced.isEmpty()) {
        throw new IOException(ReplacedFiles.describe(replaced) + "; see: hactl status");
      }
      files().flush(originals());
    }
    return new StoreState("", true);
  }

  /**
   * A paused guest has seen none of its pending requests complete. The files are therefore as after
   * a power loss, whichever of those requests they include.
   */
  @Override
  public boolean needsPause() {
    return true;
  }

  @Override
  public void settle() {}

  @Override
  public List<SnapshotDisk> create(IntConsumer progress) throws IOException, InterruptedException {
    boolean reflinks = files().place().hasReflinks();
    boolean hasGuest =
        run.job().result().findings(ReplicaPrepared.class).stream()
            .anyMatch(node -> node.guest().isPresent());
    if (!files().isMounted()) {
      throw new IOException(files().place().directory() + " is no longer mounted");
    } else if (hasGuest && !reflinks) {
      throw new IOException("the VM has started, but must be stopped while its files are copied");
    }
    String before = hasGuest ? "" : versions();
    List<SnapshotDisk> disks = new ArrayList<>();
    for (int number : volume.numbers()) {
      ManagedVolume disk = volume.disk(number);
      long bytes = tools.size(disk.device());
      if (reflinks) {
        reflink(disk);
      } else {
        copy(
            disk,
            bytes,
            done ->
                progress.accept(
                    (int) ((100L * disks.size() + 100 * done / bytes) / volume.numbers().size())));
      }
      disks.add(new SnapshotDisk(number, bytes));
    }
    if (!hasGuest && !versions().equals(before)) {
      throw new IOException(
          "the disks of "
              + volume.name()
              + " were written to while the snapshot was taken; keep the VM stopped");
    }
    return disks;
  }

  /** The call blocks the guest's writes, so it ends when the guest must be resumed. */
  private void reflink(ManagedVolume disk) throws IOException, InterruptedException {
    tools.run(
        GuestHold.LIMIT,
        List.of("cp", "--reflink=always", "--remove-destination", disk.device(), path(disk)));
  }

  private void copy(ManagedVolume disk, long bytes, LongConsumer progress)
      throws IOException, InterruptedException {
    files().create(path(disk), bytes);
    try (InputStream content = new DiskStream(tools.host(), disk.device(), bytes)) {
      new NewDiskWriter(tools.host(), path(disk), () -> {}).write(content, bytes, progress);
    }
  }

  private String versions() throws IOException, InterruptedException {
    return tools.query(Stream.concat(Stream.of("stat", "-c", "%y"), originals().stream()).toList());
  }

  @Override
  public StoreState finish() throws IOException, InterruptedException {
    if (run.job().plan().steps().stream()
        .anyMatch(step ->
            step.action() == JobAction.CREATE_SNAPSHOT && step.nodes().contains(run.self()))) {
      files().flush(volume.disks().stream().map(this::path).toList());
    }
    return new StoreState("", true);
  }

  @Override
  public void requireValid(List<SnapshotDisk> disks) throws IOException, InterruptedException {
    files().await();
    for (SnapshotDisk disk : disks) {
      String path = path(volume.disk(disk.number()));
      if (tools.size(path) != disk.bytes()) {
        throw new IOException(path + " no longer has the size of its disk");
      }
    }
  }

  /** Without the mount, this is left to {@link FileSystemWatch}. */
  @Override
  public void delete() throws IOException, InterruptedException {
    if (files().isMounted()) {
      files().delete(volume.disks().stream().map(this::path).toList());
    }
  }

  private List<String> originals() {
    return volume.disks().stream().map(ManagedVolume::device).toList();
  }

  private String path(ManagedVolume disk) {
    return spec.path(disk, run.self());
  }

  private MountedFiles files() {
    return MountedFiles.of(tools, volume);
  }
}
