package ha.membership.agreement;

import ha.membership.ledger.Meta.NodeIncarnation;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * This node's state in a term, as leader or follower.
 *
 * <pre>
 * from       to         when
 * any        PROMISING  this node promises to join a newer term, which may be its own
 * PROMISING  BOUND      the promise is on disk; only then is it sent
 * BOUND      OPEN       the entry that begins the term is committed
 * any        FREE       the leader is lost, has restarted, or has moved to another term
 *                       the term has not advanced for six detection timeouts
 *                       this node was the leader, and {@link LeaderTerm} dropped the term, the
 *                       lease expired, or another node leads a newer term
 *                       this node was paused, is recorded as ended, cannot be a member, or
 *                       shuts down
 * </pre>
 *
 * <p>The node may act only in OPEN, and only while its lease is valid.
 */
final class TermRole {
  private enum Stage {
    FREE,
    PROMISING,
    BOUND,
    OPEN
  }

  private final AgreementState state;
  private Stage stage = Stage.FREE;
  private Term term = Term.NONE;

  /** Undefined in the FREE stage. */
  private NodeIncarnation leader;

  private SortedMap<NodeName, Incarnation> members = Collections.emptySortedMap();
  private MonoTime since;
  private MonoTime freeSince;
  private long leaderBeat;
  private MonoTime leaseUntil;
  private MonoTime leasesEnd;
  private long matched;
  private String why = "the daemon has just started";

  TermRole(AgreementState state) {
    this.state = state;
    this.leader = new NodeIncarnation(state.self, Incarnation.UNKNOWN);
    this.since = state.now;
    this.freeSince = state.now;
    this.leaseUntil = state.now;
    this.leasesEnd = state.now;
  }

  Term term() {
    return term;
  }

  boolean isFree() {
    return stage == Stage.FREE;
  }

  /** Bound by a durable promise. */
  boolean isBound() {
    return stage == Stage.BOUND || stage == Stage.OPEN;
  }

  boolean open() {
    return stage == Stage.OPEN;
  }

  MonoTime freeSince() {
    return freeSince;
  }

  /** Why this node is not in an open term. */
  String why() {
    return why;
  }

  SortedMap<NodeName, Incarnation> members() {
    return members;
  }

  boolean ledBy(NodeName node, Incarnation incarnation) {
    return stage != Stage.FREE
        && leader.node().equals(node)
        && leader.incarnation().equals(incarnation);
  }

  /** Whether this node has durably promised to join that term under that leader incarnation. */
  boolean isBoundTo(NodeName node, Incarnation incarnation, Term promised) {
    return isBound() && ledBy(node, incarnation) && promised.equals(term);
  }

  boolean isOpenWith(NodeName node, Incarnation incarnation) {
    return open() && incarnation.equals(members.get(node));
  }

  boolean leads() {
    return ledBy(state.self, state.incarnation);
  }

  Optional<NodeName> leader() {
    return isFree() ? Optional.empty() : Optional.of(leader.node());
  }

  Incarnation leaderIncarnation() {
    return isFree() ? Incarnation.UNKNOWN : leader.incarnation();
  }

  PeerMessage.Role advertisedRole() {
    return switch (stage) {
      case FREE -> PeerMessage.Role.FREE;
      case PROMISING -> leads() ? PeerMessage.Role.PROPOSING : PeerMessage.Role.FREE;
      case BOUND -> leads() ? PeerMessage.Role.PROPOSING : PeerMessage.Role.JOINED;
      case OPEN -> leads() ? PeerMessage.Role.LEADING : PeerMessage.Role.FOLLOWING;
    };
  }

  /** Leaves the current term, if any. */
  void leave(String reason) {
    why = reason;
    if (isFree()) {
      return;
    }
    if (open()) {
      state.logMessage("Left term " + term + ": " + reason + ".");
    }
    stage = Stage.FREE;
    freeSince = state.now;
    state.beatSoon = true;
    endLeaderTerm(reason);
  }

  private void endLeaderTerm(String reason) {
    LeaderTerm leaderTerm = state.leaderTerm;
    state.leaderTerm = null;
    if (leaderTerm != null) {
      leaderTerm.ended(reason);
    }
  }

