package ha.core.controller.leader;

import ha.core.controller.event.Step;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.event.GuestEvents.VmForcedOff;
import ha.model.event.ResourceEvents.OperationNotice;
import ha.model.history.OperationOutcome;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Described;
import ha.model.plan.PlannedAction;
import ha.model.plan.SecondCopy;
import ha.model.snapshot.OperationRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * Handles a member's finding that a stopped resource is running. The finding only causes a probe,
 * so that every decision is based on the history.
 */
final class FoundCopies {
  private static final String CAUSE = "it was a second copy, which the cluster had not started";

  private FoundCopies() {}

  /**
   * Returns true if a new plan is needed. A start or a migration to the node explains a finding.
   */
  static boolean probe(ResourceId resource, NodeName node, MemberState member, Step step) {
    if (!step.mayAct()
        || member.history().latest(resource).isEmpty()
        || member.isAwaited(resource)
        || member.mayBeActive().contains(resource)) {
      return false;
    }
    step.log(resource + " seems to run on " + node + " outside the cluster, and will be probed");
    member.forget(resource, step);
    return true;
  }

  /** The history entry for the stop of a second copy. Empty for every other operation. */
  static Optional<LedgerEntry> note(
      PlannedAction.Operation action, OperationRecord result, Instant at) {
    if (!SecondCopy.isMarked(action.environment()) || !OperationOutcome.isAsPlanned(result)) {
      return Optional.empty();
    }
    Described event =
        action.agent().has(AgentTrait.VIRTUAL_MACHINE)
            ? new VmForcedOff(action.resource(), action.node(), CAUSE)
            : new OperationNotice(action.resource(), action.node(), action.operation(), CAUSE);
    return Optional.of(
        LedgerEntry.Noted.of(
            at, event, Optional.of(action.resource()), Optional.of(action.node())));
  }
}
