package ha.model.volume;

import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * A snapshot that has been taken.
 *
 * @param spec lists only the nodes whose copy is still valid
 * @param held how long the guest was frozen or paused
 */
public record VolumeSnapshot(
    SnapshotSpec spec,
    Instant created,
    SnapshotConsistency consistency,
    List<SnapshotDisk> disks,
    Duration held) {
  /** Each snapshot slows down the first write to every chunk. */
  public static final int MAX_PER_VOLUME = 2;

  /** An older snapshot causes a warning. */
  public static final Duration MAX_AGE = Duration.ofDays(3);

  public VolumeSnapshot {
    disks = List.copyOf(disks);
  }

  /**
   * One disk in a snapshot.
   *
   * @param number as in {@link ManagedVolume#disk}
   * @param bytes the size of the DRBD device; the logical volume has DRBD's metadata after that
   */
  public record SnapshotDisk(int number, long bytes) {}

  /** The state of the data in a snapshot. */
  public enum SnapshotConsistency {
    /** The guest agent had frozen the guest's file systems. */
    FROZEN,
    /** As after a power loss. */
    CRASH_CONSISTENT,
    /** The VM was not running. */
    STOPPED
  }

  /** Empty for a temporary snapshot. */
  public String name() {
    return spec.name().orElse("");
  }

  /** The device or file from which {@code node} reads a disk, up to {@link SnapshotDisk#bytes}. */
  public String device(ManagedVolume volume, SnapshotDisk disk, NodeName node) {
    return spec.path(volume.disk(disk.number()), node);
  }

  public VolumeSnapshot onlyDisks(List<Integer> numbers) {
    List<SnapshotDisk> rest =
        disks.stream().filter(disk -> numbers.contains(disk.number())).toList();
    return new VolumeSnapshot(spec, created, consistency, rest, held);
  }

  public VolumeSnapshot without(NodeName node) {
    return keeping(other -> !other.equals(node));
  }

  VolumeSnapshot keeping(Predicate<NodeName> nodes) {
    List<NodeName> rest = spec.nodes().stream().filter(nodes).toList();
    return new VolumeSnapshot(spec.on(rest), created, consistency, disks, held);
  }
}
