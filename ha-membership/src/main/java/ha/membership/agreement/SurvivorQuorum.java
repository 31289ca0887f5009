package ha.membership.agreement;

import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.Meta.NodeIncarnation;
import ha.membership.ledger.Survivor;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * The quorum rules of two servers and a witness after one server has fenced the other, or seen it
 * shut down. The log names the {@link Survivor}, which then has quorum alone, while its peer has
 * none without it. {@code Survivor.tla} shows why each rule is needed.
 */
final class SurvivorQuorum {
  /** The peer may be powered on again, so an unused confirmation must not stay valid. */
  private static final Duration FORCE_TIMEOUT = Duration.ofMinutes(1);

  private final AgreementState state;

  /**
   * The local incarnation, if the peer's own log lists it as a member. The peer must then fence it
   * before a takeover, even if the witness loses its log.
   */
  private Optional<Incarnation> paired = Optional.empty();

  private Optional<ForcedQuorum> forced = Optional.empty();

  /** The last daemon that left with its resources running, as it does for an upgrade. */
  private Optional<NodeIncarnation> restarting = Optional.empty();

  private record ForcedQuorum(AgreementEvent.LeadAloneOrdered order, MonoTime at, Term atLeast) {}

  SurvivorQuorum(AgreementState state) {
    this.state = state;
  }

  private Optional<NodeName> peer() {
    return state.electorate().otherBesideWitness(state.self);
  }

  private boolean isEnabled(MembershipRecord membership) {
    return state.settings.lastMan() && membership.format() >= Build.SINGLE_FAILURES;
  }

  /** Whether this node can become the survivor at all. */
  boolean isPossible() {
    return peer().isPresent() && isEnabled(state.log.tailMembership());
  }

  /** The latest record, if it names any incarnation of this node. */
  private Optional<Survivor> own() {
    return state.log.tailMembership().survivor().filter(s -> s.node().equals(state.self));
  }

  /** Whether this node needs no other vote. A pending change of the record suspends that right. */
  boolean mayBeAlone() {
    boolean recorded =
        own().filter(s -> s.incarnation().equals(state.incarnation)).isPresent()
            && state.log.survivors().size() == 1;
    return state.settings.lastMan() && (recorded || isForcedAlone());
  }

  /** A witness that is online may have newer entries, so it must take part. */
  private boolean isForcedAlone() {
    return forced.isPresent()
        && (own().isPresent() || state.others().stream().noneMatch(state.detector::isHeard));
  }

  /** Whether a node outside {@code present} may be running alone. Pending entries count too. */
  boolean isMissingFrom(Set<NodeName> present) {
    for (Optional<Survivor> survivor : state.log.survivors()) {
      if (survivor.isPresent() && !present.contains(survivor.get().node())) {
        return forced.isEmpty() && !state.unsafe(Unsafe.OUTVOTE_SURVIVOR);
      }
    }
    return false;
  }

  /** Why these nodes have no quorum, if a survivor record is the reason. */
  Optional<WaitReason> waitsFor(Set<NodeName> present) {
    boolean byRecord =
        present.size() > 1 ? isMissingFrom(present) : own().isPresent() && state.settings.lastMan();
    return peer().filter(_ -> byRecord).map(peer -> new WaitReason.PeerUnseen(peer, false));
  }

  /** Forces quorum on the word that the peer is off. Returns false if that does not apply. */
  boolean force(AgreementEvent.LeadAloneOrdered order) {
    WaitReason reason = state.election.waitReason().orElse(null);
    boolean alone = reason instanceof WaitReason.MajorityMissing && isPossible();
    if (peer().isEmpty() || !(alone || reason instanceof WaitReason.PeerUnseen)) {
      return false;
    }
    forced =
        Optional.of(new ForcedQuorum(order, state.now, state.highestTerm.orderedAt(state.wall)));
    return true;
  }

  /** A forced term must be newer than all terms that the peer has led alone. */
  Term minimumTerm() {
    return forced.map(ForcedQuorum::atLeast).orElse(Term.NONE);
  }

