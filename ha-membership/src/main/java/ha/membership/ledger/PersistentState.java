package ha.membership.ledger;

import ha.model.Incarnation;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import java.util.List;
import java.util.Optional;

/**
 * The state that was on disk when the daemon started.
 *
 * @param entries the contiguous entries after the snapshot
 * @param commit the highest index known to be committed; at least the snapshot's index
 */
public record PersistentState(
    Meta meta, LedgerSnapshot snapshot, List<LogEntry> entries, long commit) {
  public PersistentState {
    entries = List.copyOf(entries);
  }

  /** The YAML text of the latest configuration; empty if none was recorded. */
  public Optional<String> definitions() {
    for (LogEntry entry : entries.reversed()) {
      if (entry.entry() instanceof LedgerEntry.DefinitionsApplied applied) {
        return Optional.of(applied.yaml());
      }
    }
    String state = snapshot.state();
    return state.isEmpty()
        ? Optional.empty()
        : Json.read(state, ClusterRecord.class).revision().map(Revision::yaml);
  }

  /** The state of an empty disk. */
  public static PersistentState fresh(Incarnation incarnation) {
    return new PersistentState(Meta.fresh(incarnation), LedgerSnapshot.EMPTY, List.of(), 0);
  }
}
