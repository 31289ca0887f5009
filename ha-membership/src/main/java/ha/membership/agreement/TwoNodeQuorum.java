package ha.membership.agreement;

import ha.membership.ledger.Electorate;
import ha.membership.ledger.LastMan;
import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.Meta.NodeIncarnation;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which incarnations are confirmed to have ended, and implements the rules for exactly two
 * voters. A node that loses its peer fences it, stores a last-man record, and only then continues
 * alone.
 *
 * <pre>
 * peer state    next state    when
 * online        being fenced  it is lost without a clean shutdown, after an open term with this
 *                             incarnation
 * being fenced  online        it is back or needs no fencing, which cancels the fence
 * being fenced  not fenced    the attempt failed, or fencing is not allowed
 * not fenced    being fenced  after 5 s, doubled after each failure up to 1 min
 * any           ended         a device confirms it off, an administrator does so while it is
 *                             unreachable, or it has shut down cleanly
 * ended         left behind   this node has stored the last-man record, which requires an earlier
 *                             open term with the peer or forced quorum
 * left behind   online        both join a common term, which clears the last-man record
 * ended         online        it is back as a new incarnation
 * </pre>
 *
 * {@link FenceRace} decides which node fences first, and {@link FenceSchedule} when.
 */
final class TwoNodeQuorum {
  private static final Duration FIRST_RETRY = Duration.ofSeconds(5);

  /**
   * Limits the wait for recovery after a fence device is repaired. A leader uses the same limit.
   */
  private static final Duration MAX_RETRY = Duration.ofMinutes(1);

  private static final Duration HEAD_START = Duration.ofSeconds(1);
  private static final Duration FORCE_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration WORTH_TELLING = Duration.ofSeconds(10);
  private static final String CLEAN_SHUTDOWN = "it shut down cleanly";

  private final AgreementState state;
  private final FenceRace race;
  private final FenceSchedule schedule;

  /** The nodes that have shared an open term with this incarnation. */
  private final TreeSet<NodeName> companions = new TreeSet<>();

  private final TreeMap<NodeName, EndEvidence> over = new TreeMap<>();
  private final TreeMap<NodeName, Incarnation> cleanShutdowns = new TreeMap<>();
  private @Nullable PendingFence asked;
  private Duration retry = FIRST_RETRY;
  private MonoTime nextAttempt;
  private MonoTime forcedAt;

  private boolean failed;
  private boolean awaitsReset;

  /** Only reported: why the last fence since the loss of the peer did not succeed. */
  private Optional<AgreementEvent.FenceFailed> lastFailure = Optional.empty();

  private AgreementEvent.@Nullable QuorumForced order;

  /**
   * Evidence that an incarnation has ended.
   *
   * @param recorded whether its end was committed to the log while this node was a member
   */
  private record EndEvidence(
      Incarnation incarnation,
      boolean left,
      boolean recorded,
      String device,
      String author,
      String how) {
    boolean byAdministrator() {
      return !left && device.isEmpty();
    }
  }

  private record PendingFence(
      NodeName node, Incarnation incarnation, FenceSchedule.FirstTurn first) {}

  TwoNodeQuorum(AgreementState state) {
    this.state = state;
    this.race = new FenceRace(state);
    this.schedule = new FenceSchedule(state);
    this.nextAttempt = state.now;
    this.forcedAt = state.now;
  }

  /** With exactly two voters, the other one. The witness's vote may be about to change. */
  Optional<NodeName> other() {
    return state.log.isTieBreakerPending() ? rival() : state.electorate().otherOfTwo(state.self);
  }

  /** The ranks are also kept while the witness votes, because it can be suspended at any time. */
  private Optional<NodeName> rival() {
    return state.electorate().otherServer(state.self);
  }

  /** The other voter, if it has shared a term with this incarnation. */
  Optional<NodeName> companion() {
    return other().filter(peer -> companions.contains(peer) && !wasLeftBehind());
  }

  boolean isOther(NodeName node) {
    return other().equals(Optional.of(node));
  }

