package ha.core.api.replica;

import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.ResourceStatus.State;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.call.ApiCall;
import ha.core.call.CallResult;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a lock manager may release the locks of a node that it has lost. The lock manager
 * repeats the request until it may, so no state is kept between requests.
 */
final class LocksHandler {
  /**
   * The time that two lock managers may take to connect. dlm_controld waits equally long before it
   * requests fencing (post_join_delay).
   */
  private static final Duration MEETING = Duration.ofSeconds(30);

  private final ApiView situation;
  private final Definitions definitions;
  private final ApiCall call;
  private final List<String> managers;

  /**
   * @param call the request of the lock manager on the node that received the call
   */
  LocksHandler(ApiView situation, Definitions definitions, ApiCall call) {
    this.situation = situation;
    this.definitions = definitions;
    this.call = call;
    this.managers =
        definitions.primitives().stream()
            .filter(p ->
                AgentTrait.LOCK_MANAGER.argument(p.agent().toString()).equals(Optional.of("gfs2")))
            .map(Primitive::id)
            .map(ResourceId::value)
            .toList();
  }

  CallResult take(NodeName peer) {
    NodeName node = call.receivedBy();

    return switch (situation.standing(peer)) {
      case FENCED -> known(Word.OFF, peer + " is off");
      case LEFT -> left(peer, situation.record().node(peer));
      case MEMBER, LEAVING -> member(node, peer);
      case JOINING, LOST, UNSEEN -> known(Word.WAIT, peer + " is not known to be powered off");
    };
  }

  private static CallResult known(Word word, String text) {
    return CallResult.answered(new FencePeerAnswer(word, 0, text));
  }

  private static CallResult left(NodeName peer, NodeFact fact) {
    return fact.keeps().isEmpty()
        ? known(Word.OFF, peer + " stopped all its resources before it left the cluster")
        : known(Word.WAIT, peer + " left the cluster but still runs " + fact.keeps());
  }

  /** Handles a peer that Corosync or the lock manager has lost, but that is still a member. */
  private CallResult member(NodeName node, NodeName peer) {
    if (situation.isToBeFenced(peer)) {
      return known(Word.WAIT, peer + " is being fenced");
    }
    if (situation.isToBeFenced(node)) {
      return known(Word.WAIT, node + " is itself about to be fenced");
    }
    Optional<State> there = state(peer);
    if (there.isEmpty()) {
      return known(Word.WAIT, "it is not known yet whether a lock manager runs on " + peer);
    }
    if (there.get() == State.STOPPED) {
      return known(Word.UNLOCKED, "no lock manager runs on " + peer);
    }
    if (situation.isHandsOff(peer, definitions)) {
      return known(
          Word.WAIT, peer + " holds locks, but is in maintenance mode and will not be fenced");
    }
    boolean brokenThere = there.get() == State.FAILED;
    boolean brokenHere = state(node).equals(Optional.of(State.FAILED));
    boolean goesOn =
        brokenThere == brokenHere
            ? new ReplicaTiebreaker(situation, definitions).wins(node, peer)
            : brokenThere;
    return goesOn
        ? fence(
            peer, "the lock managers on " + node + " and " + peer + " lost contact with each other")
        : known(Word.WAIT, "both nodes hold locks, and " + peer + " has priority");
  }

  private CallResult fence(NodeName peer, String reason) {
    OperatorOverride wanted = situation.fence(peer, FenceMode.REBOOT);
    return new CallResult.ToCommit(
        List.of(new LedgerEntry.OverrideSet(situation.at(), wanted, call.author(), reason)),
        new FencePeerAnswer(Word.WAIT, 0, reason + ": " + peer + " will be fenced"));
  }

  /**
   * The state of a member's lock manager. Empty if it is unknown or changing, or after a failed
   * start. A probe that finds it stopped has verified that the kernel holds no locks.
   */
  private Optional<State> state(NodeName node) {
    NodeReport report = situation.reports().get(node);
    if (report == null || report.inFlight().stream().anyMatch(this::changesManager)) {
      return Optional.empty();
    }
    List<OperationRecord> history =
        report.history().stream().filter(r -> managers.contains(r.resource().base())).toList();
    if (history.isEmpty()) {
      return Optional.empty();
    }
    State state = InstanceStates.of(history);
    List<OperationRecord> starts =
        history.stream().filter(r -> r.operation().equals("start")).toList();
    boolean neverRan = state == State.FAILED && InstanceStates.of(starts) == State.FAILED;
    boolean isNew = state == State.STARTED && starts.stream().anyMatch(this::isNew);
    return neverRan || isNew || state == State.UNKNOWN ? Optional.empty() : Optional.of(state);
  }

  private boolean isNew(OperationRecord start) {
    return start
        .lastChange()
        .map(since -> since.plus(MEETING).isAfter(situation.at()))
        .orElse(false);
  }

  private boolean changesManager(InFlight operation) {
    return managers.contains(operation.resource().base())
        && !operation.operation().equals("monitor");
  }
}
