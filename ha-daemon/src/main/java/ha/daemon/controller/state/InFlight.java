package ha.daemon.controller.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import java.time.Duration;
import java.time.Instant;

/**
 * An operation that was commanded and whose result is not known yet. What is annotated here daemons
 * of former versions read beside the action.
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

  /** Whether it does what is wanted; notifications differ by what they tell. */
  public boolean is(PlannedAction.Operation wanted) {
    return key().equals(wanted.key())
        && (!operation().equals("notify") || action.environment().equals(wanted.environment()));
  }
}
