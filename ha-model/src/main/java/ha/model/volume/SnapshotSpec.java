package ha.model.volume;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of all disks of a managed volume, as a job plans it.
 *
 * @param id part of the names and tags of its logical volumes; never reused
 * @param name absent for a temporary snapshot, which exists only while its job is active
 * @param nodes the nodes that store it
 * @param vm the VM on the volume, with its settings at that time
 */
public record SnapshotSpec(
    String id,
    Optional<String> name,
    ResourceId volume,
    List<NodeName> nodes,
    Optional<VmRecord> vm) {
  /** Separates the name of the origin from the ID in the name of a snapshot's logical volume. */
  public static final String INFIX = "_hasnap_";

  private static final String TEMPORARY = "tmp";
  private static final long MIN_RESERVE = 1L << 30;

  public SnapshotSpec {
    nodes = List.copyOf(nodes);
  }

  /** The read-only logical volume with the snapshot of this replica. */
  public ManagedVolume.Backing of(ManagedVolume.Backing origin) {
    return new ManagedVolume.Backing(
        origin.node(),
        origin.address(),
        origin.volumeGroup(),
        origin.logicalVolume() + INFIX + id,
        Optional.empty());
  }

  /** The file or the logical volume from which {@code node} reads the snapshot of a disk. */
  public String path(ManagedVolume disk, NodeName node) {
    return disk.files()
        .map(files -> files.directory() + "/" + VolumeFiles.snapshotPrefix(disk) + id)
        .orElseGet(() -> of(disk.on(node).orElseThrow()).path());
  }

  public SnapshotSpec on(List<NodeName> holders) {
    return new SnapshotSpec(id, name, volume, holders, vm);
  }

  /** The ID shows whether a snapshot is temporary, even to a node that does not know its job. */
  public static String newId(Optional<String> name, String digest) {
    return ((name.isPresent() ? "" : TEMPORARY) + digest).substring(0, 12);
  }

  public static boolean isTemporary(String id) {
    return id.startsWith(TEMPORARY);
  }

  /**
   * The size of a new snapshot of a logical volume. Both copies of a named one get the same writes,
   * so they would overflow together. An overflow of a temporary one only fails its job.
   */
  public static long initialBytes(boolean named, long originBytes) {
    return named ? maxBytes(originBytes) : reserveBytes(originBytes);
  }

  /** The space that a temporary snapshot gets, and by which a snapshot is extended. */
  public static long reserveBytes(long originBytes) {
    return Math.min(maxBytes(originBytes), Math.max(MIN_RESERVE, originBytes / 10));
  }

  /** A snapshot of this size cannot overflow. LVM needs 16 bytes for each chunk of 64 KiB. */
  public static long maxBytes(long originBytes) {
    return originBytes + originBytes / 4096 + (128 << 10);
  }
}
