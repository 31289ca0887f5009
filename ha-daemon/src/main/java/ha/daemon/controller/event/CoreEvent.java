package ha.daemon.controller.event;

import ha.api.NodeStatus.LinkStatus;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.call.Considered;
import ha.daemon.controller.event.ControllerEvent.FenceProgress;
import ha.daemon.controller.plan.PreparedPlan;
import ha.daemon.controller.state.InterruptedOperation;
import ha.daemon.controller.state.OperationNote;
import ha.daemon.controller.state.OrphanedResource;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.model.ledger.ShutdownRequest;
import ha.model.snapshot.OperationRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What can happen to a node. Each part of the core takes its own events as they are. */
public sealed interface CoreEvent {
  /** What people read who look for a slow step. */
  default String name() {
    return getClass().getSimpleName();
  }

  /** Time went by: half a heartbeat, or a calm. */
  record Tick() implements ForController {}

  /**
   * For the agreement: another node's word, the end of a write. Its events are its own, because it
   * knows nothing of a daemon.
   */
  record ForAgreement(AgreementEvent event) implements CoreEvent {
    @Override
    public String name() {
      return event.getClass().getSimpleName();
    }
  }

  // ---- for the controller --------------------------------------------------------------------

  /** What the controller hears as well. */
  sealed interface ForController extends CoreEvent, ControllerEvent {}

  /** Another node's controller says something, or this one's. */
  record ControllerSaid(NodeName from, ControllerMessage message) implements ForController {}

  /**
   * An operation asked for with {@link CoreEffect.RunAgent} ended, or a recurring one's result
   * changed.
   *
   * @param operationId absent: the agent reported a death by itself
   * @param result without call id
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

  /** There is something to say of an operation here, beside its result. */
  record OperationRemarked(OperationNote remark) implements ForController {}

  /** A stop here has not succeeded, and is tried by force now. */
  record StopForced(ResourceId resource, String why) implements ForController {}

  /** An agent here set an attribute of this node. */
  record AttributeSet(String attribute, Optional<String> value) implements ForController {}

  /** An agent here wants an attribute of any node changed, this one's too. */
  record AttributeOrdered(NodeName node, String attribute, Optional<String> value)
      implements ForController {}

  /** News of a fencing begun by {@link CoreEffect.Fence}. */
  record FenceProgressed(long request, FenceProgress progress) implements ForController {}

  /** The moment asked for with {@link CoreEffect.WakeAt}. */
  record WokenUp() implements ForController {}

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

  /** Somebody calls the API of this node; {@link CoreEffect.Answer} follows under the number. */
  record Called(long number, ApiCall call) implements CoreEvent {}

  /** What came of a call that was considered elsewhere. */
  record CallConsidered(long number, Considered what) implements CoreEvent {}

  /** Another node passes a call on, because this one leads or is asked about itself. */
  record CallForwarded(NodeName from, long number, ApiCall call) implements CoreEvent {}

  /** The answer to a call that was passed on. */
  record CallAnswered(NodeName from, long number, ApiReply reply) implements CoreEvent {}

  /** What {@link CoreEffect.OfFacts} asked for. */
  record FactsGathered(long number, ApiReply reply) implements CoreEvent {}

  /** How the links do, for status. */
  record LinksSeen(SortedMap<NodeName, List<LinkStatus>> links) implements CoreEvent {
    public LinksSeen {
      links = FixedMap.copyOf(links);
    }
  }

  /** Whether it is another node's beat, which may wait while the agreement is calm. */
  default boolean isBeat() {
    return this instanceof ForAgreement(AgreementEvent.PeerSaid said)
        && said.message() instanceof PeerMessage.Beat;
  }
}
