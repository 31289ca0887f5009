package ha.model.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.model.outage.OutageUpdate;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The effect of one log entry on the outages. */
final class EntryOutages {
  private EntryOutages() {}

  static Optional<OutageLog> after(
      ClusterRecord before, LedgerEntry entry, OutageUpdate.Listener listener) {
    Supplier<OutageUpdate> start = () -> new OutageUpdate(before.outages(), listener);
    if (entry instanceof LedgerEntry.ServicesChanged e) {
      OutageUpdate update = start.get();
      e.changes().forEach(update::apply);
      return Optional.of(update.result());
    }
    return before
        .outageLog()
        .map(log ->
            switch (entry) {
              case LedgerEntry.TermBegan e -> termBegan(e, start.get());
              case LedgerEntry.NodeLost e -> lost(before, e, start.get());
              case LedgerEntry.FenceConfirmed e when isCurrent(before, e.node(), e.incarnation()) ->
                  fenced(before, e, start.get());
              case LedgerEntry.NodeLeft e when isCurrent(before, e.node(), e.incarnation()) ->
                  left(before, e, start.get());
              case LedgerEntry _ -> log;
            });
  }

  private static boolean isCurrent(ClusterRecord record, NodeName node, Incarnation incarnation) {
    return !record.node(node).incarnation().newerThan(incarnation);
  }

  private static OutageLog termBegan(LedgerEntry.TermBegan e, OutageUpdate update) {
    e.members().keySet().forEach(node -> update.fencingEnded(node, e.at()));
    return update.result();
  }

  /**
   * If the node rejoined before its loss was detected, perhaps only its daemon has restarted. The
   * leader's probes then show whether its services still run.
   */
  private static OutageLog lost(ClusterRecord before, LedgerEntry.NodeLost e, OutageUpdate update) {
    boolean back = !isCurrent(before, e.node(), e.incarnation());
    if (!back || e.loss().filter(loss -> loss.cause() != NodeLoss.Cause.RESTARTED).isPresent()) {
      Outage.Cause cause =
          isTest(before, e.node(), e.incarnation())
              ? Outage.Cause.FENCE_TEST
              : Outage.Cause.NODE_LOST;
      update.nodeGone(e.node(), Set.of(), cause, e.how(), e.began(), Optional.of(e.detected()));
    }
    if (back) {
      update.fencingEnded(e.node(), e.at());
    }
    return update.result();
  }

  private static OutageLog fenced(
      ClusterRecord before, LedgerEntry.FenceConfirmed e, OutageUpdate update) {
    Outage.Cause cause =
        isTest(before, e.node(), e.incarnation())
            ? Outage.Cause.FENCE_TEST
            : Outage.Cause.NODE_FENCED;
    update.nodeGone(e.node(), Set.of(), cause, "", e.at(), Optional.empty());
    update.fencingEnded(e.node(), e.at());
    return update.result();
  }

  private static OutageLog left(ClusterRecord before, LedgerEntry.NodeLeft e, OutageUpdate update) {
    Set<ResourceId> keeps = before.node(e.node()).keeps();
    update.nodeGone(
        e.node(),
        keeps,
        Outage.Cause.PLANNED_STOP,
        "the node left the cluster",
        e.at(),
        Optional.empty());
    return update.result();
  }

  private static boolean isTest(ClusterRecord record, NodeName node, Incarnation incarnation) {
    return record
        .fenceRequest(node, incarnation)
        .filter(OverrideFact::requestsFenceTest)
        .isPresent();
  }
}
