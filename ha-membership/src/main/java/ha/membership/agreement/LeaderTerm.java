package ha.membership.agreement;

import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.Meta.NodeIncarnation;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Term;
import ha.model.json.JsonText;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A term that this node proposes and then leads.
 *
 * <pre>
 * from       to         when
 * (new)      INVITING   nodes are joining while the previous term stays open
 * (new)      ASKING     no node is joining, or no term is open
 * INVITING   ASKING     the joining nodes have promised; now all members are asked
 * ASKING     FETCHING   all have promised, and a member has newer entries than this node
 * ASKING     WAITING    all have promised, and no member has newer entries
 * FETCHING   WAITING    this node has fetched the latest entries
 * WAITING    BEGINNING  the leases of excluded nodes have expired, and the latest log shows that
 *                       the members have quorum and may join; TermBegan is appended
 * BEGINNING  OPEN       every member has TermBegan on disk
 * BEGINNING  CLEARING   as above, but this node must first delete its last-man record
 * CLEARING   OPEN       the last-man record is deleted from disk
 * any        (dropped)  a member is lost, restarts, refuses or leaves; the proposal times out;
 *                       this node cannot be a member or is no longer configured
 * OPEN       (ended)    the next term is proposed
 * </pre>
 */
final class LeaderTerm {
  private enum Stage {
    INVITING,
    ASKING,
    FETCHING,
    WAITING,
    BEGINNING,
    CLEARING,
    OPEN
  }

  /** A proposal is dropped after this many detection timeouts without progress. */
  private static final int TIMEOUT_FACTOR = 5;

  private final AgreementState state;
  private final Term term;
  private final SortedMap<NodeName, Incarnation> members;
  private final TreeMap<NodeName, PeerMessage.Promise> promises = new TreeMap<>();
  private final Replication replication;
  private final List<Pending> pending = new ArrayList<>();
  private final long firstBeat;
  private SortedSet<NodeName> asked = Collections.emptySortedSet();
  private Stage stage = Stage.ASKING;
  private MonoTime progressAt;
  private MonoTime saidAt;
  private MonoTime openAt;
  private @Nullable CatchUp catchUp;
  private long beginning;

  private record Pending(long token, long index) {}

  LeaderTerm(AgreementState state, Term term, SortedMap<NodeName, Incarnation> members) {
    this.state = state;
    this.term = term;
    this.members = members;
    this.replication = new Replication(state, term);
    this.firstBeat = state.heartbeats.seq();
    this.progressAt = state.now;
    this.saidAt = state.now;
    this.openAt = state.now;
  }

  /** Sends the proposal to the joining nodes only. The members stay in the open term. */
  void invite(SortedSet<NodeName> newcomers) {
    stage = Stage.INVITING;
    asked = newcomers;
    state.slowWitnesses.startWaiting();
    state.noteTerm(term);
    state.logMessage("Inviting " + Phrases.list(newcomers) + " to join leader term " + term + ".");
    sendProposal();
  }

  /** Whether all that were invited have promised. */
  boolean isAccepted() {
    return promises.keySet().containsAll(asked);
  }

  /** Resends the invitation when due. Returns a reason if the invitation has failed. */
  Optional<String> stillInviting() {
    Optional<String> broken = memberProblem().or(this::slowWitness);
    if (broken.isPresent()) {
      return broken;
    }
    if (!isAccepted()
        && state.hasElapsed(progressAt, state.settings.detection().multipliedBy(TIMEOUT_FACTOR))) {
      unanswered().forEach(state.election::exclude);
      return Optional.of(waitsFor());
    }
    if (state.hasElapsed(saidAt, state.retryInterval())) {
      sendProposal();
    }
    return Optional.empty();
  }

  /** Records this node's own promise and sends the proposal to the other members. */
  void begin() {
    stage = Stage.ASKING;
    asked = new TreeSet<>(members.keySet());
    state.slowWitnesses.startWaiting();
    progressAt = state.now;
    state.logMessage("Proposing term " + term + " with " + Phrases.list(members.keySet()) + ".");
    NodeIncarnation self = new NodeIncarnation(state.self, state.incarnation);
    state.role.promise(
        term, self, members, firstBeat, () -> accept(state.self, state.role.promiseMessage()));
    sendProposal();
  }

  boolean open() {
    return stage == Stage.OPEN;
  }

