package ha.storage.host;

import ha.host.lvm.ExtentRange;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;

/** Moves a logical volume to another disk of its volume group. DRBD stays in sync meanwhile. */
record DiskMove(Lvm lvm, ManagedVolume volume, ManagedVolume.Backing replica) {
  private static final String REPLACED_TAG = "ha.replaced";

  /** The job reports its progress, and can be canceled, between two chunks. */
  private static final long CHUNK_BYTES = 8L << 30;

  /**
   * {@code pvmove} completes all copies on this node, even one that another job has not flushed.
   */
  private static final ReentrantLock ONE_MOVE = new ReentrantLock();

  void addDisk() throws IOException, InterruptedException {
    LvmRow disk =
        lvm.createPhysicalVolume(
            replica.disk().orElseThrow(), replica.physicalVolume().orElseThrow());
    if (disk.group().isEmpty()) {
      lvm.tools().run("sync", disk.disk());
      lvm.run(LvmDriver.extendGroup(replica.volumeGroup(), disk.disk()));
    }
    lvm.flush(replica.volumeGroup());
  }

  void move(IntConsumer progress) throws IOException, InterruptedException {
    ONE_MOVE.lockInterruptibly();
    try {
      moveChunks(progress);
    } finally {
      ONE_MOVE.unlock();
    }
  }

  private void moveChunks(IntConsumer progress) throws IOException, InterruptedException {
    long bytes = lvm.requireOwn(volume, replica).bytes();
    String target = lvm.diskPath(replica.physicalVolume().orElseThrow());
    ExtentCopy copy = new ExtentCopy(lvm, replica.volumeGroup());
    copy.resumeAfterCrash(replica.logicalVolume());
    while (true) {
      List<ExtentRange> all = lvm.extents(replica);
      List<ExtentRange> left = all.stream().filter(range -> !range.disk().equals(target)).toList();
      if (left.isEmpty()) {
        break;
      }
      progress.accept((int) (100 - 100 * count(left) / count(all)));
      String chunk = left.getFirst().argument(Math.ceilDiv(CHUNK_BYTES, bytes / count(all)));
      lvm.run(LvmDriver.tagDisk(left.getFirst().disk(), REPLACED_TAG));
      StorageTools.runToCompletion(() -> copy.run(replica.logicalVolume(), chunk, target));
    }
    releaseEmptyDisks();
  }

  /** LVM does not activate a volume group at boot if one of its disks has been unplugged. */
  private void releaseEmptyDisks() throws IOException, InterruptedException {
    for (LvmRow disk : lvm.physicalVolumes()) {
      if (disk.group().equals(replica.volumeGroup())
          && disk.diskTags().contains(REPLACED_TAG)
          && disk.diskUsedBytes() == 0) {
        lvm.run(LvmDriver.reduceGroup(replica.volumeGroup(), disk.disk()));
        lvm.flush(replica.volumeGroup());
        lvm.run(LvmDriver.releaseDisk(disk.disk()));
        lvm.tools().run("sync", disk.disk());
      }
    }
  }

  private static long count(List<ExtentRange> ranges) {
    return ranges.stream().mapToLong(ExtentRange::count).sum();
  }
}
