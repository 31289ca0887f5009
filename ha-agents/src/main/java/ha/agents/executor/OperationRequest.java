package ha.agents.executor;

import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;

/**
 * A request to run an operation on this node. It recurs if it has an interval.
 *
 * @param operationId unique across all terms
 * @param term the term of the requesting leader
 * @param withoutLeader true if a node without quorum is stopping its own resources; this needs no
 *     lease
 */
public record OperationRequest(
    String operationId, Term term, PlannedAction.Operation action, boolean withoutLeader) {
  ResourceId resource() {
    return action.resource();
  }

  /** Omits the parameter values, which may be secret. */
  @Override
  public String toString() {
    return action.operation()
        + (action.key().recurs() ? " every " + action.interval().toMillis() + " ms" : "")
        + " of "
        + action.resource()
        + " ("
        + action.agent()
        + "), command "
        + operationId
        + " of term "
        + term;
  }
}