  Term term() {
    return term;
  }

  SortedMap<NodeName, Incarnation> members() {
    return members;
  }

  /** The resource state from a member's promise, or the current state for this node. */
  JsonText report(NodeName member) {
    PeerMessage.Promise promise = promises.get(member);
    return member.equals(state.self) || promise == null ? state.report.get() : promise.report();
  }

  /** The other nodes that were asked and have not promised. */
  private Stream<NodeName> unanswered() {
    return asked.stream().filter(node -> !node.equals(state.self) && !promises.containsKey(node));
  }

  private void sendProposal() {
    saidAt = state.now;
    boolean lastMan = state.meta.lastMan().isPresent();
    var propose = new PeerMessage.Propose(term, members, firstBeat, lastMan, state.log.last());
    unanswered().forEach(node -> state.send(node, propose));
  }

  /** Handles a reply to a proposal, fetch or append. */
  void answered(NodeName from, Incarnation incarnation, PeerMessage answer) {
    boolean member = incarnation.equals(members.get(from));
    boolean replicates = member && beginning > 0;
    switch (answer) {
      case PeerMessage.Promise promise when member && promise.term().equals(term) ->
          accept(from, promise);
      case PeerMessage.Refuse refuse when members.containsKey(from) && refuse.term().equals(term) ->
          refused(from, refuse);
      case PeerMessage.Fetched fetched when fetched.term().equals(term) -> fetched(from, fetched);
      case PeerMessage.Appended ack when replicates && ack.term().equals(term) ->
          appended(from, ack);
      case PeerMessage.Mismatch mismatch when replicates && mismatch.term().equals(term) ->
          replication.mismatch(from, mismatch);
      default -> {}
    }
  }

  private void accept(NodeName from, PeerMessage.Promise promise) {
    boolean asking = stage == Stage.ASKING || stage == Stage.INVITING;
    if (!asking || promises.putIfAbsent(from, promise) != null) {
      return;
    }
    progressAt = state.now;
    openAt = openAt.max(state.now.plus(promise.leases()));
    if (stage == Stage.INVITING || !promises.keySet().equals(members.keySet())) {
      return;
    }
    CatchUp begun = new CatchUp(state, term, promises);
    if (begun.isDone()) {
      stage = Stage.WAITING;
    } else {
      stage = Stage.FETCHING;
      catchUp = begun;
      begun.fetch();
    }
    upkeep();
  }

  private void refused(NodeName from, PeerMessage.Refuse refuse) {
    if (stage == Stage.INVITING) {
      state.election.exclude(from);
    } else if (stage == Stage.ASKING) {
      state.election.retryLater();
      drop(from + " rejected the proposal: " + refuse.why());
    }
  }

  private void fetched(NodeName from, PeerMessage.Fetched answer) {
    if (stage != Stage.FETCHING || catchUp == null || !from.equals(catchUp.source())) {
      return;
    }
    Optional<String> misfit = catchUp.store(answer);
    if (misfit.isPresent()) {
      drop(misfit.get());
      return;
    }
    progressAt = state.now;
    if (catchUp.isDone()) {
      stage = Stage.WAITING;
      upkeep();
    }
  }

  /** Handles timeouts and retries. */
  void upkeep() {
    Optional<String> over = reasonToDrop();
    if (over.isPresent()) {
      drop(over.get());
      return;
    }
    switch (stage) {
      case INVITING -> {}
      case ASKING -> {
        if (state.hasElapsed(saidAt, state.retryInterval())) {
          sendProposal();
        }
      }
      case FETCHING -> {
        if (catchUp != null) {
          catchUp.upkeep();
        }
      }
      case WAITING -> {
        progressAt = state.now;
        if (!state.now.before(openAt) || state.unsafe(Unsafe.SKIP_LEASE_WAIT)) {
          write();
        }
      }
      case BEGINNING, CLEARING, OPEN -> {
        replication.upkeep();
        advanceCommit();
      }
    }
  }

  private Optional<String> reasonToDrop() {
    if (!state.canBeMember() && !(open() && state.shutdown.leaving() && state.disk.isHealthy())) {
      return Optional.of("this node cannot be a member: " + state.whyNotMember());
    }
    if (!state.configured(state.self)) {
      return Optional.of("this node was removed from the configuration");
    }
    Optional<String> broken = memberProblem().or(this::slowWitness);
    if (broken.isEmpty() && !open() && state.hasElapsed(progressAt, proposalTimeout())) {
      state.election.retryLater();
      unanswered().forEach(state.election::exclude);
      return Optional.of("term " + term + " timed out before it started: " + waitsFor());
    }
    return broken;
  }

