package ha.membership.agreement;

import ha.membership.ledger.Meta.NodeLife;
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
 * This node's place in a term, whoever leads it.
 *
 * <pre>
 * from       to         when
 * any        PROMISING  a newer term is promised, to another node or to this one
 * PROMISING  BOUND      the promise is on the disk; only now it is answered
 * BOUND      OPEN       the entry that begins the term is committed
 * any        FREE       the leader is lost, was restarted, or has turned to another term
 *                       the term has not come about within six detection times
 *                       this node led it, and {@link LeaderTerm} gave it up, its lease ran out, or
 *                       another node leads a newer one
 *                       this node was not run for a while, is over by the record, cannot take part,
 *                       or leaves
 * </pre>
 *
 * It may act in OPEN only, and there while its lease holds.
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

  /** Says nothing while this node is free. */
  private NodeLife leader;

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
    this.leader = new NodeLife(state.self, Incarnation.UNKNOWN);
    this.since = state.now;
    this.freeSince = state.now;
    this.leaseUntil = state.now;
    this.leasesEnd = state.now;
  }

  Term term() {
    return term;
  }

  boolean free() {
    return stage == Stage.FREE;
  }

  /** Bound by a durable promise. */
  boolean bound() {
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

  /** Whether this node is bound by its promise of that term to that life. */
  boolean isBoundTo(NodeName node, Incarnation life, Term promised) {
    return bound() && ledBy(node, life) && promised.equals(term);
  }

  boolean isOpenWith(NodeName node, Incarnation life) {
    return open() && life.equals(members.get(node));
  }

  boolean leads() {
    return ledBy(state.self, state.incarnation);
  }

  Optional<NodeName> leader() {
    return free() ? Optional.empty() : Optional.of(leader.node());
  }

  Incarnation leaderIncarnation() {
    return free() ? Incarnation.UNKNOWN : leader.incarnation();
  }

  PeerMessage.Role inBeats() {
    return switch (stage) {
      case FREE -> PeerMessage.Role.FREE;
      case PROMISING -> leads() ? PeerMessage.Role.PROPOSING : PeerMessage.Role.FREE;
      case BOUND -> leads() ? PeerMessage.Role.PROPOSING : PeerMessage.Role.JOINED;
      case OPEN -> leads() ? PeerMessage.Role.LEADING : PeerMessage.Role.FOLLOWING;
    };
  }

  /** Leaves whatever place this node has. */
  void leave(String reason) {
    why = reason;
    if (free()) {
      return;
    }
    if (open()) {
      state.say("Left term " + term + ": " + reason + ".");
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

  /** Gives the promise to {@code candidate}, which may be this node; then {@code kept} runs. */
  void promise(
      Term next,
      NodeLife candidate,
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
    tellStage();
    state.noteTerm(next);
    var meta = state.meta.withPromise(next, candidate);
    if (other) {
      state.two.promised(candidate);
      meta = meta.withLastMan(Optional.empty());
    }
    state.saveMeta(
        meta,
        () -> {
          if (stage == Stage.PROMISING && term.equals(next) && candidate.equals(leader)) {
            stage = Stage.BOUND;
            tellStage();
            kept.run();
          }
        });
  }

  /** Only its leader waits for a member; among many nodes the other hubs hear of it in turn. */
  private void tellStage() {
    if (leads()) {
      state.beatSoon = true;
    } else {
      state.beats.owe(leader.node());
    }
  }

  /** Until when somebody who is not {@code taking} part may act on this node's word. */
  private MonoTime leasesOfOthers(SortedMap<NodeName, Incarnation> taking) {
    MonoTime end = state.now;
    Predicate<NodeName> isOut = node -> !taking.containsKey(node) && !state.two.certainlyOver(node);
    if (state.journal.tailMembership().members().keySet().stream().anyMatch(isOut)) {
      // What this node said in a former life counts too.
      end = end.max(state.bornAt.plus(state.detectionChange.formerLease()));
    }
    for (NodeName node : state.others()) {
      if (isOut.test(node)) {
        end = end.max(state.peers.leaseGiven(node).orElse(end));
      }
    }
    return end;
  }

  void extendLease(MonoTime until) {
    leaseUntil = leaseUntil.max(until);
  }

  /** A proposal came; it is promised, refused or left unanswered. */
  void proposed(NodeName from, Incarnation life, PeerMessage.Propose propose) {
    NodeLife candidate = new NodeLife(from, life);
    if (!free() && term.equals(propose.term()) && candidate.equals(leader)) {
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
    if (!state.peers.hearsWithSelf().containsAll(propose.members().keySet())) {
      return;
    }
    promise(propose.term(), candidate, propose.members(), propose.beat(), this::answer);
  }

  private boolean fresh(PeerMessage.Propose propose) {
    return propose.members().entrySet().stream()
        .noneMatch(e -> state.newestLife(e.getKey()).newerThan(e.getValue()));
  }

  private Optional<String> objection(NodeLife candidate, PeerMessage.Propose propose) {
    Term promised = state.meta.promised();
    boolean stale = !propose.term().newerThan(promised);
    if (stale && !state.unsafe(Unsafe.FORGET_PROMISES)) {
      return Optional.of("it has already accepted leader term " + promised);
    }
    if (!state.fit()) {
      return Optional.of("it cannot be a member at the moment");
    }
    Optional<String> incompatibility = state.formats.incompatibility(candidate.node());
    if (incompatibility.isPresent()) {
      return incompatibility;
    }
    // Of a leader that is silent the proposer may know more; the promise makes it wait for the
    // lease.
    boolean heard = leads() || state.peers.leads(leader.node());
    if (open() && !candidate.equals(leader) && heard && authority(state.now)) {
      return Optional.of(
          "it is already a member in term " + term + " with leader " + leader.node());
    }
    // Who leads already was told to go on alone as well, and does not wait for a proposal.
    boolean leads = state.peers.leads(candidate.node());
    if (state.meta.lastMan().isPresent() && state.two.other().isPresent() && !leads) {
      boolean newer = propose.lastMan() && state.journal.last().compareTo(propose.position()) <= 0;
      if (!newer) {
        return Optional.of("it was the last node online and will start a leader election itself");
      }
    }
    return Optional.empty();
  }

  private void answer() {
    state.send(leader.node(), promiseMessage());
  }

  /** This node's own answer to the proposal that it is bound by. */
  PeerMessage.Promise promiseMessage() {
    return new PeerMessage.Promise(
        term,
        state.beats.seq(),
        state.journal.last(),
        state.journal.commitPosition(),
        leasesEnd.max(state.now).since(state.now),
        state.two.rank(),
        state.report.get());
  }

  /** The entry that begins a term is committed; if it is this node's, the term is open. */
  void termCommitted(LedgerEntry.TermBegan began) {
    if (stage == Stage.BOUND && began.term().equals(term)) {
      stage = Stage.OPEN;
      since = state.now;
      tellStage();
      state.two.opened(members);
      state.say(
          "Term %s is open: leader %s, members %s."
              .formatted(term, leader.node(), Phrases.list(members.keySet())));
    }
  }

  /** Leaves the term when its leader is gone or turned to something else. */
  void upkeep() {
    if (free() || leads()) {
      return;
    }
    NodeName node = leader.node();
    Peers.Peer peer = state.peers.of(node);
    if (!peer.incarnation.equals(leader.incarnation())) {
      leave(node + ", the leader of term " + term + ", was restarted");
    } else if (!state.peers.alive(node)) {
      leave("lost contact with " + node + ", the leader of term " + term);
    } else if (stage != Stage.OPEN
        && state.past(since, state.settings.detection().multipliedBy(6))) {
      leave("term " + term + ", proposed by " + node + ", did not start");
    } else if (!state.fit() && !state.departure.leaving()) {
      leave("this node cannot be a member: " + state.whyUnfit());
    } else if (peer.beat != null && peer.beat.seq() > leaderBeat && turnedAway(peer.beat)) {
      leave(node + " is no longer the leader of term " + term);
    }
  }

  private boolean turnedAway(PeerMessage.Beat beat) {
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
  boolean authority(MonoTime moment) {
    return open() && authority(moment, leaseUntil());
  }

  /** The same for who knows the end of the lease already: a leader has to reckon it. */
  boolean authority(MonoTime moment, MonoTime leaseEnd) {
    return open()
        && !state.departure.leaving()
        && !state.rebirth
        && (moment.before(leaseEnd) || state.unsafe(Unsafe.IGNORE_LEASE));
  }

  /** Entries of the leader of the term that this node is bound by. */
  void append(NodeName from, Incarnation life, PeerMessage.Append message) {
    if (!isBoundTo(from, life, message.term())) {
      return;
    }
    if (!state.journal.put(message.after(), message.entries())) {
      state.send(from, new PeerMessage.Mismatch(term, state.journal.commitPosition()));
      return;
    }
    matched = Math.max(matched, message.after().index() + message.entries().size());
    committed(message.commit());
    // What is not on the disk yet is acknowledged when it is.
    if (!message.entries().isEmpty() && state.journal.durable() >= matched) {
      acknowledge();
    }
  }

  void install(NodeName from, Incarnation life, PeerMessage.Install message) {
    if (!isBoundTo(from, life, message.term())) {
      return;
    }
    Position place = message.snapshot().position();
    if (message.reset() && matched == 0) {
      state.journal.install(message.snapshot(), this::acknowledge);
    } else if (state.journal.commit() < place.index()) {
      state.journal.takeSnapshot(message.snapshot(), this::acknowledge);
    }
    if (state.electorate().isWitness(state.self)) {
      state.journal.compactAsLeader(message.snapshot());
    }
    matched = Math.max(matched, place.index());
    acknowledge();
  }

  /** Tells the leader what of its log is on this disk. */
  void acknowledge() {
    if (bound() && !leads()) {
      long durable = Math.min(matched, state.journal.durable());
      state.send(leader.node(), new PeerMessage.Appended(term, durable));
    }
  }

  /** The leader of this node's term said, in that term, what is committed. */
  void committed(long index) {
    state.journal.commitTo(Math.min(index, Math.min(matched, state.journal.last().index())));
  }
}
