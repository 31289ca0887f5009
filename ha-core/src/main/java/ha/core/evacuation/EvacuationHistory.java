package ha.core.evacuation;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.event.ClusterEvents;
import ha.model.hardware.HardwareSettings;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Described;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The history events that the evacuation depends on. They survive a change of the leader. */
public record EvacuationHistory(ClusterRecord record, HardwareSettings settings) {
  /** A serious hardware fault has lasted for the evacuation delay. */
  public record HardwareDegraded(NodeName node, List<String> components) implements Described {
    @Override
    public String text() {
      return node + " has a hardware fault: " + Phrases.list(components);
    }
  }

  /** The node has reported no serious fault for the evacuation delay. */
  public record HardwareRecovered(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " no longer reports a serious hardware fault";
    }
  }

  /** When the current fault of the node started. */
  Optional<Instant> degradedSince(NodeName node) {
    return record.history().reversed().stream()
        .filter(event -> event.node().equals(Optional.of(node)))
        .filter(event -> event.is(HardwareDegraded.class) || event.is(HardwareRecovered.class))
        .findFirst()
        .filter(event -> event.is(HardwareDegraded.class))
        .map(event -> event.at().minus(settings.delay()));
  }

  /** Why earlier moves of the VM rule out this one. */
  Optional<String> objection(OperatorOverride.Move move, EvacuationCause cause, Instant now) {
    for (HistoryEvent event : record.history().reversed()) {
      // The move of an automatic job is neither an evacuation nor a person's decision.
      if (!event.field("key").equals(move.key()) || event.author().startsWith(Job.DAEMON)) {
        continue;
      }
      boolean automatic = event.author().equals(LedgerEntry.CLUSTER);
      if (!automatic && event.at().isAfter(cause.since())) {
        return Optional.of(event.author() + " moved it, or canceled its move, during this fault");
      }
      if (automatic
          && event.is(ClusterEvents.OverrideSet.class)
          && event.at().plus(cause.cooldown()).isAfter(now)) {
        return Optional.of(
            "its last evacuation started less than " + Durations.text(cause.cooldown()) + " ago");
      }
    }
    return Optional.empty();
  }
}
