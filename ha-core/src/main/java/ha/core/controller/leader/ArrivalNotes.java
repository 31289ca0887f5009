package ha.core.controller.leader;

import ha.core.controller.event.Step;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.IncomingMigration;
import ha.model.NodeName;
import ha.model.history.OperationOutcome;
import ha.model.ledger.ClusterRecord;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Maintains the targets' notes that a VM may arrive. The notes prevent a second start, and do not
 * depend on the log.
 */
record ArrivalNotes(SortedMap<NodeName, MemberState> members) {
  /** Announces the running migrations again, because a target's daemon may have restarted. */
  void renew(Step step) {
    for (MemberState source : members.values()) {
      for (InFlight operation : source.inFlight()) {
        PreparedPlan.migrationOf(operation.action())
            .map(migration -> members.get(migration.target()))
            .ifPresent(target ->
                target.expectAgain(
                    IncomingMigration.of(operation.action(), source.incarnation()), step));
      }
    }
  }

  /**
   * A migration makes the target's earlier results outdated. Unless the migration succeeded, the
   * target is probed, because it may have an incomplete copy of the resource.
   */
  void migrationEnded(OperationRecord result, Step step) {
    MemberState member = result.migrationTarget().map(target -> members.get(target)).orElse(null);
    if (!result.operation().equals("migrate_to") || member == null) {
      return;
    }
    if (OperationOutcome.isAsPlanned(result)) {
      member.history().undate(result.resource());
    } else {
      member.forget(result.resource(), step);
    }
  }

  /** Has the target probed if the source no longer knows whether it has sent the resource. */
  void forgetWhatMayHaveArrived(ClusterRecord record, Step step) {
    if (!step.mayAct()) {
      return;
    }
    members.forEach((node, member) -> {
      for (IncomingMigration arrival : member.arrivals().list()) {
        boolean begun = !member.prepared().contains(arrival.resource());
        if (begun && !canSourceTell(arrival, node, record)) {
          step.log(
              arrival.resource()
                  + " may have migrated to "
                  + node
                  + " and will be probed on that node");
          member.forget(arrival.resource(), step);
        }
      }
    });
  }

  /** A source forgets a migration when its daemon restarts, or when it stops the resource. */
  private boolean canSourceTell(IncomingMigration arrival, NodeName target, ClusterRecord record) {
    MemberState source = members.get(arrival.source());
    if (source == null) {
      Standing standing = record.node(arrival.source()).standing();
      return standing != Standing.FENCED && standing != Standing.LEFT;
    }
    boolean sending = source.isSending(arrival.resource());
    boolean remembers =
        source.history().records().stream()
            .anyMatch(r ->
                r.operation().equals("migrate_to")
                    && r.resource().equals(arrival.resource())
                    && r.migrationTarget().equals(Optional.of(target)));
    return sending || (remembers && source.incarnation().equals(arrival.incarnation()));
  }
}
