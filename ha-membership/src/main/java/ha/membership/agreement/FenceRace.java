package ha.membership.agreement;

import ha.membership.ledger.Electorate;
import ha.membership.ledger.Meta.NodeIncarnation;
import ha.model.Incarnation;
import ha.model.NodeName;

/**
 * Decides which of two nodes fences first if they lose contact. Each node has a rank and waits that
 * many fence delays.
 *
 * <pre>
 * own rank  next rank  when
 * none      0 or 1     a term with the peer is open; the leader takes a rank that the peer lacks
 * none      1          it accepted a term of the peer, which may open without its knowledge
 * 1         2          the peer has 0 and this node has the higher priority: it requests rank 0
 * 0         1          the peer has 2: this node releases rank 0
 * 2         0          the peer has 1: it has released rank 0
 * </pre>
 *
 * Only one node takes each step, after it has learned of the previous one. So the ranks differ
 * whenever the link fails. Comparing priorities on both nodes would not guarantee that.
 */
final class FenceRace {
  private final AgreementState state;
  private int rank = -1;
  private Incarnation pairedWith = Incarnation.UNKNOWN;
  private boolean opened;

  FenceRace(AgreementState state) {
    this.state = state;
  }

  /** This node's rank against the peer's latest incarnation; -1 for none. */
  int rank(NodeName peer) {
    return pairedWith.equals(state.latestIncarnation(peer)) ? rank : -1;
  }

  boolean pairedWith(Incarnation incarnation) {
    return pairedWith.equals(incarnation);
  }

  void reset() {
    rank = -1;
    pairedWith = Incarnation.UNKNOWN;
    opened = false;
  }

  /** Takes rank 1, because the peer may open the term and take rank 0 without this node knowing. */
  void promised(NodeIncarnation leader) {
    if (!pairedWith.equals(leader.incarnation())) {
      pairedWith = leader.incarnation();
      rank = 1;
      opened = false;
    }
  }

  /** Assigns a rank when a term with the peer opens. */
  void opened(NodeName peer, Incarnation incarnation) {
    boolean paired = pairedWith.equals(incarnation);
    if (state.role.leads() && state.leaderTerm != null) {
      int said = state.leaderTerm.reportedRank(peer);
      if (!paired || !opened || rank == said) {
        rank = said == 0 ? 1 : 0;
      }
    } else if (!paired) {
      boolean peerLeads = state.role.ledBy(peer, incarnation);
      rank = peerLeads || state.self.compareTo(peer) > 0 ? 1 : 0;
    }
    pairedWith = incarnation;
    opened = true;
  }

  void beat(NodeName peer, Incarnation incarnation, PeerMessage.Beat beat) {
    // Outside a common term a power-off may be pending, which the present ranks account for.
    if (!opened
        || !state.role.isOpenWith(peer, incarnation)
        || !pairedWith.equals(incarnation)
        || beat.rank() < 0) {
      return;
    }
    int before = rank;
    if (rank == 0 && beat.rank() == 2) {
      rank = 1;
    } else if (rank == 1 && beat.rank() == 0 && stronger(peer, beat.claim())) {
      rank = 2;
    } else if (rank == 2 && beat.rank() == 1) {
      rank = 0;
    }
    state.beatSoon |= before != rank;
  }

  private boolean stronger(NodeName peer, long claim) {
    if (state.fencingPriority != claim) {
      return state.fencingPriority > claim;
    }
    Electorate electorate = state.electorate();
    int mine = electorate.preference(state.self);
    int theirs = electorate.preference(peer);
    return mine != theirs ? mine > theirs : state.self.compareTo(peer) < 0;
  }
}
