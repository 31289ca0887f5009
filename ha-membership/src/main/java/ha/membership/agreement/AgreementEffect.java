package ha.membership.agreement;

import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LogEntry;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.Turns;
import ha.model.detection.Silence;
import ha.model.json.JsonText;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An output of the {@link Agreement}. The caller carries out the effects of a step in order. */
public sealed interface AgreementEffect {
  /**
   * For the links, the disk, devices and the log: whoever drives the agreement carries these out.
   */
  sealed interface Outward extends AgreementEffect {}

  /** What was agreed, for the controller of this node. */
  sealed interface News extends AgreementEffect {}

  /**
   * Now; late is worse than lost.
   *
   * @param to empty: every other configured node
   * @param life the sender's
   */
  record Beat(Optional<NodeName> to, Incarnation life, PeerMessage.Beat message)
      implements Outward {
    /** Whether it is for that node, which is not the sender. */
    public boolean isFor(NodeName node) {
      return to.map(node::equals).orElse(true);
    }
  }

  /** To one node; may be lost, it is sent again. */
  record Send(NodeName to, Incarnation life, PeerMessage message) implements Outward {}

  /** One write at a time; answered by {@code Persisted} or {@code PersistFailed}. */
  record Persist(long ticket, DiskWrite write) implements Outward {}

  /**
   * Read the power of a node that misses heartbeats, for at most {@code within}. Answered by {@code
   * PowerIsOff} if several readings over {@code sustained} say off, else not at all.
   */
  record ReadPower(NodeName node, Incarnation incarnation, Duration sustained, Duration within)
      implements Outward {}

  /** Read the peer's power, and switch nothing; always answered by {@code PeerPowerChecked}. */
  record CheckPeerPower(NodeName node) implements Outward {}

  /**
   * Of two nodes: power the peer off after {@code delay}, in one of this node's {@code turns};
   * answered by {@code FenceConfirmed} or {@code FenceFailed}. A later one for the same node
   * replaces this one.
   */
  record FencePeer(
      NodeName node, Incarnation incarnation, Duration delay, Turns turns, String reason)
      implements AgreementEffect {}

  /**
   * Switch a node on that a former life of this one may have left off; answered by {@code
   * PowerRestored}.
   *
   * @param pending what this node knows of the record and cannot commit while the other is away:
   *     the end of a maintenance may be among it
   */
  record RestorePeer(NodeName node, Incarnation incarnation, List<LogEntry> pending)
      implements AgreementEffect {
    public RestorePeer {
      pending = List.copyOf(pending);
    }
  }

  /** The node is back, as that life; do not fence it, if that can still be. */
  record CancelFence(NodeName node, Incarnation back, String reason) implements AgreementEffect {}

  /** A person knows that the peer is off: end even an attempt to fence it that is under way. */
  record BreakOffFence(NodeName node, String reason) implements AgreementEffect {}

  /**
   * This node leads the term and may act.
   *
   * @param format in which the cluster works; all members know it
   */
  record Leading(Term term, SortedMap<NodeName, Member> members, int format) implements News {
    public Leading {
      members = FixedMap.copyOf(members);
    }
  }

  /**
   * A member of a term.
   *
   * @param report what it said runs there, when it promised the term
   */
  record Member(Incarnation incarnation, JsonText report) {}

  /** This node takes part in the term and may carry out what that leader orders. */
  record Following(Term term, NodeName leader, SortedMap<NodeName, Incarnation> members)
      implements News {
    public Following {
      members = FixedMap.copyOf(members);
    }
  }

  /** This node may not act any more; why, and what it waits for. */
  record Suspended(String reason) implements News {}

  /** The next committed entry; each once, in order, in one life of the daemon. */
  record Committed(long index, Term term, LedgerEntry entry) implements News {}

  /** The record is now this fold; entries after it follow as {@link Committed}. */
  record Restored(Position position, String state) implements News {}

  /** The entries of that token are committed. */
  record AppendDone(long token) implements AgreementEffect {}

  /**
   * The entries of that token are not known to be committed.
   *
   * @param unknown whether they may still come to be committed; else they certainly do not
   */
  record AppendFailed(long token, boolean unknown, String why) implements AgreementEffect {}

  /** A member is not heard any more; what it holds it may still hold. */
  record PeerLost(NodeName node, Incarnation incarnation, String how) implements AgreementEffect {}

  /** For the leader: what it or a member has measured; each comes several times. */
  record SilencesEnded(List<Silence> silences) implements AgreementEffect {
    public SilencesEnded {
      silences = List.copyOf(silences);
    }
  }

  /** This process goes on as a new life, because the cluster gave the former one up. */
  record Reborn(Incarnation incarnation, String reason) implements News {}

  /**
   * The cluster holds this life for switched off and may run elsewhere what runs here: everything
   * here is to end at once.
   */
  record Disowned(String reason) implements News {}

  /**
   * The daemon may exit.
   *
   * @param recorded whether the others know that nothing runs here
   */
  record Left(boolean recorded, String detail) implements AgreementEffect {}

  /** One sentence for the log. */
  record Say(String sentence) implements Outward {}
}
