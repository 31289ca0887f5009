package ha.model.ownership;

/**
 * The storage that one server finds at a path to which a VM can write. A path on DRBD has none.
 *
 * @param path as the VM's definition has it
 * @param target the path without symbolic links, or the disk of the cluster's file system there
 * @param wwid identifies the disks below a {@link StorageClass#DEVICE}; empty if they have none
 */
public record DiskLocation(String path, String target, StorageClass storage, String wwid) {
  /** The kinds of storage. */
  public enum StorageClass {
    /** A network device, or a file on a network or cluster file system. */
    SHARED,
    /** Any other block device. */
    DEVICE,
    /** The device below a DRBD volume. */
    BACKING_DEVICE,
    LOCAL_FILE,
    /** The file would be on a local file system, unless another one is mounted first. */
    MISSING_FILE
  }
}
