package ha.core.controller.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import java.time.Duration;
import java.time.Instant;

/**
 * A dispatched operation that has no result yet. The annotated accessors are serialized in addition
 * to the action, because older daemons read them.
 */
public record InFlight(
    String operationId, Term term, Instant since, PlannedAction.Operation action) {

  @JsonProperty
  public ResourceId resource() {
    return action.resource();
  }

  @JsonProperty
  public AgentRef agent() {
    return action.agent();
  }

  @JsonProperty
  public String operation() {
    return action.operation();
  }

  @JsonProperty
  public Duration interval() {
    return action.interval();
  }

  public OperationKey key() {
    return action.key();
  }

  /** Whether this is the given operation. Notifications must also have the same environment. */
  public boolean is(PlannedAction.Operation wanted) {
    return key().equals(wanted.key())
        && (!operation().equals("notify") || action.environment().equals(wanted.environment()));
  }
}