  int rank() {
    return rival().map(race::rank).orElse(-1);
  }

  /** In a split, the witness's vote should go to the server that would win the fence race. */
  Duration headStartOfPeer(Set<NodeName> present) {
    return state
        .electorate()
        .otherBesideWitness(state.self)
        .filter(peer ->
            !present.contains(peer)
                && race.rank(peer) > 0
                && !isKnownEnded(peer)
                && state.detector.gone(peer) == FailureDetector.DownEvidence.NOTHING)
        .map(_ -> Durations.min(state.settings.detection(), HEAD_START))
        .orElse(Duration.ZERO);
  }

  /** Whether the node's latest known incarnation can no longer act. */
  boolean isKnownEnded(NodeName node) {
    Incarnation newest = state.latestIncarnation(node);
    return hasEnded(node)
        || announcedShutdown(node, newest)
        || state.log.tailMembership().isOneOf(node, newest, Standing.FENCED, Standing.LEFT);
  }

  private boolean hasEnded(NodeName node) {
    EndEvidence known = over.get(node);
    return known != null && !state.latestIncarnation(node).newerThan(known.incarnation());
  }

  /** Whether the incarnation was confirmed off, so that its messages must be rejected. */
  boolean confirmedOff(NodeName node, Incarnation incarnation) {
    EndEvidence known = over.get(node);
    return known != null && !known.left() && !incarnation.newerThan(known.incarnation());
  }

  boolean isInFirstAttempt(NodeName node) {
    return asked != null && asked.node.equals(node) && !failed;
  }

  boolean awaitsTurn() {
    return asked != null && schedule.isAhead(asked.first);
  }

  boolean announcedShutdown(NodeName node, Incarnation incarnation) {
    return incarnation.equals(cleanShutdowns.get(node));
  }

  void beat(NodeName from, Incarnation incarnation, PeerMessage.Beat beat) {
    if (beat.leaving()) {
      cleanShutdowns.put(from, incarnation);
    }
    if (rival().equals(Optional.of(from))) {
      order = null;
      race.beat(from, incarnation, beat);
    }
  }

  void promised(NodeIncarnation candidate) {
    if (rival().equals(Optional.of(candidate.node()))) {
      race.promised(candidate);
    }
  }

  void opened(SortedMap<NodeName, Incarnation> members) {
    companions.addAll(members.keySet());
    companions.remove(state.self);
    order = null;
    schedule.opened();
    state.power.opened(members.keySet());
    NodeName peer = rival().orElse(state.self);
    Incarnation incarnation = members.get(peer);
    if (incarnation != null && !peer.equals(state.self)) {
      race.opened(peer, incarnation);
    }
  }

  /** This process was paused for longer than a lease, or the cluster has decided to fence it. */
  void skipRound() {
    schedule.skipRound();
  }

  /** The peer has won the race. Fencing it before the reset would leave no server running. */
  void awaitReset() {
    awaitsReset = true;
  }

  /** The peer has led a term with only the witness, so this node's state may be old. */
  private boolean wasLeftBehind() {
    return !state
            .log
            .tailMembership()
            .isOneOf(state.self, state.incarnation, Standing.MEMBER, Standing.LEFT)
        && state.tieBreaker.peerBesideWitness().isPresent();
  }

  /** Resets the state for a new incarnation, which has not shared a term with any node. */
  void reset() {
    companions.clear();
    race.reset();
    order = null;
  }

  /** Handles a peer's committed shutdown. This node can be the last man only if still a member. */
  void leftCommitted(LedgerEntry.NodeLeft left, MembershipRecord before) {
    if (!left.node().equals(state.self)
        && before.isOneOf(state.self, state.incarnation, Standing.MEMBER)) {
      over.put(
          left.node(),
          new EndEvidence(left.incarnation(), true, true, "", "cluster", CLEAN_SHUTDOWN));
    }
  }

