package ha.membership.ledger;

import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.util.Objects;
import java.util.Optional;

/**
 * An entry with its log position. If two logs have an entry with the same index and term, they are
 * identical up to and including that entry.
 *
 * @param voucher the leader's authentication; present only on a witness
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

  public Position position() {
    return new Position(term, index);
  }
}
