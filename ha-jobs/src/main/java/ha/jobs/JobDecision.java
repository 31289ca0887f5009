package ha.jobs;

import ha.model.ledger.LedgerEntry;
import java.util.List;

/** The answer to a request, and the log entries that must be committed before it is given. */
public record JobDecision<A extends Record>(List<LedgerEntry> entries, A answer) {
  public JobDecision {
    entries = List.copyOf(entries);
  }
}
