package ha.membership.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The immutable membership state derived from the log: the latest term, the status of each node's
 * latest incarnation, and the voters.
 *
 * @param leader the leader of {@code term}; empty before the first term
 * @param raised the cluster's format; empty for format 0
 * @param electorate empty until a configuration has been applied
 * @param survivor the suspension of the witness in format 8
 */
public record MembershipRecord(
    Term term,
    Optional<NodeName> leader,
    SortedMap<NodeName, MemberStatus> lives,
    Optional<Integer> raised,
    Optional<Electorate> electorate,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Survivor> survivor,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> tieBreakerSuspended) {
  /** Before the first entry. */
  public static final MembershipRecord EMPTY =
      new MembershipRecord(
          Term.NONE,
          Optional.empty(),
          new TreeMap<>(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public MembershipRecord {
    lives = FixedMap.copyOf(lives);
  }

  /**
   * The status of an incarnation.
   *
   * @param standing MEMBER, LEFT, LOST or FENCED
   */
  public record MemberStatus(Incarnation incarnation, Standing standing) {}

  /** This record after {@code entry}. */
  public MembershipRecord apply(LedgerEntry entry, ElectorateReader reader) {
    return switch (entry) {
      case LedgerEntry.TermBegan began -> began(began);
      case LedgerEntry.NodeLeft left -> withStatus(left.node(), left.incarnation(), Standing.LEFT);
      case LedgerEntry.NodeLost lost -> withStatus(lost.node(), lost.incarnation(), Standing.LOST);
      case LedgerEntry.FenceConfirmed off ->
          withStatus(off.node(), off.incarnation(), Standing.FENCED);
      case LedgerEntry.DefinitionsApplied applied -> {
        Optional<Electorate> read = reader.read(applied.yaml());
        yield read.isEmpty() || read.equals(electorate)
            ? this
            : new MembershipRecord(
                term, leader, lives, raised, read, Optional.empty(), tieBreakerSuspended);
      }
      case LedgerEntry.FormatRaised to ->
          with(Optional.of(to.format()), survivor, tieBreakerSuspended);
      case LedgerEntry.SurvivorRecorded e ->
          with(
              raised,
              Optional.of(new Survivor(e.node(), e.incarnation(), e.peer())),
              tieBreakerSuspended);
      case LedgerEntry.TieBreakerChanged e ->
          with(raised, survivor, Optional.of(true).filter(_ -> e.suspended()));
      case LedgerEntry.NodeKeeps ignored -> this;
      case LedgerEntry.NodeWatched ignored -> this;
      case LedgerEntry.FenceOrdered ignored -> this;
      case LedgerEntry.FenceFailed ignored -> this;
      case LedgerEntry.AttributeChanged ignored -> this;
      case LedgerEntry.OperationFailed ignored -> this;
      case LedgerEntry.FailureCausedFence ignored -> this;
      case LedgerEntry.MonitorTimedOut ignored -> this;
      case LedgerEntry.FailuresCleared ignored -> this;
      case LedgerEntry.OverrideSet ignored -> this;
      case LedgerEntry.OverrideLifted ignored -> this;
      case LedgerEntry.DetectionReviewed ignored -> this;
      case LedgerEntry.Noted _,
          LedgerEntry.ConsoleChanged _,
          LedgerEntry.ServicesChanged _,
          LedgerEntry.JobChanged _,
          LedgerEntry.VmOperationChanged _,
          LedgerEntry.VmOperationEnded _,
          LedgerEntry.BackupChanged _,
          LedgerEntry.RepositoryChanged _,
          LedgerEntry.VmChanged _,
          LedgerEntry.ImageChanged _,
          LedgerEntry.VolumeChanged _ ->
          this;
    };
  }

  /** Whether two servers do without their witness or fence disk. */
  public boolean suspendsTieBreaker() {
    return tieBreakerSuspended.isPresent() || survivor.isPresent();
  }

  /** The electorate with the votes that count in this state. */
  public Optional<Electorate> voting() {
    return electorate.map(all -> all.voting(suspendsTieBreaker()));
  }

  /** The cluster's format (protocol version). */
  public int format() {
    return raised.orElse(0);
  }

  private MembershipRecord with(
      Optional<Integer> format, Optional<Survivor> last, Optional<Boolean> suspended) {
    return new MembershipRecord(term, leader, lives, format, electorate, last, suspended);
  }

  private MembershipRecord began(LedgerEntry.TermBegan began) {
    SortedMap<NodeName, MemberStatus> next = new TreeMap<>(lives);
    began
        .members()
        .forEach(
            (node, incarnation) -> next.put(node, new MemberStatus(incarnation, Standing.MEMBER)));
    return new MembershipRecord(
        began.term(),
        Optional.of(began.leader()),
        next,
        raised,
        electorate,
        survivor.filter(s -> s.lastsWith(began.members())),
        tieBreakerSuspended);
  }

  private MembershipRecord withStatus(NodeName node, Incarnation incarnation, Standing standing) {
    MemberStatus known = lives.get(node);
    if (known != null) {
      boolean older = known.incarnation().newerThan(incarnation);
      boolean worse =
          known.incarnation().equals(incarnation)
              && (known.standing() == Standing.FENCED
                  || (known.standing() == Standing.LEFT && standing == Standing.LOST));
      if (older || worse) {
        return this;
      }
    }
    SortedMap<NodeName, MemberStatus> next = new TreeMap<>(lives);
    next.put(node, new MemberStatus(incarnation, standing));
    return new MembershipRecord(
        term, leader, next, raised, electorate, survivor, tieBreakerSuspended);
  }

  /** The incarnations that have not left, been lost or been fenced. */
  public SortedMap<NodeName, Incarnation> members() {
    SortedMap<NodeName, Incarnation> members = new TreeMap<>();
    lives.forEach((node, life) -> {
      if (life.standing() == Standing.MEMBER) {
        members.put(node, life.incarnation());
      }
    });
    return members;
  }

  /** Whether this incarnation of the node may be a member of a new term. */
  public boolean admits(NodeName node, Incarnation incarnation) {
    MemberStatus known = lives.get(node);
    return known == null
        || incarnation.newerThan(known.incarnation())
        || (incarnation.equals(known.incarnation()) && known.standing() == Standing.MEMBER);
  }

  /** Whether this is the node's latest recorded incarnation and has one of the given states. */
  public boolean isOneOf(NodeName node, Incarnation incarnation, Standing... standings) {
    MemberStatus known = lives.get(node);
    if (known == null || !known.incarnation().equals(incarnation)) {
      return false;
    }
    for (Standing standing : standings) {
      if (known.standing() == standing) {
        return true;
      }
    }
    return false;
  }

  /** The node's latest recorded incarnation; {@link Incarnation#UNKNOWN} if none. */
  public Incarnation newest(NodeName node) {
    MemberStatus known = lives.get(node);
    return known == null ? Incarnation.UNKNOWN : known.incarnation();
  }
}
