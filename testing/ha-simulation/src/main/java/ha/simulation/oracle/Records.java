package ha.simulation.oracle;

import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Position;
import ha.model.ledger.Revision;
import ha.simulation.world.SimulatedDaemon;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks the committed states and acknowledged revisions of all nodes. */
final class Records {
  private static final int REMEMBERED = 200;

  private final TreeMap<Long, ClusterRecord> committed = new TreeMap<>();
  private final Map<SimulatedDaemon, Position> seen = new HashMap<>();
  private final TreeMap<Long, Revision> acknowledged = new TreeMap<>();

  boolean isNews(SimulatedDaemon daemon, ClusterRecord record) {
    return !record.position().equals(seen.put(daemon, record.position()));
  }

  /** Reports if a node's cluster state differs from another node's at the same log position. */
  Optional<String> compare(SimulatedDaemon daemon, ClusterRecord record) {
    long index = record.position().index();
    ClusterRecord other = committed.putIfAbsent(index, record);
    if (committed.size() > REMEMBERED) {
      committed.pollFirstEntry();
    }
    if (other == null || other.equals(record)) {
      return Optional.empty();
    }
    return Optional.of(
        "the record of "
            + daemon.machine()
            + " at "
            + record.position()
            + " differs from another node's at "
            + other.position());
  }

  ClusterRecord newest() {
    return committed.isEmpty() ? ClusterRecord.EMPTY : committed.lastEntry().getValue();
  }

  void acknowledged(Revision revision) {
    acknowledged.put(revision.number(), revision);
  }

  /** Reports an acknowledged revision that is missing from a leader's state. */
  Optional<String> lacks(ClusterRecord record) {
    if (acknowledged.isEmpty()) {
      return Optional.empty();
    }
    Map<Long, String> held = new HashMap<>();
    record.revisions().forEach(r -> held.put(r.number(), r.yaml()));
    long oldest = record.revisions().isEmpty() ? 0 : record.revisions().getFirst().number();
    for (Revision revision : acknowledged.tailMap(oldest).values()) {
      if (!revision.yaml().equals(held.get(revision.number()))) {
        return Optional.of("without the acknowledged revision " + revision.number());
      }
    }
    return Optional.empty();
  }
}
