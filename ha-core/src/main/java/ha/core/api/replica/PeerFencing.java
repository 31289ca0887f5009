package ha.core.api.replica;

import ha.membership.ledger.LogEntry;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.StaysOff;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The settings for the only fence that no plan orders: in a two-node cluster, the survivor must
 * fence its peer before it can lead.
 */
public record PeerFencing(Optional<Definitions> definitions, ClusterRecord record, Instant at) {

  /**
   * Returns a copy without maintenance mode if an uncommitted entry ends it. An uncommitted entry
   * that starts maintenance mode is ignored, because its request has not been acknowledged yet.
   */
  public PeerFencing unlessEnded(List<LogEntry> pending) {
    return refusal().isEmpty() ? this : withPending(pending);
  }

  /** Returns a copy that includes the entries that are not known to be committed. */
  public PeerFencing withPending(List<LogEntry> pending) {
    ClusterRecord whole = record;
    for (LogEntry entry : pending) {
      whole = whole.apply(entry.position(), entry.entry());
    }
    return new PeerFencing(definitions, whole, at);
  }

  /** Why the peer must not be powered off; empty if it may. */
  public Optional<String> refusal() {
    if (option(OptionNames.Cluster.FENCING).equals("false")) {
      return Optional.of("fencing is disabled");
    }
    return isInMaintenance() ? Optional.of("the cluster is in maintenance mode") : Optional.empty();
  }

  public boolean isInMaintenance() {
    return record.override("maintenance").filter(f -> f.override().isActiveAt(at)).isPresent()
        || option(OptionNames.Cluster.MAINTENANCE).equals("true");
  }

  /** Whether an administrator or the configuration wants the node left off after a fence. */
  public boolean staysOff(NodeName node) {
    return option(OptionNames.Cluster.FENCE_ACTION).equals("off")
        || StaysOff.byAdministrator(record, node);
  }

  private String option(String name) {
    return definitions.flatMap(d -> d.clusterOption(name)).orElse("");
  }
}
