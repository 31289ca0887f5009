package ha.storage.host;

import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;

/** Moves a logical volume to another disk of its volume group. DRBD stays in sync meanwhile. */
record DiskMove(Lvm lvm, ManagedVolume volume, ManagedVolume.Backing replica) {
  private static final String REPLACED_TAG = "ha.replaced";

  /** The job reports its progress, and can be canceled, between two chunks. */
  private static final long CHUNK_BYTES = 8L << 30;

  void addDisk() throws IOException, InterruptedException {
    Lvm.LvmRow disk =
        lvm.createPhysicalVolume(
            replica.disk().orElseThrow(), replica.physicalVolume().orElseThrow());
    if (disk.text("vg_name").isEmpty()) {
      lvm.run("vgextend", replica.volumeGroup(), disk.text("pv_name"));
    }
  }

  void move(IntConsumer progress) throws IOException, InterruptedException {
    long bytes = lvm.requireOwn(volume, replica).number("lv_size");
    String target = lvm.diskPath(replica.physicalVolume().orElseThrow());
    // Without a source, pvmove completes the moves that a crash has interrupted.
    lvm.remap("pvmove", "--interval=1");
    while (true) {
      List<Lvm.ExtentRange> all = lvm.extents(replica);
      List<Lvm.ExtentRange> left =
          all.stream().filter(range -> !range.disk().equals(target)).toList();
      if (left.isEmpty()) {
        break;
      }
      progress.accept((int) (100 - 100 * count(left) / count(all)));
      String chunk = left.getFirst().argument(Math.ceilDiv(CHUNK_BYTES, bytes / count(all)));
      lvm.run("pvchange", "--addtag", REPLACED_TAG, left.getFirst().disk());
      lvm.remap("pvmove", "--interval=1", "--name", replica.logicalVolume(), chunk, target);
    }
    releaseEmptyDisks();
  }

  /** LVM does not activate a volume group at boot if one of its disks has been unplugged. */
  private void releaseEmptyDisks() throws IOException, InterruptedException {
    for (Lvm.LvmRow disk : lvm.physicalVolumes()) {
      if (disk.text("vg_name").equals(replica.volumeGroup())
          && disk.tags("pv_tags").contains(REPLACED_TAG)
          && disk.number("pv_used") == 0) {
        lvm.run("vgreduce", replica.volumeGroup(), disk.text("pv_name"));
        lvm.run("pvremove", disk.text("pv_name"));
      }
    }
  }

  private static long count(List<Lvm.ExtentRange> ranges) {
    return ranges.stream().mapToLong(Lvm.ExtentRange::count).sum();
  }
}