  void fenceConfirmed(AgreementEvent.FenceConfirmed event) {
    NodeName node = event.node();
    boolean byPerson = event.device().isEmpty();
    if (!byPerson && !isOther(node)) {
      return;
    }
    if (state.latestIncarnation(node).newerThan(event.incarnation())) {
      state.logMessage(
          "Incarnation %s of %s is confirmed off, but the node has restarted since."
              .formatted(event.incarnation(), node));
    }
    if (byPerson && state.detector.alive(node)) {
      state.logMessage(
          "Ignoring the confirmation by %s that %s is powered off: the node still sends heartbeats."
              .formatted(event.author(), node));
      return;
    }
    String how = event.how();
    if (byPerson && asked != null && asked.node.equals(node)) {
      String why = event.author() + " confirmed that " + node + " is off";
      state.out.add(new AgreementEffect.AbortFence(node, why));
      how += "; the running fence attempt was aborted";
    }
    // The loss could not be logged without quorum, so the history shows it at the current time.
    Duration unreachable = schedule.sinceLoss().orElse(Duration.ZERO);
    if (unreachable.compareTo(WORTH_TELLING) >= 0) {
      how += "; the node had been unreachable for " + Durations.rounded(unreachable);
    }
    if (byPerson) {
      state.power.vouched(node);
      state.lastManCheck.verified();
    }
    over.put(
        node,
        new EndEvidence(event.incarnation(), false, false, event.device(), event.author(), how));
    if (!state.detector.of(node).incarnation.newerThan(event.incarnation())) {
      state.detector.of(node).forget();
    }
    if (asked != null && asked.node.equals(node)) {
      asked = null;
    }
    retry = FIRST_RETRY;
    lastFailure = Optional.empty();
  }

  void fenceFailed(AgreementEvent.FenceFailed event) {
    if (asked == null || !asked.node.equals(event.node())) {
      return;
    }
    asked = null;
    failed = true;
    if (event.device().isEmpty()) {
      refused(event);
      return;
    }
    nextAttempt = state.now.plus(retry);
    lastFailure = Optional.of(event);
    state.logMessage(
        "Fencing of %s failed: %s. Retrying in %s."
            .formatted(event.node(), event.cause(), Durations.text(retry)));
    retry = Durations.min(retry.multipliedBy(2), MAX_RETRY);
  }

  /** Retries without backoff. Fencing may be allowed at any moment, and no leader announces it. */
  private void refused(AgreementEvent.FenceFailed event) {
    nextAttempt = state.now.plus(FIRST_RETRY);
    if (!lastFailure.equals(Optional.of(event))) {
      state.logMessage("Not fencing " + event.node() + ": " + event.cause() + ".");
    }
    lastFailure = Optional.of(event);
  }

  void quorumForced(AgreementEvent.QuorumForced event) {
    Optional<NodeName> peer = other().or(state.tieBreaker::peerBesideWitness);
    if (peer.isEmpty()) {
      state.logMessage(
          "Cannot force quorum: quorum can be forced only in a cluster with exactly two voting"
              + " nodes. This cluster needs more than half of the votes.");
    } else if (state.role.open() || state.detector.alive(peer.get())) {
      state.logMessage("Not forcing quorum, because " + peer.get() + " is online.");
    } else {
      order = event;
      forcedAt = state.now;
      if (state.meta.lastMan().isPresent()) {
        // The new record gets a term above those that the peer may have led since the old one.
        state.saveMeta(state.meta.withLastMan(Optional.empty()), () -> {});
      }
    }
  }

  /** Whether the owner has forced quorum, and the peer has not been heard since. */
  boolean isForced() {
    return order != null;
  }

  /** A witness that is online may have newer entries, so it must take part in a forced term. */
  boolean overrulesWitness() {
    return isForced()
        && isLastMan()
        && state.tieBreaker.peerBesideWitness().isPresent()
        && state.others().stream().noneMatch(state.detector::isHeard);
  }

  boolean isLastMan() {
    return state.meta.lastMan().filter(last -> isLastManAfter(last.peer())).isPresent();
  }

