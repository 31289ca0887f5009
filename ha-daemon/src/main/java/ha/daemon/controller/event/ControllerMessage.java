package ha.daemon.controller.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import ha.daemon.controller.state.IncomingMigration;
import ha.daemon.controller.state.OperationNote;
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
 * What controllers say to each other. All may be lost or repeated: commands are resent until
 * accepted, reports until acknowledged, and both are told apart by their identity.
 */
public sealed interface ControllerMessage {
  /** Messages of another term than the receiver's are dropped. */
  Term term();

  /** Leader to member: do this, once. */
  sealed interface MemberCommand extends ControllerMessage {
    /** Unique in all terms. */
    String commandId();

    /** What it is about. */
    ResourceId resource();
  }

  /** Run this. */
  record RunOperation(
      Term term, @JsonProperty("orderId") String commandId, PlannedAction.Operation action)
      implements MemberCommand {
    @Override
    public ResourceId resource() {
      return action.resource();
    }
  }

  /**
   * Do not begin that any more, should it arrive from now on. If it has not, it ends as cancelled;
   * if it has, it ends as it would have.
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

  /** Stop repeating this. */
  record CancelRecurring(
      Term term,
      @JsonProperty("orderId") String commandId,
      ResourceId resource,
      String operation,
      Duration interval)
      implements MemberCommand {}

  /** Forget what you know of a resource. */
  record Forget(Term term, @JsonProperty("orderId") String commandId, ResourceId resource)
      implements MemberCommand {}

  /** A live migration to you begins once you have forgotten what you know of the resource. */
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

  /** Member to leader: what changed, oldest first. */
  record Report(Term term, Incarnation incarnation, List<Change> changes)
      implements ControllerMessage {
    public Report {
      changes = List.copyOf(changes);
    }
  }

  /** Leader to member: changes up to {@code version} have arrived. */
  record ReportReceived(Term term, long version) implements ControllerMessage {}

  /** Leader to member: nothing of you runs any more, you may go. */
  record Released(Term term) implements ControllerMessage {}

  /** One change at a member. */
  sealed interface Change {
    /** Counts a member's changes from 1, without gaps. */
    long version();

    /** An operation ended, or a recurring one's result changed. */
    record OperationEnded(long version, Optional<String> operationId, OperationRecord result)
        implements Change {}

    /** Something to be remembered of an operation, beside its result. */
    record Remarked(long version, OperationNote remark) implements Change {}

    /** An agent set an attribute of its node; absent: removed it. */
    record AttributeSet(long version, String attribute, Optional<String> value) implements Change {}

    /** An agent here wants an attribute of any node changed; absent: removed. */
    record AttributeOrdered(long version, NodeName node, String attribute, Optional<String> value)
        implements Change {}

    /** The node wants to leave. */
    record LeaveAsked(long version) implements Change {}
  }
}
