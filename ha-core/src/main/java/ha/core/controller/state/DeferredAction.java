package ha.core.controller.state;

import ha.model.message.Fix;
import ha.model.plan.PlannedAction;

/**
 * An action that the plan allows but a safety check holds back, while no running operation will
 * change that.
 *
 * @param why a human-readable clause
 */
public record DeferredAction(PlannedAction.Operation action, String why, Fix fix) {

  @Override
  public String toString() {
    return action.operation() + " " + action.base() + " on " + action.node() + " waits: " + why;
  }
}
