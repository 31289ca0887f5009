package ha.daemon.controller.state;

import ha.model.plan.PlannedAction;

/**
 * What could begin and does not, while nothing is under way that would change it.
 *
 * @param why for people, a clause
 * @param remedy command that may help
 */
public record DeferredAction(PlannedAction.Operation action, String why, String remedy) {
  /** One line for people. */
  @Override
  public String toString() {
    return action.operation() + " " + action.base() + " on " + action.node() + " waits: " + why;
  }
}
