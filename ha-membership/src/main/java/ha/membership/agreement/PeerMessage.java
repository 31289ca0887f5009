package ha.membership.agreement;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.detection.Silence;
import ha.model.json.JsonText;
import ha.model.ledger.Position;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A message of the agreement protocol. Messages may be lost, duplicated, delayed or reordered, so
 * all are idempotent, and requests are resent until they are answered.
 */
public sealed interface PeerMessage {
  /**
   * A heartbeat. It is sent less often if neither node is a {@link Hubs hub}.
   *
   * @param seq the sequence number, which starts at 1 in each run of the daemon
   * @param term the latest term that the sender promised to join
   * @param position the end of the sender's log
   * @param commit the sender's commit index
   * @param claim the total priority of the sender's running resources
   * @param rank the sender's {@code FenceRace} rank; -1 for none
   * @param able whether the sender can write to its state disk
   * @param leaving whether the sender is shutting down; this incarnation never acts again
   * @param lastMan whether the sender has a last-man record
   * @param authority a leader's remaining lease at the send time; otherwise negative
   * @param lease the sender's lease setting
   * @param echoes the latest heartbeat received from each node
   * @param hears the nodes with which the sender has two-way contact
   * @param build the sender's version; empty if it predates this field
   * @param personal present if there is a single recipient; {@code echoes} then covers only that
   *     node, and {@code hears} is empty
   */
  record Beat(
      long seq,
      Term term,
      Optional<NodeName> leader,
      Incarnation leaderIncarnation,
      Role role,
      Position position,
      long commit,
      long claim,
      int rank,
      boolean able,
      boolean leaving,
      boolean lastMan,
      Duration authority,
      Duration lease,
      SortedMap<NodeName, Echo> echoes,
      SortedSet<NodeName> hears,
      Optional<Build> build,
      Optional<Personal> personal)
      implements PeerMessage {
    public Beat {
      echoes = FixedMap.copyOf(echoes);
      hears = Collections.unmodifiableSortedSet(new TreeSet<>(hears));
    }

    boolean leadsWithAuthority() {
      return role == Role.LEADING && !authority.isNegative();
    }

    boolean namesAsLeader(NodeName node, Incarnation incarnation) {
      return leader.equals(Optional.of(node)) && leaderIncarnation.equals(incarnation);
    }
  }

  /**
   * Additional fields of a heartbeat with a single recipient.
   *
   * @param count the number of heartbeats sent to this recipient; {@code seq} covers all recipients
   * @param hub whether the sender is a hub
   * @param asks whether the sender expects a reply
   * @param misses the nodes with which the sender lacks two-way contact, plus its leader after half
   *     a detection timeout without heartbeats
   */
  record Personal(long count, boolean hub, boolean asks, SortedSet<NodeName> misses) {
    public Personal {
      misses = Collections.unmodifiableSortedSet(new TreeSet<>(misses));
    }
  }

  /** Acknowledges the latest heartbeat received from a node. */
  record Echo(Incarnation incarnation, long seq) {}

  /** The sender's role in the term of its heartbeat. */
  enum Role {
    /** Not in any term. */
    FREE,
    /** Promised; waiting for the term to open. */
    JOINED,
    /** In an open term. */
    FOLLOWING,
    /** Asking for promises. */
    PROPOSING,
    /** Leads the open term. */
    LEADING
  }

  /**
   * Asks the recipient to join the sender's new term.
   *
   * @param beat the sender's heartbeat number when it created the proposal; only later heartbeats
   *     reflect the proposal
   * @param lastMan whether the sender has a last-man record
   * @param position the end of the sender's log
   */
  record Propose(
      Term term,
      SortedMap<NodeName, Incarnation> members,
      long beat,
      boolean lastMan,
      Position position)
      implements PeerMessage {
    public Propose {
      members = FixedMap.copyOf(members);
    }
  }

  /**
   * Accepts a proposal and abandons all older terms. It is written to disk before it is sent.
   *
   * @param beat the number of the sender's latest heartbeat
   * @param last the end of the sender's log
   * @param commit the last entry that the sender knows to be committed
   * @param leases the remaining time of leases that the sender granted to nodes outside the term
   * @param rank the sender's {@code FenceRace} rank; -1 for none
   * @param report the sender's resource state
   * @param writtenAlone the volumes that the sender wrote alone since its last term
   */
  record Promise(
      Term term,
      long beat,
      Position last,
      Position commit,
      Duration leases,
      int rank,
      JsonText report,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> writtenAlone)
      implements PeerMessage {
    public Promise {
      writtenAlone = List.copyOf(writtenAlone);
    }

    /** The promise of a node that wrote nothing alone. */
    public Promise(
        Term term,
        long beat,
        Position last,
        Position commit,
        Duration leases,
        int rank,
        JsonText report) {
      this(term, beat, last, commit, leases, rank, report, List.of());
    }
  }

  /** Rejects a proposal, and reports the latest term that the sender promised to join. */
  record Refuse(Term term, Term promised, String why) implements PeerMessage {}

  /** Requests the log entries after a position. */
  record Fetch(Term term, Position after) implements PeerMessage {}

  /**
   * The reply to {@link Fetch}: entries, or a snapshot if the log lacks the requested position.
   *
   * @param doubted positions that a witness sent without a leader's authentication; set on receipt
   */
  record Fetched(
      Term term,
      Optional<LedgerSnapshot> snapshot,
      Position after,
      List<LogEntry> entries,
      List<Position> doubted)
      implements PeerMessage {
    public Fetched(
        Term term, Optional<LedgerSnapshot> snapshot, Position after, List<LogEntry> entries) {
      this(term, snapshot, after, entries, List.of());
    }

    public Fetched {
      doubted = List.copyOf(doubted);
      entries = List.copyOf(entries);
    }
  }

  /**
   * Replicates the leader's entries. Without entries, it only announces the commit index.
   *
   * @param commit the leader's commit index
   */
  record Append(Term term, Position after, List<LogEntry> entries, long commit)
      implements PeerMessage {
    public Append {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The leader's snapshot for a member that lags behind the leader's log.
   *
   * @param reset whether to replace even committed entries, because the logs diverged when an
   *     administrator forced quorum
   */
  record Install(Term term, LedgerSnapshot snapshot, boolean reset) implements PeerMessage {}

  /** Acknowledges that the leader's log is on the sender's disk up to {@code match}. */
  record Appended(Term term, long match) implements PeerMessage {}

  /** Rejects entries that do not match the sender's log, and reports its commit position. */
  record Mismatch(Term term, Position commit) implements PeerMessage {}

  /**
   * Notifies the recipient that its incarnation is recorded as ended.
   *
   * @param newest the recipient's latest known incarnation, which its next one must exceed
   */
  record Outcast(Incarnation incarnation, Standing standing, Incarnation newest)
      implements PeerMessage {}

  /** Reports recent heartbeat gaps to the leader. */
  record Noticed(List<Silence> silences) implements PeerMessage {
    public Noticed {
      silences = List.copyOf(silences);
    }
  }

  /** The leader of that term steps down, and asks the receiver to propose the next term. */
  record TakeOver(Term term) implements PeerMessage {}

  /** Acknowledges that the recipient's clean shutdown is recorded. */
  record Farewell(Incarnation incarnation) implements PeerMessage {}
}