  /**
   * Promises to join the term of {@code candidate}, which may be this node. Runs {@code kept} when
   * the promise is on disk, unless this node has left the term by then.
   */
  void promise(
      Term next,
      NodeIncarnation candidate,
      SortedMap<NodeName, Incarnation> taking,
      long candidateBeat,
      Runnable kept) {
    boolean other = !candidate.node().equals(state.self);
    if (other) {
      endLeaderTerm(candidate.node() + " proposed term " + next);
    }
    why = "joining term " + next + " with leader " + candidate.node();
    leasesEnd = leasesOfOthers(taking);
    stage = Stage.PROMISING;
    term = next;
    leader = candidate;
    members = taking;
    since = state.now;
    leaderBeat = candidateBeat;
    leaseUntil = state.now;
    matched = 0;
    announceStage();
    state.noteTerm(next);
    var meta = state.meta.withPromise(next, candidate);
    if (other) {
      state.twoNodes.promised(candidate);
      meta = meta.withLastMan(Optional.empty());
    }
    state.saveMeta(
        meta,
        () -> {
          if (stage == Stage.PROMISING && term.equals(next) && candidate.equals(leader)) {
            stage = Stage.BOUND;
            since = state.now;
            announceStage();
            kept.run();
          }
        });
  }

  /**
   * Announces a stage change. A member notifies only its leader immediately, because no other node
   * waits for it.
   */
  private void announceStage() {
    if (leads()) {
      state.beatSoon = true;
    } else {
      state.heartbeats.sendSoon(leader.node());
    }
  }

  /** When the last lease expires that this node granted to a node outside {@code taking}. */
  private MonoTime leasesOfOthers(SortedMap<NodeName, Incarnation> taking) {
    MonoTime end = state.now;
    Predicate<NodeName> isOut =
        node -> !taking.containsKey(node) && !state.twoNodes.isKnownEnded(node);
    if (state.log.tailMembership().members().keySet().stream().anyMatch(isOut)) {
      // A previous incarnation of this node may also have granted a lease.
      end = end.max(state.incarnationStart.plus(state.detectionChange.formerLease()));
    }
    for (NodeName node : state.others()) {
      if (isOut.test(node)) {
        end = end.max(state.detector.grantedLeaseEnd(node).orElse(end));
      }
    }
    return end;
  }

  void extendLease(MonoTime until) {
    leaseUntil = leaseUntil.max(until);
  }

  /** Accepts, refuses or ignores a proposal. */
  void proposed(NodeName from, Incarnation incarnation, PeerMessage.Propose propose) {
    NodeIncarnation candidate = new NodeIncarnation(from, incarnation);
    if (!isFree() && term.equals(propose.term()) && candidate.equals(leader)) {
      if (stage == Stage.BOUND) {
        answer();
      }
      return;
    }
    if (!state.incarnation.equals(propose.members().get(state.self)) || !fresh(propose)) {
      return;
    }
    Optional<String> no = objection(candidate, propose);
    if (no.isPresent()) {
      state.send(from, new PeerMessage.Refuse(propose.term(), state.meta.promised(), no.get()));
      return;
    }
    if (!state.detector.hearsWithSelf().containsAll(propose.members().keySet())) {
      return;
    }
    if (propose.lastMan()) {
      // The peer has taken over, so its replicas must not be marked.
      state.takeover.forgetWrites();
    }
    promise(propose.term(), candidate, propose.members(), propose.beat(), this::answer);
  }

  private boolean fresh(PeerMessage.Propose propose) {
    return propose.members().entrySet().stream()
        .noneMatch(e -> state.latestIncarnation(e.getKey()).newerThan(e.getValue()));
  }

  private Optional<String> objection(NodeIncarnation candidate, PeerMessage.Propose propose) {
    Term promised = state.meta.promised();
    boolean stale = !propose.term().newerThan(promised);
    if (stale && !state.unsafe(Unsafe.FORGET_PROMISES)) {
      return Optional.of("it has already accepted leader term " + promised);
    }
    if (!state.canBeMember()) {
      return Optional.of("it cannot be a member at the moment");
    }
    Optional<String> incompatibility = state.formats.incompatibility(candidate.node());
    if (incompatibility.isPresent()) {
      return incompatibility;
    }
    // The proposer may know that a silent leader is off. The promise makes it wait for the lease.
    boolean heard = leads() || state.detector.leads(leader.node());
    if (open() && !candidate.equals(leader) && heard && mayAct(state.now)) {
      return Optional.of(
          "it is already a member in term " + term + " with leader " + leader.node());
    }
    // A candidate that already leads was also allowed to continue alone, and expects no proposal.
    boolean leads = state.detector.leads(candidate.node());
    if (state.meta.lastMan().isPresent() && state.twoNodes.other().isPresent() && !leads) {
      boolean newer = propose.lastMan() && state.log.last().compareTo(propose.position()) <= 0;
      if (!newer) {
        return Optional.of("it was the last node online and will start a leader election itself");
      }
    }
    return Optional.empty();
  }

  private void answer() {
    state.send(leader.node(), promiseMessage());
  }

  /** Builds this node's promise for the current term. */
  PeerMessage.Promise promiseMessage() {
    return new PeerMessage.Promise(
        term,
        state.heartbeats.seq(),
        state.log.last(),
        state.log.commitPosition(),
        leasesEnd.max(state.now).since(state.now),
        state.twoNodes.rank(),
        state.report.get(),
        state.meta.writtenAlone());
  }