  /** Records this leader as the survivor once the fencing of its peer is committed. */
  void upkeep() {
    NodeName peer = peer().orElse(null);
    if (peer == null) {
      paired = Optional.empty();
      forced = Optional.empty();
      return;
    }
    forced =
        forced.filter(f ->
            !state.role.open()
                && !state.detector.isHeard(peer)
                && !state.hasElapsed(f.at(), FORCE_TIMEOUT));
    MembershipRecord committed = state.log.committedMembership();
    LeaderTerm term = state.leaderTerm;
    if (state.role.open() && state.role.members().containsKey(peer)) {
      paired = Optional.of(state.incarnation).filter(_ -> isEnabled(committed));
    } else if (term != null
        && state.role.mayAct(state.now)
        && isEnabled(committed)
        && paired.equals(Optional.of(state.incarnation))
        && own().isEmpty()
        && committed.isOneOf(peer, committed.newest(peer), Standing.FENCED)) {
      term.record(List.of(record(peer)));
    }
  }

  /**
   * The entry that precedes a server's clean shutdown. The leaving server stores it, so it does not
   * outvote the survivor later, even with a witness that has missed the entry.
   */
  Optional<LedgerEntry> beforeShutdownOf(
      NodeName leaving, Incarnation ending, Map<NodeName, Incarnation> staying) {
    // The next daemon needs the witness's vote for the running VMs if the other server fails.
    if (staying.size() > 1
        && restarting.equals(Optional.of(new NodeIncarnation(leaving, ending)))) {
      return Optional.empty();
    }
    return state
        .electorate()
        .otherBesideWitness(leaving)
        .filter(_ -> isEnabled(state.log.committedMembership()))
        .flatMap(node ->
            Optional.ofNullable(staying.get(node))
                .map(incarnation ->
                    new LedgerEntry.SurvivorRecorded(state.wall, node, incarnation, leaving)));
  }

  void keepsResources(LedgerEntry.NodeKeeps entry) {
    restarting =
        Optional.of(new NodeIncarnation(entry.node(), entry.incarnation()))
            .filter(_ -> !entry.resources().isEmpty());
  }

  private LedgerEntry record(NodeName peer) {
    return new LedgerEntry.SurvivorRecorded(state.wall, state.self, state.incarnation, peer);
  }

  /** The additional first entries of a term that this node is about to lead without its peer. */
  List<LedgerEntry> beginTerm(MembershipRecord log, SortedMap<NodeName, Incarnation> members) {
    NodeName peer = peer().orElse(state.self);
    if (members.containsKey(peer)) {
      return List.of();
    }
    List<LedgerEntry> entries = new ArrayList<>();
    forced.ifPresent(f ->
        entries.add(
            new LedgerEntry.FenceConfirmed(
                state.wall,
                peer,
                state.latestIncarnation(peer),
                "",
                f.order().author(),
                "quorum was forced: " + f.order().reason())));
    if (hasRestartedWitness(log, members)) {
      // Its disk may be an old copy that hides a survivor, which keeps feeding its watchdog.
      paired = Optional.empty();
      if (isEnabled(log) && log.isOneOf(peer, log.newest(peer), Standing.MEMBER, Standing.LOST)) {
        state.logMessage(
            "The witness has restarted since the last contact with "
                + peer
                + ", so that node cannot be fenced by waiting for its watchdog.");
        entries.add(
            new LedgerEntry.NodeWatched(state.wall, peer, log.newest(peer), Optional.empty()));
      }
    } else if (isEnabled(log)
        && (own().filter(s -> !s.lastsWith(members)).isPresent()
            || (forced.isPresent() && members.size() == 1))) {
      entries.add(record(peer));
    }
    return entries;
  }

  private boolean hasRestartedWitness(MembershipRecord log, Map<NodeName, Incarnation> members) {
    return !state.unsafe(Unsafe.TRUST_RESTARTED_WITNESS)
        && members.entrySet().stream()
            .filter(member -> state.electorate().isWitness(member.getKey()))
            .anyMatch(witness -> !witness.getValue().equals(log.newest(witness.getKey())));
  }
}
