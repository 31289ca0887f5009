package ha.core.controller.leader;

import ha.core.controller.event.Step;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.TreeSet;

/** Tracks the leader's uncommitted log entries during one term. */
public final class PendingEntries {
  private final TreeSet<Long> tokens = new TreeSet<>();
  private long lastToken;

  PendingEntries(Term term) {
    lastToken = term.number() << 20;
  }

  public void append(LedgerEntry entry, Step step) {
    append(List.of(entry), step);
  }

  public void append(List<LedgerEntry> entries, Step step) {
    if (!entries.isEmpty()) {
      tokens.add(step.append(++lastToken, entries));
    }
  }

  /** Appends entries that affect no plan, so planning does not wait for them. */
  void note(List<LedgerEntry> entries, Step step) {
    if (!entries.isEmpty()) {
      var _ = step.append(++lastToken, entries);
    }
  }

  /** Appends one entry that affects no plan. Returns the token of the append. */
  long note(LedgerEntry entry, Step step) {
    return step.append(++lastToken, List.of(entry));
  }

  /** Completes an append, and returns whether it was pending in this term. */
  boolean ended(long token) {
    return tokens.remove(token);
  }

  boolean isEmpty() {
    return tokens.isEmpty();
  }
}