  /** Opens the promised term when its first entry is committed. */
  void termCommitted(LedgerEntry.TermBegan began) {
    if (stage == Stage.BOUND && began.term().equals(term)) {
      stage = Stage.OPEN;
      since = state.now;
      announceStage();
      state.twoNodes.opened(members);
      state.witness.opened(members.keySet());
      state.slowWitnesses.opened(members.keySet());
      state.takeover.forgetWrites();
      state.logMessage(
          "Term %s is open: leader %s, members %s."
              .formatted(term, leader.node(), Phrases.list(members.keySet())));
    }
  }

  /** Leaves the term if the leader is gone, the proposal times out, or this node is unfit. */
  void upkeep() {
    if (isFree() || leads()) {
      return;
    }
    NodeName node = leader.node();
    FailureDetector.Peer peer = state.detector.of(node);
    if (!peer.incarnation.equals(leader.incarnation())) {
      leave(node + ", the leader of term " + term + ", was restarted");
    } else if (!state.detector.alive(node)) {
      leave("lost contact with " + node + ", the leader of term " + term);
    } else if (stage != Stage.OPEN
        && state.hasElapsed(since, state.settings.detection().multipliedBy(6))) {
      leave("term " + term + ", proposed by " + node + ", did not start");
    } else if (!state.canBeMember() && !state.shutdown.leaving()) {
      leave("this node cannot be a member: " + state.whyNotMember());
    } else if (peer.beat != null && peer.beat.seq() > leaderBeat && hasLeftTerm(peer.beat)) {
      leave(node + " is no longer the leader of term " + term);
    }
  }

  private boolean hasLeftTerm(PeerMessage.Beat beat) {
    boolean stillInvites =
        stage != Stage.OPEN
            && beat.role() == PeerMessage.Role.LEADING
            && term.newerThan(beat.term());
    if (stillInvites) {
      return false;
    }
    return !beat.term().equals(term)
        || (beat.role() != PeerMessage.Role.PROPOSING && beat.role() != PeerMessage.Role.LEADING);
  }

  /** When this node's right to act ends, unless it is renewed. */
  MonoTime leaseUntil() {
    MonoTime own = state.lastStep.plus(state.settings.lease());
    MonoTime until =
        leads() && state.leaderTerm != null ? state.leaderTerm.leaseUntil(own) : leaseUntil;
    return own.before(until) ? own : until;
  }

  /** Whether this node is in an open term and its lease is valid at {@code moment}. */
  boolean mayAct(MonoTime moment) {
    return open() && mayAct(moment, leaseUntil());
  }

  /** A variant that takes a cached lease expiry, which a leader would otherwise recompute. */
  boolean mayAct(MonoTime moment, MonoTime leaseEnd) {
    return open()
        && !state.shutdown.leaving()
        && !state.needsNewIncarnation
        && (moment.before(leaseEnd) || state.unsafe(Unsafe.IGNORE_LEASE));
  }

  /** Stores entries from the leader of the promised term. */
  void append(NodeName from, Incarnation incarnation, PeerMessage.Append message) {
    if (!isBoundTo(from, incarnation, message.term())) {
      return;
    }
    if (!state.log.put(message.after(), message.entries())) {
      state.send(from, new PeerMessage.Mismatch(term, state.log.commitPosition()));
      return;
    }
    matched = Math.max(matched, message.after().index() + message.entries().size());
    committed(message.commit());
    // Entries that are not yet on disk are acknowledged after the write.
    if (!message.entries().isEmpty() && state.log.durable() >= matched) {
      acknowledge();
    }
  }

  void install(NodeName from, Incarnation incarnation, PeerMessage.Install message) {
    if (!isBoundTo(from, incarnation, message.term())) {
      return;
    }
    Position place = message.snapshot().position();
    if (message.reset() && matched == 0) {
      state.log.install(message.snapshot(), this::acknowledge);
    } else if (state.log.commit() < place.index()) {
      state.log.takeSnapshot(message.snapshot(), this::acknowledge);
    }
    if (state.electorate().isWitness(state.self)) {
      state.log.compactAsLeader(message.snapshot());
    }
    matched = Math.max(matched, place.index());
    acknowledge();
  }

  /** Reports to the leader how much of its log is on this node's disk. */
  void acknowledge() {
    if (isBound() && !leads()) {
      long durable = Math.min(matched, state.log.durable());
      state.send(leader.node(), new PeerMessage.Appended(term, durable));
    }
  }

  /** Applies a commit index that the leader announced in the current term. */
  void committed(long index) {
    state.log.commitTo(Math.min(index, Math.min(matched, state.log.last().index())));
  }
}