  /** Returns a reason if a node that was asked has restarted, is unusable or has left the term. */
  private Optional<String> memberProblem() {
    for (NodeName node : asked) {
      if (node.equals(state.self)) {
        continue;
      }
      FailureDetector.Peer peer = state.detector.of(node);
      if (!peer.incarnation.equals(members.get(node))) {
        return Optional.of(node + " was restarted");
      }
      if (!state.detector.usable(node)) {
        return Optional.of("lost contact with " + node);
      }
      if (hasLeftTerm(node, peer)) {
        return Optional.of(node + " left term " + term);
      }
    }
    return Optional.empty();
  }

  private Optional<String> slowWitness() {
    return switch (stage) {
      case INVITING, ASKING -> state.slowWitnesses.check(members.keySet(), unanswered().toList());
      case BEGINNING -> state.slowWitnesses.check(members.keySet(), replication.behind(beginning));
      case FETCHING, WAITING, CLEARING, OPEN -> Optional.empty();
    };
  }

  /** The proposal timeout. Existing members get longer than joining nodes, for slow disks. */
  private Duration proposalTimeout() {
    var known = state.log.tailMembership().members().entrySet();
    boolean newcomers =
        stage == Stage.ASKING
            && members.entrySet().stream()
                .filter(known::contains)
                .allMatch(member -> promises.containsKey(member.getKey()));
    return state.settings.detection().multipliedBy(newcomers ? 2 : TIMEOUT_FACTOR);
  }

  private boolean hasLeftTerm(NodeName node, FailureDetector.Peer peer) {
    PeerMessage.Promise promise = promises.get(node);
    PeerMessage.Beat beat = peer.beat;
    if (promise == null || beat == null || beat.seq() <= promise.beat()) {
      return false;
    }
    return !beat.term().equals(term) || beat.role() == PeerMessage.Role.FREE;
  }

  private void drop(String why) {
    state.role.leave(why);
  }

  /** Validates the members against the latest log, then appends the term's first entries. */
  private void write() {
    state.twoNodes.dropObsoleteRecord();
    MembershipRecord membership = state.log.tailMembership();
    for (var member : members.entrySet()) {
      if (!state.admits(membership, member.getKey(), member.getValue())) {
        state.election.exclude(member.getKey());
        state.election.retryLater();
        drop(
            "incarnation %s of %s has ended according to the replicated log"
                .formatted(member.getValue(), member.getKey()));
        return;
      }
    }
    Optional<String> lacks =
        members.keySet().stream()
            .flatMap(node -> state.formats.incompatibility(node).stream())
            .findFirst()
            .or(() -> state.election.lacksQuorum(members.keySet()).map(WaitReason::text));
    if (lacks.isPresent()) {
      state.election.retryLater();
      drop(lacks.get());
      return;
    }
    stage = Stage.BEGINNING;
    state.slowWitnesses.startWaiting();
    List<LedgerEntry> entries = TermOpening.entries(state, membership, term, members, promises);
    entries.replaceAll(state.annotation);
    LostReplicas replicas = new LostReplicas(state);
    entries.replaceAll(replicas::withSecondaries);
    List<LedgerEntry> marks = state.takeover.marks(promises);
    state
        .witness
        .peerInDoubt(membership, members, promises)
        .ifPresent(peer -> marks.addAll(replicas.ownMarks(peer)));
    entries.addAll(marks);
    state.log.append(term, entries);
    // The term renews the right to take over, so it must not open without the marks.
    beginning = state.log.last().index() - (marks.isEmpty() ? entries.size() - 1 : 0);
    promises.forEach(replication::begin);
    progressAt = state.now;
  }

  private void appended(NodeName from, PeerMessage.Appended ack) {
    if (replication.appended(from, ack)) {
      progressAt = state.now;
    }
    advanceCommit();
  }

