package ha.core.controller.leader;

import ha.model.NodeName;
import ha.model.event.NodeEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Why a node was lost. The plan only knows that it was; the history has the reason. */
public final class LossCause {
  private LossCause() {}

  /** Why the node asked to be fenced, or else the reason of its last loss before {@code until}. */
  public static Optional<String> why(NodeName node, ClusterRecord record, Instant until) {
    return askedFor(node, record)
        .or(() ->
            record.typedHistory().reversed().stream()
                .filter(e -> e.is(NodeEvents.NodeLost.class) && e.node().equals(Optional.of(node)))
                .filter(e -> !e.at().isAfter(until))
                .findFirst()
                .map(e -> e.field("reason")));
  }

  /**
   * The entry that a leader writes before it stops its heartbeats in order to be fenced. Without
   * it, the other nodes would know only that it was lost.
   */
  static LedgerEntry asking(NodeName self, String why, Instant at) {
    return LedgerEntry.Noted.of(
        at, new NodeEvents.LeaderAsksForFence(self, why), Optional.empty(), Optional.of(self));
  }

  /** Why the node asked to be fenced, unless it has been fenced or joined a term since. */
  static Optional<String> askedFor(NodeName node, ClusterRecord record) {
    if (record.node(node).standing() == Standing.FENCED) {
      return Optional.empty();
    }
    for (HistoryEvent event : record.typedHistory().reversed()) {
      if (event.is(NodeEvents.TermBegan.class)
          && List.of(event.field("members").split(",", -1)).contains(node.value())) {
        return Optional.empty();
      }
      if (event.is(NodeEvents.LeaderAsksForFence.class) && event.node().equals(Optional.of(node))) {
        return Optional.of(event.field("reason"));
      }
    }
    return Optional.empty();
  }
}
