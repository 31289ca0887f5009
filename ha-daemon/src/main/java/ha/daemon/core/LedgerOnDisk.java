package ha.daemon.core;

import ha.membership.ledger.Durable;
import ha.membership.ledger.LogEntry;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.EntryLimits;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the disk held when the daemon began, known to be committed or not. Nothing is started on its
 * basis, but it is shown: the controller learns of the entries only with the first tick, and of the
 * newest only from a leader, and until then the cluster would look as if it had never been defined.
 */
record LedgerOnDisk(ClusterRecord record, Definitions definitions) {
  static ClusterRecord snapshot(Durable durable) {
    String state = durable.snapshot().state();
    return state.isEmpty()
        ? ClusterRecord.EMPTY
        : EntryLimits.FIELDS.clamp(Json.read(state, ClusterRecord.class));
  }

  /** The record with all entries after {@code snapshot}. */
  static ClusterRecord all(ClusterRecord snapshot, Durable durable) {
    ClusterRecord record = snapshot;
    for (LogEntry entry : durable.entries()) {
      record = record.apply(entry.position(), entry.entry());
    }
    return record;
  }

  /** Empty unless the first definitions stand in the entries after {@code snapshot}. */
  static Optional<LedgerOnDisk> beyond(
      ClusterRecord snapshot, ClusterRecord all, Function<String, Optional<Definitions>> reader) {
    if (snapshot.revision().isPresent()) {
      return Optional.empty();
    }
    return all.revision().flatMap(r -> reader.apply(r.yaml())).map(d -> new LedgerOnDisk(all, d));
  }
}
