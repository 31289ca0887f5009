package ha.host.lvm;

/** Consecutive extents of a logical volume on one disk. */
public record ExtentRange(
    String volumeGroup, String logicalVolume, String disk, long first, long count) {
  /** LVM's notation for at most {@code limit} of these extents. */
  public String argument(long limit) {
    return disk + ":" + first + "-" + (first + Math.min(count, limit) - 1);
  }
}
