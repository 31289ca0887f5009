package ha.daemon.controller;

import ha.membership.agreement.AgreementEvent;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.TreeSet;

/** Entries of one leadership that are on their way into the ledger. */
final class PendingEntries {
  private final TreeSet<Long> tokens = new TreeSet<>();
  private long lastToken;

  PendingEntries(Term term) {
    lastToken = term.number() << 20;
  }

  void append(LedgerEntry entry, Step step) {
    append(List.of(entry), step);
  }

  void append(List<LedgerEntry> entries, Step step) {
    if (!entries.isEmpty()) {
      note(entries, step);
      tokens.add(lastToken);
    }
  }

  /** Entries for people to read: nothing waits for them, and nothing follows from them. */
  void note(List<LedgerEntry> entries, Step step) {
    if (!entries.isEmpty()) {
      step.add(new ControllerEffect.ForAgreement(new AgreementEvent.Append(++lastToken, entries)));
    }
  }

  /** Whether these were entries of this leadership. */
  boolean ended(long token) {
    return tokens.remove(token);
  }

  boolean isEmpty() {
    return tokens.isEmpty();
  }
}
