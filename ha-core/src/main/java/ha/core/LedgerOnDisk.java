package ha.core;

import ha.membership.ledger.LogEntry;
import ha.membership.ledger.PersistentState;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.EntryLimits;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state on disk at startup, including uncommitted entries. It is used only for display. The
 * controller receives entries on the first tick, and the newest ones only from a leader. Until
 * then, the cluster would appear unconfigured.
 */
record LedgerOnDisk(ClusterRecord record, Definitions definitions) {
  static ClusterRecord snapshot(PersistentState stored) {
    String state = stored.snapshot().state();
    return state.isEmpty()
        ? ClusterRecord.EMPTY
        : EntryLimits.FIELDS.clamp(Json.read(state, ClusterRecord.class));
  }

  /** The cluster state after applying all entries that follow {@code snapshot}. */
  static ClusterRecord replay(ClusterRecord snapshot, PersistentState stored) {
    ClusterRecord record = snapshot;
    for (LogEntry entry : stored.entries()) {
      record = record.apply(entry.position(), entry.entry());
    }
    return record;
  }

  /** Empty unless the first configuration is in the entries after {@code snapshot}. */
  static Optional<LedgerOnDisk> ifNewer(
      ClusterRecord snapshot, ClusterRecord all, Function<String, Optional<Definitions>> reader) {
    if (snapshot.revision().isPresent()) {
      return Optional.empty();
    }
    return all.revision().flatMap(r -> reader.apply(r.yaml())).map(d -> new LedgerOnDisk(all, d));
  }
}
