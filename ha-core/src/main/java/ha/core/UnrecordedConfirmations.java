package ha.core;

import ha.core.call.ApiEffect;
import ha.core.controller.Controller;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementView;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.StaysOff;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code fence confirm} commands that were accepted without a leader. If a device has confirmed the
 * fence first, the next term records only that, and the node would be powered on again.
 */
final class UnrecordedConfirmations {
  private static final long TOKEN = Long.MIN_VALUE + 2;

  private final Map<NodeName, LedgerEntry.FenceConfirmed> pending = new TreeMap<>();
  private Term appendedIn = Term.NONE;

  /** Keeps the confirmation, and returns it as an event for the agreement. */
  AgreementEvent add(
      ApiEffect.ConfirmNodeOff e, AgreementView view, ClusterRecord record, Instant at) {
    Incarnation off = QuorumText.latestIncarnation(e.node(), view, record);
    pending.put(
        e.node(), new LedgerEntry.FenceConfirmed(at, e.node(), off, "", e.author(), e.reason()));
    appendedIn = Term.NONE;
    return new AgreementEvent.FenceConfirmed(e.node(), off, "", e.author(), e.reason());
  }

  boolean contains(NodeName node) {
    return pending.containsKey(node);
  }

  /** Returns the entries to append, once in each term that this node leads. */
  Optional<AgreementEvent> record(Controller controller) {
    if (pending.isEmpty() || controller.leader().isEmpty()) {
      return Optional.empty();
    }
    pending.values().removeIf(confirmation -> !isNeeded(confirmation, controller.record()));
    if (pending.isEmpty() || !controller.isLeading() || appendedIn.equals(controller.term())) {
      return Optional.empty();
    }
    appendedIn = controller.term();
    List<LedgerEntry> entries =
        pending.values().stream().map(StaysOff::entries).flatMap(List::stream).toList();
    return Optional.of(new AgreementEvent.Append(TOKEN, entries));
  }

  private static boolean isNeeded(LedgerEntry.FenceConfirmed confirmation, ClusterRecord record) {
    NodeFact node = record.node(confirmation.node());
    return node.standing() == Standing.FENCED
        && node.incarnation().equals(confirmation.incarnation())
        && !StaysOff.byAdministrator(record, confirmation.node());
  }
}
