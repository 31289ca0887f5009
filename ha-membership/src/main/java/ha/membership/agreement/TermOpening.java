package ha.membership.agreement;

import ha.membership.ledger.LastMan;
import ha.membership.ledger.MembershipRecord;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The entries that begin a term: who takes part, and what became of members that do not. */
final class TermOpening {
  private TermOpening() {}

  static List<LedgerEntry> entries(
      AgreementState state,
      MembershipRecord membership,
      Term term,
      SortedMap<NodeName, Incarnation> members) {
    List<LedgerEntry> entries = new ArrayList<>();
    entries.add(new LedgerEntry.TermBegan(state.wall, term, state.self, members));
    for (var known : membership.members().entrySet()) {
      NodeName node = known.getKey();
      Incarnation life = known.getValue();
      if (life.equals(members.get(node))) {
        continue;
      }
      if (state.two.saidGoodbye(node, life)) {
        entries.add(new LedgerEntry.NodeLeft(state.wall, node, life));
      } else {
        String how = howLost(state, node, Optional.ofNullable(members.get(node)));
        entries.add(new LedgerEntry.NodeLost(state.wall, node, life, how));
      }
    }
    state
        .meta
        .lastMan()
        .filter(last -> !last.left() && !members.containsKey(last.peer()))
        .filter(last -> !membership.isOneOf(last.peer(), last.incarnation(), Standing.FENCED))
        .ifPresent(last -> entries.add(confirmation(state, last)));
    state
        .formats
        .raisedBy(members.keySet(), membership)
        .ifPresent(format -> entries.add(new LedgerEntry.FormatRaised(state.wall, format)));
    return entries;
  }

  private static LedgerEntry confirmation(AgreementState state, LastMan last) {
    return new LedgerEntry.FenceConfirmed(
        state.wall, last.peer(), last.incarnation(), last.device(), last.author(), last.how());
  }

  private static String howLost(AgreementState state, NodeName node, Optional<Incarnation> now) {
    if (now.isPresent()) {
      return "came back without goodbye as " + now.get();
    }
    if (!state.configured(node)) {
      return "no longer configured";
    }
    if (state.peers.hasBadDisk(node)) {
      return Peers.BAD_DISK;
    }
    String detection = Durations.text(state.settings.detection());
    return switch (state.peers.gone(node)) {
      case NOTHING ->
          state.peers.of(node).portClosed
              ? state.self + " found its port closed, and got no heartbeat for " + detection
              : state.self + LedgerEntry.NodeLost.UNHEARD + detection;
      case POWER -> "its power is off, as its fence device told " + state.self;
    };
  }
}
