package ha.membership.ledger;

import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.util.Objects;
import java.util.Optional;

/**
 * An entry at its place. Two entries of the same index and term are the same, and so is all that
 * precedes them.
 *
 * @param voucher on a witness
 */
public record LogEntry(long index, Term term, LedgerEntry entry, Optional<Voucher> voucher) {
  public LogEntry {
    Objects.requireNonNull(term, "term");
    Objects.requireNonNull(entry, "entry");
  }

  public LogEntry(long index, Term term, LedgerEntry entry) {
    this(index, term, entry, Optional.empty());
  }

  /** The same entry with another voucher, or none. */
  public LogEntry with(Optional<Voucher> other) {
    return new LogEntry(index, term, entry, other);
  }

  /** Where it stands. */
  public Position position() {
    return new Position(term, index);
  }
}
