package ha.backup.changes;

import ha.backup.changes.ChangeFiles.BackupAttempt;
import ha.backup.changes.ChangeFiles.BackupBase;
import ha.host.drbd.DrbdDriver;
import ha.host.lvm.ExtentRange;
import ha.host.lvm.LvmDriver;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.Sizes;
import ha.model.job.JobAction;
import ha.model.json.Json;
import ha.model.vm.VmDevice;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps before and after a snapshot. An error only makes the backup a full one. */
public final class BitmapSteps {
  public static final NodeHandlers<BitmapSteps> HANDLERS =
      new NodeHandlers<>(BitmapSteps::new)
          .on(JobAction.TRACK_CHANGES, BitmapSteps::track)
          .on(JobAction.READ_CHANGES, BitmapSteps::read)
          .reporting(JobAction.CHOOSE_METHOD, s -> new MethodChoice(s.job).choose());

  private static final Logger LOG = LoggerFactory.getLogger(BitmapSteps.class);

  /** The cluster state is on the same file system. */
  private static final long SPARE_BYTES = 256 << 20;

  private final TrackedJob job;
  private final ChangeFiles files;

  private BitmapSteps(NodeStep run) {
    job = new TrackedJob(run);
    files = job.files();
  }

  private void track() throws InterruptedException {
    try {
      files.clean();
      Duration maxAge = job.detail().settings().maxBaseAge().orElseThrow();
      requireSpace();
      String replica = replicaState();
      job.tracking().bitmaps().start(job.vm(), job.id(), files.base().map(BackupBase::id));
      files.save(
          job.id(),
          new BackupAttempt(Optional.of(replica), Optional.of("the changes were not read")));
      ChangeFiles.deleteUnused(
          job.tracking().directory(),
          Files.getLastModifiedTime(files.directory()).toInstant().minus(maxAge));
    } catch (IOException e) {
      save(
          new BackupAttempt(
              Optional.empty(), Optional.of("the changes cannot be tracked: " + e.getMessage())));
    }
  }

  private void requireSpace() throws IOException {
    long needed =
        SPARE_BYTES
            + job.volume().disks().stream()
                .mapToLong(disk -> BlockSums.fileBytes(disk.bytes()))
                .sum();
    if (Files.getFileStore(files.directory()).getUsableSpace() < needed) {
      throw new IOException(
          files.directory() + " has less than " + Sizes.rounded(needed) + " free");
    }
  }

  private void read() throws InterruptedException {
    BackupAttempt attempt = files.attempt(job.id());
    if (attempt.replica().isPresent()) {
      Optional<String> doubt;
      try {
        doubt = readBitmaps();
      } catch (IOException e) {
        doubt = Optional.of("the changes cannot be read: " + e.getMessage());
      }
      save(new BackupAttempt(attempt.replica(), doubt));
    }
  }

  /** Returns the reason for a full backup, if there is one. */
  private Optional<String> readBitmaps() throws IOException, InterruptedException {
    BackupBase base = files.base().orElse(null);
    if (base == null) {
      return Optional.of("this server has no full backup of the running guest");
    }
    Optional<String> doubt = Optional.empty();
    for (VmDevice disk : job.disks()) {
      int number = TrackedJob.number(disk);
      long bytes = job.device(disk).bytes();
      if (base.image(number).filter(image -> image.bytes() == bytes).isEmpty()) {
        doubt = Optional.of("the disk '" + disk.name() + "' is new, or has grown");
        continue;
      }
      Optional<BitSet> changes = job.tracking().bitmaps().read(job.vm(), disk, base.id(), bytes);
      if (changes.isEmpty()) {
        return Optional.of(
            "the VM has been stopped or migrated since its last full backup, or a disk was attached"
                + " again");
      }
      Path sums = files.sums(base.id(), number);
      if (!Files.exists(sums) || Files.size(sums) != BlockSums.fileBytes(bytes)) {
        return Optional.of("the checksums of the last full backup are missing");
      }
      files.save(job.id(), number, changes.get());
    }
    return doubt.isPresent() || replicaState().equals(base.replica())
        ? doubt
        : Optional.of(
            "the replica has been disconnected, resynchronized or moved since the last full"
                + " backup");
  }

  /** It changes with everything that writes to the replica below QEMU. */
  private String replicaState() throws IOException, InterruptedException {
    if (job.volume().hasFiles()) {
      return "files"; // The spot check finds a write past QEMU.
    }
    StorageTools tools = new StorageTools(job.run().service(StorageHost.class));
    List<ExtentRange> extents = tools.query(LvmDriver.extents());
    List<Object> state = new ArrayList<>();
    for (VmDevice disk : job.disks()) {
      int number = TrackedJob.number(disk);
      ManagedVolume.Backing place = job.volume().disk(number).on(job.run().self()).orElseThrow();
      state.add(tools.query(DrbdDriver.generationUuids(job.volume().name() + "/" + number)));
      extents.stream()
          .filter(range ->
              range.volumeGroup().equals(place.volumeGroup())
                  && range.logicalVolume().equals(place.logicalVolume()))
          .forEach(state::add);
    }
    return Json.text(state);
  }

  private void save(BackupAttempt attempt) {
    try {
      files.save(job.id(), attempt);
    } catch (IOException e) {
      LOG.warn("the backup of {} will be full: {}", job.vm().name(), e.getMessage());
    }
  }
}
