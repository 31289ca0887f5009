package ha.core.controller.event;

import ha.api.NodeStatus.LinkStatus;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.InterruptedOperation;
import ha.core.controller.state.OperationNote;
import ha.core.controller.state.OrphanedResource;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.ledger.ShutdownRequest;
import ha.model.snapshot.OperationRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An input of the core. Each part of the core receives its events without conversion. */
public sealed interface CoreEvent {
  /** The name shown in diagnostics of slow steps. */
  default String name() {
    return getClass().getSimpleName();
  }

  /** A timer tick, after half a heartbeat interval or an idle period. */
  record Tick() implements ForController {}

  /**
   * Wraps an event for the agreement, such as a peer message or a completed write. The agreement
   * has its own event types because it does not depend on the daemon.
   */
  record ForAgreement(AgreementEvent event) implements CoreEvent {
    @Override
    public String name() {
      return event.getClass().getSimpleName();
    }
  }

  // ---- for the controller --------------------------------------------------------------------

  /** An event that the controller also receives. */
  sealed interface ForController extends CoreEvent, ControllerEvent {}

  /** A message from a local or remote controller. */
  record MessageReceived(NodeName from, ControllerMessage message) implements ForController {}

  /**
   * An operation requested with {@link CoreEffect.RunAgent} ended, or a recurring one's result
   * changed.
   *
   * @param operationId empty if the agent reported a failure asynchronously
   * @param result has no call ID yet
   */
  record OperationEnded(Optional<String> operationId, OperationRecord result)
      implements ForController {}

  /**
   * The state that an earlier daemon left on this node since the last boot. It must be the first
   * event of a daemon, so that the first report to a leader includes it.
   */
  record Inherited(List<InterruptedOperation> interrupted, List<OrphanedResource> leftovers)
      implements ForController {
    public Inherited {
      interrupted = List.copyOf(interrupted);
      leftovers = List.copyOf(leftovers);
    }
  }

  /** The plan that {@link ControllerEffect.Decide} asked for has been made. */
  record Decided(long number, PreparedPlan plan) implements ForController {}

  /** A note about a local operation, in addition to its result. */
  record OperationRemarked(OperationNote remark) implements ForController {}

  /** A search outside any plan has found a resource running that should be stopped here. */
  record FoundRunning(ResourceId resource) implements ForController {}

  /** A local stop has failed and is being retried with force. */
  record StopForced(ResourceId resource, String why) implements ForController {}

  /** An agent here set an attribute of this node. */
  record AttributeSet(String attribute, Optional<String> value) implements ForController {}

  /** A local agent requests an attribute change on any node, including this one. */
  record AttributeOrdered(NodeName node, String attribute, Optional<String> value)
      implements ForController {}

  /** Progress of a {@link CoreEffect.Fence} request. */
  record FenceProgressed(long request, FenceProgress progress) implements ForController {}

  /** The time requested with {@link CoreEffect.WakeAt} has come. */
  record RecheckDue() implements ForController {}

  /** Log entries that the evacuation check has derived from the cluster state {@code basis}. */
  record EvacuationDecided(ClusterRecord basis, List<LedgerEntry> entries)
      implements ForController {
    public EvacuationDecided {
      entries = List.copyOf(entries);
    }

    /** False if the membership, the configuration or an override has changed since the check. */
    public boolean appliesTo(ClusterRecord record) {
      return basis.term().equals(record.term())
          && basis.revision().map(Revision::number).equals(record.revision().map(Revision::number))
          && basis.overrides().equals(record.overrides());
    }
  }

  /** Start this node's part of a cluster shutdown, without waiting for a leader. */
  record ShutdownRequested(ShutdownRequest request) implements ForController {}

  /** Shut down cleanly. */
  record LeaveRequested() implements ForController {}

  // ---- for the API ---------------------------------------------------------------------------

  /** A local API call. Answered by {@link CoreEffect.Answer} with the same number. */
  record Called(long number, ApiCall call) implements CoreEvent {}

  /** The result of evaluating a call on another thread. */
  record CallEvaluated(long number, CallResult what) implements CoreEvent {}

  /** A call forwarded to this node because it is the leader or the subject of the call. */
  record CallForwarded(NodeName from, long number, ApiCall call, Optional<Term> term)
      implements CoreEvent {}

  /** The reply to a forwarded call. */
  record CallAnswered(NodeName from, long number, ApiReply reply) implements CoreEvent {}

  /** The result of {@link CoreEffect.BlockingCall}. */
  record LocalCallAnswered(long number, ApiReply reply) implements CoreEvent {}

  /** The state of the links, for the status. */
  record LinkStatesChanged(SortedMap<NodeName, List<LinkStatus>> links) implements CoreEvent {
    public LinkStatesChanged {
      links = FixedMap.copyOf(links);
    }
  }

  /** Whether this is a peer's heartbeat, which may be delayed while the agreement is idle. */
  default boolean isBeat() {
    return this instanceof ForAgreement(AgreementEvent.PeerMessageReceived said)
        && said.message() instanceof PeerMessage.Beat;
  }
}