  /** Whether the log, which may come from the witness, shows that the peer has led since. */
  private boolean isSuperseded(LastMan last) {
    MembershipRecord log = state.log.tailMembership();
    return !isForced()
        && log.leader().equals(Optional.of(last.peer()))
        && log.newest(last.peer()).newerThan(last.incarnation())
        && state.tieBreaker.peerBesideWitness().isPresent();
  }

  /** Whether this node is one of two voters and may act without the other. */
  boolean mayBeAlone(Electorate electorate) {
    Optional<NodeName> peer = electorate.otherOfTwo(state.self);
    if (peer.isEmpty()) {
      return false;
    }
    NodeName node = peer.get();
    if (state.unsafe(Unsafe.IGNORE_LAST_MAN) && state.detector.lost(node)) {
      return true;
    }
    return isLastManAfter(node);
  }

  private boolean isLastManAfter(NodeName node) {
    return state.settings.lastMan()
        && state.meta.lastMan().filter(this::isSuperseded).isEmpty()
        && !state.lastManCheck.isPending()
        && names(state.meta.lastMan(), node)
        && names(state.disk.durableMeta().lastMan(), node);
  }

  private static boolean names(Optional<LastMan> last, NodeName peer) {
    return last.isPresent() && last.get().peer().equals(peer);
  }

  /** An unused order expires too, because the owner may power the peer on again. */
  void dropObsoleteRecord() {
    boolean expired =
        isForced()
            && state.hasElapsed(forcedAt, FORCE_TIMEOUT)
            && state.tieBreaker.peerBesideWitness().isPresent();
    if (expired) {
      order = null;
    }
    if (state.meta.lastMan().filter(last -> expired || isSuperseded(last)).isPresent()) {
      state.saveMeta(state.meta.withLastMan(Optional.empty()), () -> {});
    }
  }

  void upkeep() {
    dropObsoleteRecord();
    Optional<NodeName> peer = rival();
    if (peer.isEmpty()) {
      cancelFence("the cluster no longer has exactly two voting nodes");
      return;
    }
    NodeName node = peer.get();
    Incarnation incarnation = state.latestIncarnation(node);
    boolean silent = state.detector.lost(node);
    if (silent
        && companions.contains(node)
        && announcedShutdown(node, incarnation)
        && !hasEnded(node)) {
      over.put(node, new EndEvidence(incarnation, true, false, "", "cluster", CLEAN_SHUTDOWN));
    }
    // A configuration change can reduce the voters to two during an open term.
    if (state.role.isOpenWith(node, incarnation) && !race.pairedWith(incarnation)) {
      race.opened(node, incarnation);
    }
    schedule.upkeep(node);
    considerRecord(node, incarnation);
    considerFence(node, incarnation);
    state.takeover.upkeep(node);
  }

  /**
   * Writes the last-man record once the peer has certainly stopped. If this node is shutting down
   * too, the peer's shutdown must be in the log first. Otherwise the peer may already have
   * continued alone.
   */
  private void considerRecord(NodeName node, Incarnation incarnation) {
    EndEvidence known = over.get(node);
    boolean current = companion().isPresent();
    boolean entitled = current || isForced();
    if (known == null
        || !hasEnded(node)
        || !entitled
        || (state.takeover.isExpired() && !known.byAdministrator())
        || (state.shutdown.leaving() && !known.recorded())
        || state.needsNewIncarnation
        || !state.settings.lastMan()
        || state.meta.lastMan().isPresent()) {
      return;
    }
    boolean together = !state.role.isFree() && state.role.members().containsKey(node);
    if (together && !known.left()) {
      state.role.leave(node + " is confirmed off");
    }
    Term atLeast = current && !state.log.isTieBreakerPending() ? Term.NONE : minimumTerm();
    String how =
        order == null ? known.how() : known.how() + "; quorum was forced: " + order.reason();
    LastMan last =
        new LastMan(
            state.wall,
            node,
            incarnation,
            known.left(),
            known.device(),
            known.author(),
            how,
            atLeast);
    state.logMessage("This node continues without " + node + " (last man standing): " + how + ".");
    state.saveMeta(state.meta.withLastMan(Optional.of(last)), () -> {});
  }

