package ha.membership.agreement;

import ha.membership.ledger.Electorate;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Term;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Stops the heartbeats of a leader that must be fenced, because it cannot fence itself. The other
 * nodes treat it as failed: they fence it, power it on again and take over.
 *
 * <pre>
 * from     to       when
 * sending  silent   a stop failed on this leader, and the other members have quorum without it
 * silent   sending  no node has fenced it within two minutes
 * </pre>
 */
final class AwaitingFence {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  private final AgreementState state;
  private @Nullable MonoTime since;
  private Term saidIn = Term.NONE;

  AwaitingFence(AgreementState state) {
    this.state = state;
  }

  /** Stops sending heartbeats if the other members have quorum without this node. */
  void begin(String reason) {
    LeaderTerm leaderTerm = state.leaderTerm;
    if (leaderTerm == null || !leaderTerm.open()) {
      return;
    }
    TreeSet<NodeName> rest = new TreeSet<>(leaderTerm.members().keySet());
    rest.remove(state.self);
    if (state.electorates().stream().allMatch(e -> e.hasQuorum(rest, n -> mayBeLast(e, n)))) {
      since = state.now;
      state.logMessage(
          "This node must be fenced. It stops sending heartbeats so that the other nodes fence it: "
              + reason);
      state.role.leave("waiting to be fenced by the other nodes: " + reason);
    } else if (!saidIn.equals(leaderTerm.term())) {
      saidIn = leaderTerm.term();
      state.logMessage(
          "This node must be fenced, but the remaining members (%s) would have no quorum. Fencing waits until more nodes are online: %s"
              .formatted(rest.isEmpty() ? "none" : Phrases.list(rest), reason));
    }
  }

  private boolean mayBeLast(Electorate electorate, NodeName node) {
    return state.settings.lastMan() && electorate.otherOfTwo(node).equals(Optional.of(state.self));
  }

  /** Whether this node has stopped its heartbeats and ignores incoming messages. */
  boolean isSilent() {
    return since != null;
  }

  /** Rejoins after the timeout. Failure detection restarts, because heartbeats were ignored. */
  void upkeep() {
    if (since != null && state.hasElapsed(since, LONGEST)) {
      since = null;
      state.resetFailureDetection();
      state.logMessage("No other node has fenced this node, so it rejoins the cluster.");
    }
  }
}
