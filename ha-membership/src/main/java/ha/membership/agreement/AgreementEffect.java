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
  /** Network, disk, device or logging I/O that the caller performs. */
  sealed interface Io extends AgreementEffect {}

  /** A change of membership or cluster state, for the local controller. */
  sealed interface Notification extends AgreementEffect {}

  /**
   * Send a heartbeat immediately. Dropping it is better than delaying it.
   *
   * @param to the recipient; empty for all other configured nodes
   * @param life the sender's incarnation
   */
  record Beat(Optional<NodeName> to, Incarnation life, PeerMessage.Beat message) implements Io {
    /** Whether {@code node}, which must not be the sender, is a recipient. */
    public boolean isFor(NodeName node) {
      return to.map(node::equals).orElse(true);
    }
  }

  /** Send a message to one node. The protocol tolerates its loss. */
  record Send(NodeName to, Incarnation life, PeerMessage message) implements Io {}

  /**
   * Write to disk and reply with {@code Persisted} or {@code PersistFailed}. At most one write is
   * outstanding.
   */
  record Persist(long ticket, DiskWrite write) implements Io {}

  /**
   * Query the power state of a node that misses heartbeats, for at most {@code within}. Reply with
   * {@code PowerIsOff} only if several readings over {@code sustained} report off.
   */
  record ReadPower(NodeName node, Incarnation incarnation, Duration sustained, Duration within)
      implements Io {}

  /** Query the peer's power state, and always reply with {@code PeerPowerChecked}. */
  record CheckPeerPower(NodeName node) implements Io {}

  /**
   * In a two-node cluster, power off the peer after {@code delay}, in one of this node's {@code
   * turns}. Reply with {@code FenceConfirmed} or {@code FenceFailed}. A later request for the same
   * node replaces this one.
   */
  record FencePeer(
      NodeName node, Incarnation incarnation, Duration delay, Turns turns, String reason)
      implements AgreementEffect {}

  /**
   * Power on a node that a previous incarnation of this node may have left off. Reply with {@code
   * PowerRestored}.
   *
   * @param pending log entries that cannot be committed while the peer is offline; one of them may
   *     end maintenance mode
   */
  record RestorePeer(NodeName node, Incarnation incarnation, List<LogEntry> pending)
      implements AgreementEffect {
    public RestorePeer {
      pending = List.copyOf(pending);
    }
  }

  /** Cancel the fence if still possible. The node has returned as incarnation {@code back}. */
  record CancelFence(NodeName node, Incarnation back, String reason) implements AgreementEffect {}

  /** Abort even a running fence attempt, because an administrator confirmed the peer off. */
  record AbortFence(NodeName node, String reason) implements AgreementEffect {}

  /** This node leads the term and may act. */
  record Leading(Term term, SortedMap<NodeName, Member> members) implements Notification {
    public Leading {
      members = FixedMap.copyOf(members);
    }
  }

  /**
   * A member of a term.
   *
   * @param report the resource state that the member reported in its promise
   */
  record Member(Incarnation incarnation, JsonText report) {}

  /** This node is a member of the term and may execute the leader's commands. */
  record Following(Term term, NodeName leader, SortedMap<NodeName, Incarnation> members)
      implements Notification {
    public Following {
      members = FixedMap.copyOf(members);
    }
  }

  /** This node may no longer act. */
  record Suspended(String reason) implements Notification {}

  /** The next committed entry. Entries are delivered in order, once per run of the daemon. */
  record Committed(long index, Term term, LedgerEntry entry) implements Notification {}

  /** Replace the cluster state with a snapshot. Later entries follow as {@link Committed}. */
  record Restored(Position position, String state) implements Notification {}

  /** The entries of that token are committed. */
  record AppendDone(long token) implements AgreementEffect {}

  /**
   * The entries of that token are not known to be committed.
   *
   * @param unknown true if they may still be committed, false if they never will be
   */
  record AppendFailed(long token, boolean unknown, String why) implements AgreementEffect {}

  /** A member is lost. Its resources may still be running. */
  record PeerLost(NodeName node, Incarnation incarnation, String how) implements AgreementEffect {}

  /** Heartbeat gaps measured by this leader or a member. Each gap is reported several times. */
  record GapsMeasured(List<Silence> silences) implements AgreementEffect {
    public GapsMeasured {
      silences = List.copyOf(silences);
    }
  }

  /** The daemon continues as a new incarnation, because the cluster rejected the previous one. */
  record NewIncarnation(Incarnation incarnation, String reason) implements Notification {}

  /**
   * Stop all local resources immediately. The cluster considers this incarnation powered off and
   * may start them elsewhere.
   */
  record Evicted(String reason) implements Notification {}

  /**
   * The daemon may exit.
   *
   * @param recorded whether the others know that nothing runs here
   */
  record Left(boolean recorded, String detail) implements AgreementEffect {}

  /** Write a message to the daemon's log. */
  record Log(String sentence) implements Io {}
}