  /** Commits the entries that every member has on disk. */
  private void advanceCommit() {
    long everywhere = state.log.durable();
    if (!state.unsafe(Unsafe.COMMIT_ALONE)) {
      everywhere = Math.min(everywhere, replication.minMatchIndex());
    }
    if (beginning == 0 || everywhere < beginning) {
      return;
    }
    if (stage == Stage.BEGINNING) {
      clearThenOpen();
    }
    if (stage == Stage.OPEN && everywhere > state.log.commit()) {
      state.log.commitTo(everywhere);
      replication.sendCommitIndex();
      openTerm();
    }
  }

  /** The witness of two servers does not count, because a last man suspends its vote. */
  boolean hasOtherVoters() {
    return state
        .tieBreaker
        .peerBesideWitness()
        .map(peer -> members.containsKey(peer))
        .orElseGet(() ->
            members.keySet().stream()
                .anyMatch(node -> !node.equals(state.self) && state.electorate().votes(node)));
  }

  /** Deletes the last-man record before this node acts together with another voter. */
  private void clearThenOpen() {
    if (state.meta.lastMan().isEmpty() || !hasOtherVoters() || state.unsafe(Unsafe.KEEP_LAST_MAN)) {
      stage = Stage.OPEN;
      return;
    }
    stage = Stage.CLEARING;
    state.saveMeta(
        state.meta.withLastMan(Optional.empty()),
        () -> {
          if (state.leaderTerm == this && stage == Stage.CLEARING) {
            stage = Stage.OPEN;
            advanceCommit();
          }
        });
  }

  private void openTerm() {
    List<Pending> ready = pending.stream().filter(one -> one.index <= state.log.commit()).toList();
    pending.removeAll(ready);
    ready.forEach(one -> state.out.add(new AgreementEffect.AppendDone(one.token)));
  }

  /** Appends the controller's entries. The caller has checked that this node may act. */
  void append(long token, List<LedgerEntry> entries) {
    record(entries);
    pending.add(new Pending(token, state.log.last().index()));
  }

  /** Appends entries to the open term and replicates them. */
  void record(List<LedgerEntry> entries) {
    state.log.append(term, entries);
    replication.send();
  }

  /** Fails all pending appends with an unknown outcome, because the term has ended. */
  void ended(String why) {
    pending.forEach(one -> state.out.add(new AgreementEffect.AppendFailed(one.token, true, why)));
    pending.clear();
  }

  /** The peer's latest {@link FenceRace} rank, from its promise or a later heartbeat. */
  int reportedRank(NodeName node) {
    PeerMessage.Promise promise = promises.get(node);
    PeerMessage.Beat beat = state.detector.of(node).beat;
    if (promise == null) {
      return -1;
    }
    return beat != null && beat.seq() > promise.beat() ? beat.rank() : promise.rank();
  }

  /** A lease that a member has granted to the leader. */
  private record Grant(NodeName node, MonoTime end) {}

  /** When the leases granted by a quorum expire, or {@code own} if this node alone has quorum. */
  MonoTime leaseUntil(MonoTime own) {
    TreeSet<NodeName> counted = new TreeSet<>();
    counted.add(state.self);
    if (state.hasQuorum(counted)) {
      return own;
    }
    List<Grant> newestFirst = new ArrayList<>();
    for (NodeName member : members.keySet()) {
      if (!member.equals(state.self)) {
        state.detector.termLeaseEnd(member).ifPresent(at -> newestFirst.add(new Grant(member, at)));
      }
    }
    newestFirst.sort(Comparator.comparing(Grant::end).reversed());
    for (Grant grant : newestFirst) {
      counted.add(grant.node());
      if (state.hasQuorum(counted)) {
        return grant.end();
      }
    }
    return state.lastStep;
  }

  /** Describes the current stage for status messages. */
  String waitsFor() {
    return switch (stage) {
      case INVITING, ASKING -> {
        TreeSet<NodeName> missing = new TreeSet<>(asked);
        missing.removeAll(promises.keySet());
        yield "waiting for " + Phrases.all(missing) + " to accept the new leader";
      }
      case FETCHING ->
          "fetching newer log entries" + (catchUp == null ? "" : " from " + catchUp.source());
      case WAITING -> "waiting for the membership leases of the missing nodes to expire";
      case BEGINNING -> "replicating the log to " + Phrases.all(replication.behind(beginning));
      case CLEARING -> "recording on disk that this node no longer runs the cluster alone";
      case OPEN -> "open";
    };
  }
}
