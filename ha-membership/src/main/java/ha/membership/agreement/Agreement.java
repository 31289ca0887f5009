package ha.membership.agreement;

import ha.membership.agreement.FailureDetector.Peer;
import ha.membership.agreement.PeerMessage.Outcast;
import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.PersistentState;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.json.JsonText;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One node's part in the consensus on the leader, the members and the replicated log. It is a
 * deterministic state machine: {@link #step} takes an event and returns the effects to carry out.
 * It uses no clock, thread, file or random number, and one thread owns it.
 *
 * <p>The caller must send a {@code Tick} every half heartbeat interval, except until {@link
 * #idleUntil}. If more than a lease passes between two steps, the node loses its right to act.
 */
public final class Agreement {
  private final AgreementState state;
  private final RoleAnnouncer announcer;
  private final EarlyPowerCheck earlyPowerCheck;
  private boolean replayed;

  /** True if only heartbeats have arrived since a tick at which {@link #idleUntil} was present. */
  private boolean calm;

  /**
   * The lease expiry, as of the last step that was not routine. A lease stays valid even if the
   * member that granted it restarts, because its new incarnation waits for the lease to expire.
   */
  private MonoTime leaseUntil;

  /**
   * Creates the state machine when the daemon starts.
   *
   * @param incarnation must already be on disk, and greater than all earlier incarnations
   * @param stored the state loaded from disk
   * @param report supplies the local resource state for a promise; called during a step
   */
  public Agreement(
      AgreementConfig config,
      Incarnation incarnation,
      PersistentState stored,
      Supplier<JsonText> report,
      MonoTime now) {
    this.state = new AgreementState(config, incarnation, stored, report, now);
    this.announcer = new RoleAnnouncer(state);
    this.earlyPowerCheck = new EarlyPowerCheck(state);
    this.leaseUntil = now;
  }

  /** The current incarnation, which is sent in the envelope of every message. */
  public Incarnation incarnation() {
    return state.incarnation;
  }

  /** Whether this node may act at {@code now}: in an open term, with a valid lease. */
  public boolean mayAct(MonoTime now) {
    return state.role.mayAct(now, leaseUntil);
  }

  /**
   * Whether this node is in an open term, or has promised to join another node's term. Such a term
   * may open at any moment, and its leader acts on the resource state reported in the promises.
   */
  public boolean hasPromised() {
    TermRole role = state.role;
    return role.open() || !(role.isFree() || role.leads());
  }

  /** Whether a node is reachable and about to join, so that it does not need to be fenced. */
  public boolean isJoining(NodeName node) {
    return state.election.isJoining(node);
  }

  /** Whether a node is a witness in the latest configuration that this node has. */
  public boolean isWitness(NodeName node) {
    return state.electorate().isWitness(node);
  }

  /** When the right to act ends unless it is renewed. */
  public MonoTime leaseUntil() {
    return leaseUntil;
  }

  /**
   * Returns the time of the next heartbeat if this node can be idle until then. While the node is
   * idle, the caller may skip ticks and delay incoming heartbeats.
   *
   * <p>The node can be idle if neither its lease nor any member can time out before that heartbeat.
   * It can also be idle if it is only waiting for another node to propose a term.
   */
  public Optional<MonoTime> idleUntil() {
    MonoTime due = state.heartbeats.dueAt();
    boolean calm =
        announcer.isAnnounced()
            ? mayAct(due.plus(state.tick()))
                && state.detector.allAliveUntil(state.role.members().keySet(), due)
            : state.role.isFree() && !state.hubs.includeSelf();
    return calm ? Optional.of(due) : Optional.empty();
  }

  /** The entry that would record the loss of this incarnation now. */
  public LedgerEntry.NodeLost loss(NodeName node, Incarnation incarnation) {
    return TermOpening.lost(state, node, incarnation, Optional.empty());
  }

  /** Sets the function that adds details for reports to the entries that begin a term. */
  public void setLossAnnotator(UnaryOperator<LedgerEntry> annotation) {
    state.annotation = annotation;
  }

  /** Enables the grace period for crashed daemons. */
  public void setRestartPolicy(RestartPolicy policy) {
    state.grace.use(policy);
  }

  /** The nodes that must not be fenced yet, because their daemon may be restarting. */
  public Set<NodeName> restarting() {
    return state.grace.awaited();
  }

  public void setTakeoverVolumes(TakeoverPolicy policy) {
    state.takeover.use(policy);
  }

  public Optional<TakeoverView> takeover() {
    return state.takeover.view();
  }

  /** The volumes that this node may start and promote without quorum. */
  public List<ResourceId> ownVolumes() {
    return state.takeover.ownVolumes();
  }

  /** The local replicas that have missed no write, although this server was reset. */
  public List<ResourceId> intactVolumes() {
    return state.witness.intactVolumes();
  }

  /** Whether this node may keep its resources without a lease, as one of a plain pair does. */
  public boolean isTieBreakerSuspended() {
    return state.tieBreaker.isSuspended();
  }

  /** Whether the other nodes keep the promises on which self-fencing devices depend. */
  public boolean allowsSelfFencing() {
    return !state.tieBreaker.mayBeSuspended();
  }

  public List<LedgerEntry> uncommittedView() {
    return state.log.pendingView();
  }

  /** The cluster's format (protocol version). */
  public int format() {
    return state.formats.own().needs();
  }

  /** The newest term that this node promised to take part in. */
  public Term term() {
    return state.meta.promised();
  }

  /**
   * Processes one event.
   *
   * @param now monotonic time, never earlier than in the previous step
   * @param wall wall-clock time; not used for timeouts
   */
  public List<AgreementEffect> step(AgreementEvent event, MonoTime now, Instant wall) {
    state.out.clear();
    state.now = now;
    state.wall = wall;
    if (!replayed) {
      replayed = true;
      state.log.replay();
    }
    notePause(now);
    state.lastStep = now;
    state.awaitingFence.upkeep();
    state.takeover.beforeEvent(mayAct(now));
    boolean routine = isRoutine(event);
    handle(event);
    if (routine) {
      state.heartbeats.send();
    } else {
      advance();
      leaseUntil = state.role.leaseUntil();
      calm = event instanceof AgreementEvent.Tick && idleUntil().isPresent();
    }
    return List.copyOf(state.out);
  }

  /**
   * Whether the event is a heartbeat whose consequences can wait for the next tick. This saves work
   * on an idle node, and in a large cluster that sends hundreds of heartbeats.
   */
  private boolean isRoutine(AgreementEvent event) {
    return event
            instanceof
            AgreementEvent.PeerMessageReceived(var from, var incarnation, PeerMessage.Beat _)
        && (!announcer.isAnnounced() || mayAct(state.now))
        && (calm || (!state.hubs.areAll() && !state.role.ledBy(from, incarnation)));
  }

  private void notePause(MonoTime now) {
    Duration gap = now.since(state.lastStep);
    state.gaps.stepsAfter(gap);
    if (gap.compareTo(state.settings.lease()) > 0) {
      state.logMessage(
          "The daemon was paused for %s, which is longer than its membership lease. This node must rejoin the cluster."
              .formatted(Durations.text(gap)));
      state.role.leave("the daemon was paused for " + Durations.text(gap));
      state.resetFailureDetection();
      state.twoNodes.skipRound();
    }
  }

  private void handle(AgreementEvent event) {
    switch (event) {
      case AgreementEvent.Tick ignored -> {
        state.hubs.upkeep();
        state.detector.upkeep();
        earlyPowerCheck.upkeep();
      }
      case AgreementEvent.PeerMessageReceived said -> received(said);
      case AgreementEvent.ProcessGone gone -> state.grace.portClosed(gone.node());
      case AgreementEvent.ProcessStarted started -> state.grace.processStarted(started.node());
      case AgreementEvent.PowerIsOff off -> earlyPowerCheck.answered(off);
      case AgreementEvent.PeerPowerChecked checked -> {
        state.lastManCheck.answered(checked);
        state.takeover.powerChecked(checked);
      }
      case AgreementEvent.PowerOffRequested e -> {
        state.power.vouched(e.node());
        state.takeover.leavePeerOff();
      }
      case AgreementEvent.LastManIsCurrent _ -> state.lastManCheck.verified();
      case AgreementEvent.HandOver handOver -> state.election.handOver(handOver);
      case AgreementEvent.Persisted done -> {
        state.disk.persisted(done.ticket());
        state.role.acknowledge();
      }
      case AgreementEvent.PersistFailed e -> state.disk.failed(e.ticket(), e.cause());
      case AgreementEvent.Append append -> append(append);
      case AgreementEvent.FenceConfirmed confirmed -> state.twoNodes.fenceConfirmed(confirmed);
      case AgreementEvent.FenceFailed failed -> state.twoNodes.fenceFailed(failed);
      case AgreementEvent.PowerRestored restored -> {
        state.power.restored(restored);
        state.takeover.powerRestored(restored);
      }
      case AgreementEvent.FencesInProgress fences -> {
        state.detector.fenced(fences.nodes());
        state.power.inProgress(fences.nodes());
      }
      case AgreementEvent.FencePriorityChanged changed -> state.fencingPriority = changed.claim();
      case AgreementEvent.SettingsChanged e -> state.detectionChange.apply(e.settings());
      case AgreementEvent.SnapshotSerialized e -> state.log.compact(e.index(), e.term(), e.state());
      case AgreementEvent.LeaveRequested ignored -> state.shutdown.request();
      case AgreementEvent.OwnFenceRequired condemned ->
          state.awaitingFence.begin(condemned.reason());
      case AgreementEvent.ResetMessageRead _ -> state.twoNodes.awaitReset();
      case AgreementEvent.QuorumForced ordered -> state.twoNodes.quorumForced(ordered);
      case AgreementEvent.TieBreakerReviewed review -> state.tieBreaker.reviewed(review);
      case AgreementEvent.WrittenAloneIsCurrent _ -> state.takeover.writesAreCurrent();
    }
  }

  private void append(AgreementEvent.Append append) {
    LeaderTerm leaderTerm = state.leaderTerm;
    if (leaderTerm == null || !leaderTerm.open() || !state.role.mayAct(state.now)) {
      String leader = state.role.leader().map(node -> "; the leader is " + node).orElse("");
      state.out.add(
          new AgreementEffect.AppendFailed(
              append.token(), false, "this node is not the leader" + leader));
      return;
    }
    if (append.entries().isEmpty()) {
      state.out.add(new AgreementEffect.AppendDone(append.token()));
      return;
    }
    leaderTerm.append(append.token(), append.entries());
  }

  private void received(AgreementEvent.PeerMessageReceived said) {
    NodeName from = said.from();
    Incarnation incarnation = said.incarnation();
    Peer peer = state.detector.of(from);
    if (state.awaitingFence.isSilent()
        || from.equals(state.self)
        || state.grace.excludes(from, incarnation)) {
      return;
    }
    Incarnation newest = state.latestIncarnation(from);
    if (newest.newerThan(incarnation)) {
      // The message is delayed, or the sender lost its incarnation number when its disk was
      // replaced.
      state.send(from, new Outcast(incarnation, Standing.LOST, newest));
      return;
    }
    if (hasEnded(from, incarnation)) {
      state.gaps.heardTooLate(from, incarnation);
      return;
    }
    if (incarnation.newerThan(peer.incarnation)) {
      state.detector.began(peer, incarnation);
    }
    message(from, incarnation, peer, said.message());
  }

  /** Rejects an incarnation that has ended according to the log or a local fence result. */
  private boolean hasEnded(NodeName from, Incarnation incarnation) {
    if (state.twoNodes.confirmedOff(from, incarnation) && !state.unsafe(Unsafe.WELCOME_THE_DEAD)) {
      state.send(from, new Outcast(incarnation, Standing.FENCED, state.latestIncarnation(from)));
      return true;
    }
    return hasEnded(from, incarnation, state.log.committedMembership());
  }

  /** If the incarnation is recorded as lost or fenced, notifies the sender and returns true. */
  private boolean hasEnded(NodeName from, Incarnation incarnation, MembershipRecord membership) {
    MembershipRecord.MemberStatus known = membership.lives().get(from);
    if (known == null
        || !membership.isOneOf(from, incarnation, Standing.LOST, Standing.FENCED)
        || state.unsafe(Unsafe.WELCOME_THE_DEAD)) {
      return false;
    }
    state.send(from, new Outcast(incarnation, known.standing(), state.latestIncarnation(from)));
    return true;
  }

  private void message(NodeName from, Incarnation incarnation, Peer peer, PeerMessage message) {
    switch (message) {
      case PeerMessage.Beat beat -> onHeartbeat(from, incarnation, peer, beat);
      case PeerMessage.Propose propose -> state.role.proposed(from, incarnation, propose);
      case PeerMessage.Append append -> state.role.append(from, incarnation, append);
      case PeerMessage.Install install -> state.role.install(from, incarnation, install);
      case PeerMessage.Fetch fetch -> CatchUp.answer(state, from, incarnation, fetch);
      case Outcast outcast -> onExcluded(from, outcast);
      case PeerMessage.Farewell farewell -> state.shutdown.farewell(farewell);
      case PeerMessage.Noticed noticed -> state.gaps.reported(noticed);
      case PeerMessage.TakeOver takeOver -> state.election.nominated(takeOver);
      case PeerMessage.Refuse refuse -> {
        state.noteTerm(refuse.promised());
        answered(from, incarnation, refuse);
      }
      case PeerMessage.Promise _,
          PeerMessage.Fetched _,
          PeerMessage.Appended _,
          PeerMessage.Mismatch _ ->
          answered(from, incarnation, message);
    }
  }

  /** Passes a reply to both the pending invitation and the term that this node leads. */
  private void answered(NodeName from, Incarnation incarnation, PeerMessage answer) {
    state.election.answered(from, incarnation, answer);
    if (state.leaderTerm != null) {
      state.leaderTerm.answered(from, incarnation, answer);
    }
  }

  private void onHeartbeat(
      NodeName from, Incarnation incarnation, Peer peer, PeerMessage.Beat beat) {
    if (!state.detector.heard(peer, beat)) {
      return;
    }
    state.gaps.heard(peer, beat);
    state.noteTerm(beat.term());
    state.twoNodes.beat(from, incarnation, beat);
    notifyIfEnded(from, incarnation, beat);
    stepDownFor(from, beat);
    if (state.role.ledBy(from, incarnation) && beat.term().equals(state.role.term())) {
      state.role.committed(beat.commit());
    }
    if (beat.leaving()) {
      state.shutdown.acknowledge(from, incarnation);
    }
  }

  /**
   * Notifies an incarnation that the log records as ended, even if the entry is not committed. Such
   * an incarnation is never invited, and the remaining nodes may not know whether the entry was
   * committed. If neither node has a leader, both would otherwise wait forever.
   */
  private void notifyIfEnded(NodeName from, Incarnation incarnation, PeerMessage.Beat beat) {
    if (state.role.isFree() && beat.leader().isEmpty()) {
      hasEnded(from, incarnation, state.log.tailMembership());
    }
  }

  /**
   * Steps down if another node leads a newer term. Two leaders exist only if an administrator
   * confirmed a node as off that was still running, or that restarted while disconnected.
   */
  private void stepDownFor(NodeName from, PeerMessage.Beat beat) {
    LeaderTerm leaderTerm = state.leaderTerm;
    boolean newer = beat.leadsWithAuthority() && beat.term().newerThan(state.role.term());
    if (newer && leaderTerm != null && leaderTerm.open() && state.configured(from)) {
      state.role.leave(from + " is the leader of the newer term " + beat.term());
    }
  }

  private void onExcluded(NodeName from, Outcast outcast) {
    if (!outcast.incarnation().equals(state.incarnation) || state.needsNewIncarnation) {
      return;
    }
    String reason =
        from
            + " reports that this node (incarnation "
            + state.incarnation
            + ") was "
            + (outcast.standing() == Standing.FENCED ? "confirmed off" : "declared lost");
    if (outcast.standing() == Standing.FENCED) {
      state.out.add(new AgreementEffect.Evicted(reason));
    }
    state.role.leave(reason);
    state.needsNewIncarnation = true;
    long known = Math.max(state.incarnation.number(), outcast.newest().number());
    Incarnation next = new Incarnation(Math.max(known + 1, state.wall.toEpochMilli()));
    state.saveMeta(
        state.meta.withIncarnation(next),
        () -> {
          state.needsNewIncarnation = false;
          state.incarnation = next;
          state.incarnationStart = state.now;
          state.heartbeats.reset();
          state.resetFailureDetection();
          state.twoNodes.reset();
          state.beatSoon = true;
          state.out.add(new AgreementEffect.NewIncarnation(next, reason));
        });
  }

  /** Performs the state transitions that are due, regardless of the event. */
  private void advance() {
    announcer.endExpiredTerm();
    state.role.upkeep();
    if (state.leaderTerm != null) {
      state.leaderTerm.upkeep();
    }
    state.lastManCheck.upkeep();
    state.witness.upkeep();
    state.tieBreaker.upkeep();
    state.grace.upkeep();
    state.twoNodes.upkeep();
    state.power.upkeep();
    state.shutdown.upkeep();
    state.election.proposeIfDue();
    noteLost();
    state.gaps.upkeep();
    state.disk.pump();
    announcer.announce();
    state.heartbeats.send();
  }

  private void noteLost() {
    for (var entry : state.log.tailMembership().lives().entrySet()) {
      NodeName node = entry.getKey();
      Peer peer = state.detector.of(node);
      boolean member =
          entry.getValue().standing() == Standing.MEMBER
              && entry.getValue().incarnation().equals(peer.incarnation);
      if (member && !node.equals(state.self) && !peer.saidLost && state.detector.lost(node)) {
        peer.saidLost = true;
        String how = state.detector.lossReason(node);
        state.out.add(new AgreementEffect.PeerLost(node, peer.incarnation, how));
      }
    }
  }

  /**
   * Whether this one of two nodes is going to fence its peer, but its first turn is still ahead.
   */
  public boolean awaitsFenceTurn() {
    return state.twoNodes.awaitsTurn();
  }

  /** Returns a snapshot of the current state. */
  public AgreementView view() {
    TermRole role = state.role;
    List<AgreementView.PeerView> peers =
        state.others().stream().map(node -> AgreementView.PeerView.of(node, state)).toList();
    boolean acts = mayAct(state.now);
    return new AgreementView(
        state.self,
        state.incarnation,
        state.formats.own(),
        role.advertisedRole(),
        state.meta.promised(),
        role.leader(),
        role.open() ? role.members() : Collections.emptySortedMap(),
        acts,
        leaseUntil(),
        acts ? "" : announcer.waitsFor(),
        acts ? Optional.empty() : Optional.of(announcer.waitReason()),
        peers,
        isWitness(state.self) ? state.tieBreaker.configured() : state.electorate(),
        state.log.tailMembership().suspendsTieBreaker(),
        state.log.last(),
        state.log.commit(),
        state.log.commit() - state.log.base().position().index(),
        state.meta.lastMan(),
        state.disk.problem());
  }
}
