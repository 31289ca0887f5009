package ha.simulation.oracle;

import ha.model.ledger.ClusterRecord;
import ha.simulation.world.Machine;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/** Tracks since when each host has known that the cluster is in maintenance mode. */
final class Maintenances {
  private final TreeMap<Integer, Known> known = new TreeMap<>();

  private record Known(ClusterRecord.OverrideFact order, long sinceNanos) {}

  private static Optional<ClusterRecord.OverrideFact> order(ClusterRecord record) {
    return record.override("maintenance");
  }

  /** Called when a new daemon starts, which does not know about the maintenance yet. */
  void forget(Machine machine) {
    known.remove(machine.index());
  }

  /** Updates the host's knowledge from its current cluster state. */
  void learnt(Machine machine, ClusterRecord record, long nowNanos) {
    Known before = known.remove(machine.index());
    order(record)
        .map(o -> before != null && before.order().equals(o) ? before : new Known(o, nowNanos))
        .ifPresent(now -> known.put(machine.index(), now));
  }

  /** Whether the host has known about the active maintenance for more than {@code longer}. */
  boolean isKnown(Machine machine, ClusterRecord newest, Duration longer, long nowNanos) {
    Known here = known.get(machine.index());
    return here != null
        && nowNanos - here.sinceNanos() > longer.toNanos()
        && order(newest).equals(Optional.of(here.order()));
  }
}
