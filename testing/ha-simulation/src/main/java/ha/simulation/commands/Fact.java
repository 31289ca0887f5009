package ha.simulation.commands;

import ha.model.key.Spelling;
import java.util.Comparator;
import java.util.SortedMap;

/**
 * One thing that the owner can observe.
 *
 * @param volume the name of the volume, which a VM keeps for life; empty if the fact has none
 * @param item the disk, the snapshot, the backup or the name that the aspect needs
 */
record Fact(String volume, FactKind kind, String item) {
  /** The comments name the type of the value. */
  enum FactKind {
    /** The name of the configured VM. */
    NAME,
    /** {@link DiskStamps}. */
    CONTENT,
    /** A Boolean. */
    ATTACHED,
    /** A Long. */
    SIZE,
    /** {@link SavedDisks}. */
    SNAPSHOT,
    /** {@link SavedDisks}. */
    BACKUP,
    /** True if the VM has no scheduled backups. */
    EXCLUDED,
    /** True if the section {@code backup} excludes a name that no VM has. */
    LISTED,
    /** The text of the fence devices, which no command may change. */
    FENCING,
    /** True for a volume, a disk or a logical volume that belongs to no VM, or the reverse. */
    LEFTOVER
  }

  /** One disk in a snapshot or a backup. */
  record SavedDisk(boolean attached, long bytes, DiskStamps content) {}

  /** By the name of the disk. */
  record SavedDisks(SortedMap<String, SavedDisk> disks) {}

  static final Comparator<Fact> ORDER =
      Comparator.comparing(Fact::volume).thenComparing(Fact::kind).thenComparing(Fact::item);

  @Override
  public String toString() {
    return (volume + " " + Spelling.of(kind) + " " + item).strip();
  }
}
