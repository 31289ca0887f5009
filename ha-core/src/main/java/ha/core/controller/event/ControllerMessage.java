package ha.core.controller.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import ha.core.controller.state.IncomingMigration;
import ha.core.controller.state.OperationNote;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A message between controllers. Messages may be lost or duplicated. Commands are resent until
 * accepted and reports until acknowledged. Receivers detect duplicates by ID or version.
 */
public sealed interface ControllerMessage {
  /** Messages of another term than the receiver's are dropped. */
  Term term();

  /** Leader to member: a command to execute at most once. */
  sealed interface MemberCommand extends ControllerMessage {
    /** Unique across all terms. */
    String commandId();

    ResourceId resource();
  }

  /** Runs a resource operation. */
  record RunOperation(
      Term term, @JsonProperty("orderId") String commandId, PlannedAction.Operation action)
      implements MemberCommand {
    @Override
    public ResourceId resource() {
      return action.resource();
    }
  }

  /**
   * Cancels a command that has not arrived yet. A command that has already arrived runs normally.
   */
  record Withdraw(
      Term term,
      @JsonProperty("orderId") String commandId,
      @JsonProperty("order") RunOperation command)
      implements MemberCommand {
    @Override
    public ResourceId resource() {
      return command.resource();
    }
  }

  /** Cancels a recurring operation. */
  record CancelRecurring(
      Term term,
      @JsonProperty("orderId") String commandId,
      ResourceId resource,
      String operation,
      Duration interval)
      implements MemberCommand {}

  /** Deletes the member's history of a resource. */
  record Forget(Term term, @JsonProperty("orderId") String commandId, ResourceId resource)
      implements MemberCommand {}

  /** Announces a live migration, which starts after the target has deleted its history. */
  record ExpectArrival(
      Term term, @JsonProperty("orderId") String commandId, IncomingMigration arrival)
      implements MemberCommand {
    @Override
    public ResourceId resource() {
      return arrival.resource();
    }
  }

  /** Member to leader: the command arrived. */
  @JsonTypeName("OrderAccepted")
  record CommandAccepted(Term term, @JsonProperty("orderId") String commandId)
      implements ControllerMessage {}

  /** Member to leader: the member's changes, oldest first. */
  record Report(Term term, Incarnation incarnation, List<Change> changes)
      implements ControllerMessage {
    public Report {
      changes = List.copyOf(changes);
    }
  }

  /** Leader to member: changes up to {@code version} have arrived. */
  record ReportReceived(Term term, long version) implements ControllerMessage {}

  /** Leader to member: the member has nothing left to stop and may leave. */
  record Released(Term term) implements ControllerMessage {}

  /** One change at a member. */
  sealed interface Change {
    /** The member's sequence number, starting at 1 and without gaps. */
    long version();

    /** An operation ended, or a recurring one's result changed. */
    record OperationEnded(long version, Optional<String> operationId, OperationRecord result)
        implements Change {}

    /** A note about an operation, in addition to its result. */
    record Remarked(long version, OperationNote remark) implements Change {}

    /** An agent set an attribute of its own node. An empty value removes it. */
    record AttributeSet(long version, String attribute, Optional<String> value) implements Change {}

    /** An agent requests an attribute change on any node. An empty value removes it. */
    record AttributeOrdered(long version, NodeName node, String attribute, Optional<String> value)
        implements Change {}

    /** The node wants to leave. */
    record LeaveAsked(long version) implements Change {}

    /** A resource seems to run although the history shows it stopped. Needs format 11. */
    record FoundRunning(long version, ResourceId resource) implements Change {}
  }
}
