package ha.vm.export;

import ha.host.domain.StandaloneVm;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.job.ExportDetail;
import ha.model.job.JobAction;
import ha.model.job.SnapshotFindings;
import ha.model.system.FileTree;
import ha.model.system.PrivateFiles;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import ha.storage.host.DiskAccess;
import ha.storage.host.DiskStream;
import ha.storage.host.SeedFile;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.SparseFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Writes an export to a hidden directory, and moves the complete files out of it. */
record ExportSteps(NodeStep run, ExportDetail export) {
  static final NodeHandlers<ExportSteps> HANDLERS =
      new NodeHandlers<ExportSteps>(run -> new ExportSteps(run, run.detail(ExportDetail.class)))
          .on(JobAction.CHECK_EXPORT, ExportSteps::check)
          .on(JobAction.EXPORT_DISKS, ExportSteps::copyDisks)
          .on(JobAction.FINISH_EXPORT, ExportSteps::finish)
          .on(JobAction.DISCARD_EXPORT, ExportSteps::discard);

  private void check() throws IOException {
    if (!Files.isDirectory(target().directory())) {
      throw new IOException(
          "the directory " + export.directory() + " does not exist; create or mount it");
    }
    if (List.of("tmpfs", "ramfs").contains(Files.getFileStore(target().directory()).type())) {
      throw new IOException(export.directory() + " is in memory; use a directory on a disk");
    }
    for (Path file : files()) {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException(
            file + " already exists; delete the earlier export, or use another directory");
      }
    }
    PrivateFiles.makeDirectory(staging());
  }

  private void copyDisks() throws IOException, InterruptedException {
    VolumeSnapshot snapshot = SnapshotFindings.taken(run.job());
    ManagedVolume volume = run.job().plan().volumes().getFirst();
    StorageHost host = run.service(StorageHost.class);
    DiskAccess.awaitFiles(run, volume);
    long total = snapshot.disks().stream().mapToLong(VolumeSnapshot.SnapshotDisk::bytes).sum();
    AtomicLong done = new AtomicLong();
    for (VmDevice device : export.vm().stored()) {
      VolumeSnapshot.SnapshotDisk disk =
          snapshot.disks().stream()
              .filter(one -> device.volumeNumber().equals(Optional.of(one.number())))
              .findFirst()
              .orElseThrow(() -> new IOException("the snapshot lacks " + device.name()));
      try (InputStream source =
          new DiskStream(host, snapshot.device(volume, disk, run.self()), disk.bytes())) {
        SparseFiles.write(
            source,
            staged(target().file(device)),
            bytes -> run.progress().accept((int) (100 * done.addAndGet(bytes) / total)));
      }
    }
    for (VmDevice seed : export.vm().attached(DeviceType.SEED)) {
      new SeedFile(new StorageTools(host), volume.seed().orElseThrow()).write();
      PrivateFiles.replaceForGood(
          staged(target().file(seed)), Files.readAllBytes(Path.of(seed.source())));
    }
    PrivateFiles.replaceForGood(
        staged(files().getLast()), target().definition().getBytes(StandardCharsets.UTF_8));
  }

  private void finish() throws IOException, InterruptedException {
    for (Path file : files()) {
      if (Files.exists(staged(file)) || !Files.exists(file)) {
        Files.move(staged(file), file);
      }
    }
    discard();
    new StorageTools(run.service(StorageHost.class)).run("sync", export.directory());
  }

  private void discard() throws IOException {
    if (Files.exists(staging())) {
      FileTree.delete(staging());
    }
  }

  /** The definition is last, so that it exists only beside complete disks. */
  private List<Path> files() {
    return Stream.concat(
            export.vm().devices().stream()
                .filter(device ->
                    device.volumeNumber().isPresent()
                        || export.vm().attached(DeviceType.SEED).contains(device))
                .map(target()::file),
            Stream.of(target().directory().resolve(export.definitionFile())))
        .toList();
  }

  private StandaloneVm target() {
    return new StandaloneVm(export.vm(), Path.of(export.directory()));
  }

  private Path staging() {
    return target().directory().resolve(".ha-export-" + export.snapshot().orElseThrow().id());
  }

  private Path staged(Path file) {
    return staging().resolve(file.getFileName());
  }
}
