package ha.agents.executor;

import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;

/**
 * A request to run one operation on this node; once, or on and on where it has an interval.
 *
 * @param operationId unique in all terms
 * @param term of the leader that commands
 * @param withoutLeader commanded by nobody: a node without quorum stops what it runs; needs no
 *     lease
 */
public record OperationRequest(
    String operationId, Term term, PlannedAction.Operation action, boolean withoutLeader) {
  ResourceId resource() {
    return action.resource();
  }

  /** Without the parameters' values, which may be secret. */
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