  /** A forced term must be newer than all terms that the peer has led without this node. */
  private Term minimumTerm() {
    return isForced() ? state.highestTerm.orderedAt(state.wall) : Term.NONE;
  }

  private void considerFence(NodeName node, Incarnation incarnation) {
    boolean entitled = companion().isPresent() || state.unsafe(Unsafe.FENCE_WHEN_FRESH);
    boolean want =
        entitled
            && isOther(node)
            && state.detector.lost(node)
            && !state.detector.isWaiting(node)
            && state.meta.lastMan().isEmpty()
            && !hasEnded(node)
            && !announcedShutdown(node, incarnation)
            && state.canBeMember()
            && !awaitsReset
            && wouldHaveQuorum();
    if (!want) {
      cancelFence(node + " is back or no longer needs to be fenced");
      return;
    }
    if (!state.takeover.allowsPowerOffAt(state.now)) {
      cancelFence("the takeover window is ending");
      return;
    }
    if (state.log.isTieBreakerPending() && state.tieBreaker.peerBesideWitness().isPresent()) {
      schedule.skipRound(); // The peer may have the witness's vote, and then fences without turns.
    }
    int rank = Math.abs(race.rank(node));
    boolean off = state.detector.gone(node) == FailureDetector.DownEvidence.POWER && !failed;
    FenceSchedule.FirstTurn first = schedule.firstTurn(node, rank, off);
    boolean sooner = asked != null && schedule.isSooner(first, asked.first);
    boolean other = asked != null && !asked.incarnation.equals(incarnation);
    if ((asked == null && !state.now.before(nextAttempt)) || sooner || other) {
      asked = new PendingFence(node, incarnation, first);
      String reason = state.detector.lossReason(node);
      NodeIncarnation target = new NodeIncarnation(node, incarnation);
      state.power.fence(
          target,
          () ->
              Optional.ofNullable(asked)
                  .filter(present -> present.incarnation.equals(incarnation))
                  .map(present -> schedule.effect(target, present.first, reason)));
    }
  }

  /** Whether a last-man record would give this node quorum in every active electorate. */
  private boolean wouldHaveQuorum() {
    Set<NodeName> present = new TreeSet<>(state.others());
    present.removeIf(node -> !state.log.isTieBreakerPending() || !state.detector.usable(node));
    present.add(state.self);
    return state.electorates().stream().allMatch(e -> e.hasQuorum(present, state.self::equals));
  }

  private void cancelFence(String reason) {
    if (asked != null) {
      state.out.add(
          new AgreementEffect.CancelFence(asked.node, state.latestIncarnation(asked.node), reason));
      asked = null;
    }
    schedule.cancel();
    failed = false;
    lastFailure = Optional.empty();
    nextAttempt = state.now;
  }

  /** Why this one of two nodes has no quorum. */
  WaitReason waitsFor(NodeName peer) {
    if (state.detector.usable(peer)) {
      return new WaitReason.OtherReason("electing a leader with " + peer);
    }
    Optional<WaitReason> objection = state.lastManCheck.objection(peer);
    if (objection.isPresent()) {
      return objection.get();
    }
    if (state.lastManCheck.isPending()) {
      return new WaitReason.OtherReason(
          "checking the power state of " + peer + " before this node continues alone");
    }
    if (state.meta.lastMan().isPresent()) {
      return new WaitReason.OtherReason("recording on disk that this node continues alone");
    }
    if (!state.settings.lastMan() && hasEnded(peer)) {
      return state.election.needs(Collections.singleton(state.self));
    }
    if (isInFirstAttempt(peer) && state.grace.isAwaited(peer)) {
      return new WaitReason.PeerRestarting(peer);
    }
    return companion().isPresent()
        ? new WaitReason.PeerUnconfirmed(peer, asked != null, lastFailure)
        : new WaitReason.PeerUnseen(peer, hasEnded(peer));
  }
}
