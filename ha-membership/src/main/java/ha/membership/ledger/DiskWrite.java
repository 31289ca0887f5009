package ha.membership.ledger;

import java.util.List;

/**
 * An atomic change to the stored state. The exception is an append: a prefix of its entries may
 * survive a crash.
 */
public sealed interface DiskWrite {
  /** Replaces the node's metadata. */
  record SaveMeta(Meta meta) implements DiskWrite {}

  /**
   * Writes entries, replacing the existing log from the first entry's index onward.
   *
   * @param entries contiguous, not empty
   * @param commit the commit index at the time of the write
   */
  record Append(List<LogEntry> entries, long commit) implements DiskWrite {
    public Append {
      entries = List.copyOf(entries);
    }
  }

  /** Replaces the entries that the snapshot covers, and keeps the later ones. */
  record Compact(LedgerSnapshot snapshot) implements DiskWrite {}

  /** Replaces snapshot and all entries. */
  record Install(LedgerSnapshot snapshot) implements DiskWrite {}
}
