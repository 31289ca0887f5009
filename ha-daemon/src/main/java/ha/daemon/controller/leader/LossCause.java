package ha.daemon.controller.leader;

import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Why a node was lost. The plan has one word for all of them; the record knows more. */
public final class LossCause {
  private static final String GOODBYE = "it left without goodbye";

  private static final String ASKS = " asks to be fenced: ";

  private LossCause() {}

  /** What the plan says of a node, with who did not hear it any more, and why. */
  public static String explained(String text, NodeName node, ClusterRecord record, Instant until) {
    if (!text.contains(GOODBYE)) {
      return text;
    }
    String lost = node + " lost: ";
    String why =
        askedFor(node, record)
            .or(() ->
                record.history().reversed().stream()
                    .filter(e -> e.text().startsWith(lost) && !e.at().isAfter(until))
                    .findFirst()
                    .map(e -> e.text().substring(lost.length())))
            .orElse(GOODBYE);
    return text.replace(GOODBYE, why);
  }

  /**
   * What a leader that has to be fenced says before it falls silent: to the others it would
   * otherwise be one that was lost.
   */
  static LedgerEntry asking(NodeName self, String why, Instant at) {
    String cause = why.replaceFirst("^node " + self + " must be fenced: ", "");
    return new LedgerEntry.Noted(at, self + ASKS + cause, Optional.empty(), Optional.of(self));
  }

  /** Why the node asked to be fenced, if it has not been off since. */
  static Optional<String> askedFor(NodeName node, ClusterRecord record) {
    if (record.node(node).standing() == Standing.FENCED) {
      return Optional.empty();
    }
    for (HistoryEvent event : record.history().reversed()) {
      if (event.text().startsWith("term ")
          && List.of(event.text().split("[ ,]+")).contains(node.value())) {
        return Optional.empty(); // It took part again, or has only begun to.
      }
      if (event.node().equals(Optional.of(node)) && event.text().startsWith(node + ASKS)) {
        return Optional.of(event.text().substring((node + ASKS).length()));
      }
    }
    return Optional.empty();
  }
}
