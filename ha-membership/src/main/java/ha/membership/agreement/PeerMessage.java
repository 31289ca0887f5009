package ha.membership.agreement;

import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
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
 * What agreements say to each other. Each may be lost, doubled, late or out of order: every one is
 * idempotent and said again until it is answered.
 */
public sealed interface PeerMessage {
  /**
   * "I live", each heartbeat; between nodes of which none is a {@link Hubs hub} less often.
   *
   * @param seq from 1 in each life
   * @param term the newest promised, and {@code leader} to whom
   * @param position end of the sender's log
   * @param commit newest index it knows to be committed
   * @param claim sum of the priorities of what runs there
   * @param rank in the fence race, see {@code FenceRace}; -1 for none
   * @param able whether it can write its disk
   * @param leaving whether it said goodbye; it never acts again in this life
   * @param lastMan whether it holds the right to lead alone
   * @param authority of a leader: for how long from the moment of sending it may act
   * @param lease the sender's lease setting
   * @param echoes the newest beat heard of each node
   * @param hears the nodes that it hears both ways
   * @param build the sender's program; empty from one that is older than that
   * @param personal if it is for one node only; it then echoes that alone, and {@code hears} is
   *     empty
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

    boolean namesAsLeader(NodeName node, Incarnation life) {
      return leader.equals(Optional.of(node)) && leaderIncarnation.equals(life);
    }
  }

  /**
   * What a beat for one node says more.
   *
   * @param count how many went to this node; the beats' own numbers count those to others, too
   * @param hub whether the sender watches all
   * @param asks whether it waits for an answer
   * @param misses the nodes that it does not hear both ways, and its leader as soon as that is
   *     silent
   */
  record Personal(long count, boolean hub, boolean asks, SortedSet<NodeName> misses) {
    public Personal {
      misses = Collections.unmodifiableSortedSet(new TreeSet<>(misses));
    }
  }

  /** The newest beat heard of a node. */
  record Echo(Incarnation incarnation, long seq) {}

  /** A node's place in the term that its beat names. */
  enum Role {
    /** Bound to nobody. */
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
   * "Take part in this term of mine."
   *
   * @param beat the sender's newest beat when this was first said; older ones say nothing of it
   * @param lastMan whether the sender holds the right to lead alone
   * @param position end of the sender's log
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
   * "I do, and I am bound to no older term any more"; durable before it is said.
   *
   * @param beat the sender's newest beat when it promised
   * @param last end of its log
   * @param commit newest entry it knows to be committed
   * @param leases for how long somebody outside of the term may still act on this node's word
   * @param rank in the fence race; -1 for none
   * @param report what runs there
   */
  record Promise(
      Term term,
      long beat,
      Position last,
      Position commit,
      Duration leases,
      int rank,
      JsonText report)
      implements PeerMessage {}

  /** "No": why, and the newest term that the sender promised. */
  record Refuse(Term term, Term promised, String why) implements PeerMessage {}

  /** "Give me what you have after this place." */
  record Fetch(Term term, Position after) implements PeerMessage {}

  /**
   * Answer to {@link Fetch}: a snapshot if {@code after} is before it, else entries.
   *
   * @param doubted set by the receiver's edge: the places of what a witness has sent without the
   *     word of a leader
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
   * The leader's entries that come after a place; none to tell what is committed.
   *
   * @param commit newest index that is committed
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
   * @param reset whether the member's record is to be replaced even where it differs: it went its
   *     own way before an operator let this one go on without it
   */
  record Install(Term term, LedgerSnapshot snapshot, boolean reset) implements PeerMessage {}

  /** "My disk has your log up to this index." */
  record Appended(Term term, long match) implements PeerMessage {}

  /** "Your place does not fit my log; I have committed up to here." */
  record Mismatch(Term term, Position commit) implements PeerMessage {}

  /**
   * "The record says of this life of yours that it is over."
   *
   * @param newest life of yours that is known; the next one has to be newer
   */
  record Outcast(Incarnation incarnation, Standing standing, Incarnation newest)
      implements PeerMessage {}

  /** To the leader: "these silences have ended lately". */
  record Noticed(List<Silence> silences) implements PeerMessage {
    public Noticed {
      silences = List.copyOf(silences);
    }
  }

  /** The leader of that term steps down, and asks the receiver to propose the next term. */
  record TakeOver(Term term) implements PeerMessage {}

  /** "Your goodbye is recorded." */
  record Farewell(Incarnation incarnation) implements PeerMessage {}
}
