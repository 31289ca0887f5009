package ha.membership.agreement;

import ha.membership.ledger.LastMan;
import ha.membership.ledger.MembershipRecord;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeLoss;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Builds the first entries of a term, which record its members and the nodes that have gone. */
final class TermOpening {
  private TermOpening() {}

  static List<LedgerEntry> entries(
      AgreementState state,
      MembershipRecord membership,
      Term term,
      SortedMap<NodeName, Incarnation> members,
      Map<NodeName, PeerMessage.Promise> promises) {
    List<LedgerEntry> entries = new ArrayList<>();
    entries.add(new LedgerEntry.TermBegan(state.wall, term, state.self, members));
    for (var known : membership.members().entrySet()) {
      NodeName node = known.getKey();
      Incarnation incarnation = known.getValue();
      if (incarnation.equals(members.get(node))) {
        continue;
      }
      if (state.twoNodes.announcedShutdown(node, incarnation)) {
        entries.add(new LedgerEntry.NodeLeft(state.wall, node, incarnation));
      } else {
        entries.add(lost(state, node, incarnation, Optional.ofNullable(members.get(node))));
      }
    }
    state
        .meta
        .lastMan()
        .filter(last -> !last.left() && !members.containsKey(last.peer()))
        .map(last -> confirmation(state, last))
        .filter(off -> !membership.isOneOf(off.node(), off.incarnation(), Standing.FENCED))
        .ifPresent(entries::add);
    state.witness.beginTerm(membership, members, promises).ifPresent(entries::add);
    state.tieBreaker.forLastMan(membership, members).ifPresent(entries::add);
    state
        .formats
        .raisedBy(members.keySet(), membership)
        .ifPresent(format -> entries.add(new LedgerEntry.FormatRaised(state.wall, format)));
    return entries;
  }

  /** The witness's log may name a later incarnation, which the owner's word covers too. */
  private static LedgerEntry.FenceConfirmed confirmation(AgreementState state, LastMan last) {
    Incarnation logged = state.log.tailMembership().newest(last.peer());
    return new LedgerEntry.FenceConfirmed(
        state.wall,
        last.peer(),
        state.twoNodes.isForced() && logged.newerThan(last.incarnation())
            ? logged
            : last.incarnation(),
        last.device(),
        last.author(),
        last.how());
  }

  /**
   * The entry for the loss of an incarnation.
   *
   * @param successor the incarnation that has joined in its place
   */
  static LedgerEntry.NodeLost lost(
      AgreementState state,
      NodeName node,
      Incarnation incarnation,
      Optional<Incarnation> successor) {
    FailureDetector.Peer peer = state.detector.of(node);
    NodeLoss.Cause cause = successor.isPresent() ? NodeLoss.Cause.RESTARTED : cause(state, node);
    Optional<Instant> lastHeartbeat =
        Optional.ofNullable(peer.heardAt)
            .filter(_ -> peer.incarnation.equals(incarnation))
            .map(at -> state.wall.minus(state.now.since(at)));
    return new LedgerEntry.NodeLost(
        state.wall,
        node,
        incarnation,
        how(state, cause),
        Optional.of(new NodeLoss(cause, lastHeartbeat, state.wall)));
  }

  private static NodeLoss.Cause cause(AgreementState state, NodeName node) {
    if (!state.configured(node)) {
      return NodeLoss.Cause.NOT_CONFIGURED;
    }
    if (state.detector.hasBadDisk(node)
        || (state.slowWitnesses.contains(node) && state.detector.alive(node))) {
      return NodeLoss.Cause.BAD_DISK;
    }
    return switch (state.detector.gone(node)) {
      case NOTHING ->
          state.detector.of(node).portClosed
              ? NodeLoss.Cause.PORT_CLOSED
              : NodeLoss.Cause.NO_HEARTBEAT;
      case POWER -> NodeLoss.Cause.POWER_OFF;
    };
  }

  private static String how(AgreementState state, NodeLoss.Cause cause) {
    String detection = Durations.text(state.settings.detection());
    return switch (cause) {
      case RESTARTED -> "it rejoined after a crash or reset";
      case NOT_CONFIGURED -> "it is no longer configured";
      case BAD_DISK -> FailureDetector.BAD_DISK;
      case PORT_CLOSED ->
          state.self
              + " found that the node's cluster port is closed, and received no heartbeat from the"
              + " node for "
              + detection;
      case NO_HEARTBEAT -> state.self + " received no heartbeat from the node for " + detection;
      case POWER_OFF ->
          "its fence device reported to " + state.self + " that the node is powered off";
    };
  }
}
