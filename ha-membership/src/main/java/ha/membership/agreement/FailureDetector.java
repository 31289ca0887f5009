package ha.membership.agreement;

import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The failure detector: tracks heartbeats from peers and their acknowledgments. */
final class FailureDetector {
  static final String BAD_DISK = "it cannot write to its state disk (full, read-only or hanging)";

  private static final int MIN_BEATS_PER_LEASE = 3;

  private final AgreementState state;
  private final Map<NodeName, Peer> peers = new LinkedHashMap<>();

  /** The last time at which this node was not a hub, or reached too few nodes for a lease. */
  private MonoTime cutOffAt;

  /** The nodes that this node is fencing. They may lose power at any moment. */
  private SortedSet<NodeName> fenced = Collections.emptySortedSet();

  FailureDetector(AgreementState state) {
    this.state = state;
    this.cutOffAt = state.now;
  }

  /** Evidence that lets a node be declared lost before the detection timeout. */
  enum DownEvidence {
    NOTHING,
    /** The node's fence devices report that it is off. Its lease must still expire. */
    POWER
  }

  /** The known state of another node. */
  static final class Peer {
    final NodeName name;
    Incarnation incarnation = Incarnation.UNKNOWN;
    PeerMessage.@Nullable Beat beat;
    @Nullable MonoTime heardAt;

    /** When the first message from this incarnation arrived. */
    @Nullable MonoTime beganAt;

    /** When two-way contact was last established. */
    @Nullable MonoTime togetherSince;

    /**
     * The send time of the latest heartbeat that the peer echoed, plus {@link Hubs#idleInterval}.
     */
    @Nullable MonoTime anchor;

    /** The newest anchor, kept after a pause: two nodes count their fence turns from it. */
    @Nullable MonoTime lastAnchor;

    /** The send time of the latest heartbeat that was sent and echoed in {@link #anchorTerm}. */
    @Nullable MonoTime termAnchor;

    /** The lease announced in the heartbeat of {@link #termAnchor}. */
    Duration termLease = Duration.ZERO;

    /** The latest expiry of any lease that the peer announced. A newer lease may end earlier. */
    @Nullable MonoTime leasesEnd;

    /** When the last {@link EarlyPowerCheck} of this incarnation was requested. */
    @Nullable MonoTime readAt;

    Term anchorTerm = Term.NONE;
    DownEvidence gone = DownEvidence.NOTHING;
    boolean portClosed;
    boolean saidLost;

    Peer(NodeName name) {
      this.name = name;
    }

    private void begin(Incarnation next) {
      incarnation = next;
      beat = null;
      heardAt = null;
      readAt = null;
      forget();
      gone = DownEvidence.NOTHING;
      saidLost = false;
    }

    void forget() {
      anchor = null;
      termAnchor = null;
    }
  }

  Peer of(NodeName node) {
    return peers.computeIfAbsent(node, Peer::new);
  }

  /** Whether the node's latest heartbeat matches the predicate; false if there is none. */
  boolean reports(NodeName node, Predicate<PeerMessage.Beat> what) {
    PeerMessage.Beat beat = of(node).beat;
    return beat != null && what.test(beat);
  }

  /** The latest heartbeat of each peer whose heartbeats are arriving. */
  List<PeerMessage.Beat> latestHeartbeats() {
    List<PeerMessage.Beat> beats = new ArrayList<>();
    for (Peer peer : peers.values()) {
      if (peer.beat != null && isHeard(peer.name)) {
        beats.add(peer.beat);
      }
    }
    return beats;
  }

  /** Registers a new incarnation of a peer. */
  void began(Peer peer, Incarnation incarnation) {
    peer.begin(incarnation);
    state.othersChanged();
    peer.beganAt = state.now;
    state.heartbeats.sendSoon(peer.name);
  }

  /** Processes a heartbeat. Returns false if it is a duplicate or out of order. */
  boolean heard(Peer peer, PeerMessage.Beat beat) {
    if (peer.beat != null && beat.seq() <= peer.beat.seq()) {
      return false;
    }
    peer.beat = beat;
    peer.heardAt = state.now;
    if (beat.role() != PeerMessage.Role.FREE) {
      // Only a heartbeat that was sent within a term can earn a lease (see noteInTerm).
      peer.leasesEnd = later(peer.leasesEnd, state.now.plus(beat.lease()));
    }
    peer.gone = DownEvidence.NOTHING;
    peer.portClosed = false;
    if (needsAnswer(peer, beat)) {
      state.heartbeats.sendSoon(peer.name);
    }
    PeerMessage.Echo echo = beat.echoes().get(state.self);
    if (echo == null || !echo.incarnation().equals(state.incarnation)) {
      return true;
    }
    HeartbeatSender.Sent mine = state.heartbeats.sent(echo.seq()).orElse(null);
    if (mine == null) {
      return true;
    }
    boolean wasHeard = hearsThisOne(peer);
    peer.anchor = later(peer.anchor, mine.at().plus(state.hubs.idleInterval(peer.name)));
    peer.lastAnchor = peer.anchor;
    if (!wasHeard && hearsThisOne(peer)) {
      isBack(peer);
    }
    TermRole role = state.role;
    if (role.isBound() && beat.term().equals(role.term()) && mine.term().equals(role.term())) {
      noteInTerm(peer, beat, mine);
    }
    return true;
  }

  /**
   * Whether the regular heartbeats would acknowledge this one too late. A peer that has missed a
   * change of the timeouts may have a much shorter lease. Only the node with the longer lease
   * answers, so the answers cannot loop.
   */
  private boolean needsAnswer(Peer peer, PeerMessage.Beat beat) {
    boolean shortLease =
        beat.lease().compareTo(state.settings.lease()) < 0
            && beat.lease().toNanos() < MIN_BEATS_PER_LEASE * state.hubs.interval().toNanos();
    return shortLease
        || (beat.personal().filter(PeerMessage.Personal::asks).isPresent()
            && !state.hubs.watch(peer.name));
  }

  private void isBack(Peer peer) {
    peer.saidLost = false;
    peer.togetherSince = state.now;
    state.heartbeats.sendSoon(peer.name);
    if (isHeldBack(peer)) {
      state.out.add(
          new AgreementEffect.CancelFence(peer.name, peer.incarnation, peer.name + " is back"));
    }
  }

  void fenced(SortedSet<NodeName> nodes) {
    fenced = nodes;
  }

  /** Whether a fence from this node is in progress. */
  boolean isBeingFenced(NodeName node) {
    return fenced.contains(node);
  }

  /** Whether the peer must wait to join, because a power-off for it may be pending. */
  private boolean isHeldBack(Peer peer) {
    boolean fencedBefore = state.power.mayGoOffYet(peer.name) && state.twoNodes.isOther(peer.name);
    return (fenced.contains(peer.name) || fencedBefore)
        && !state.role.isOpenWith(peer.name, peer.incarnation);
  }

  /** Whether the node became reachable so recently that it may not have joined yet. */
  boolean recentlyReturned(NodeName node) {
    Peer peer = of(node);
    return usable(node)
        && peer.togetherSince != null
        && !state.hasElapsed(peer.togetherSince, state.settings.detection());
  }

  private void noteInTerm(Peer peer, PeerMessage.Beat beat, HeartbeatSender.Sent mine) {
    TermRole role = state.role;
    if (role.ledBy(state.self, state.incarnation)) {
      boolean member =
          beat.role() == PeerMessage.Role.JOINED || beat.role() == PeerMessage.Role.FOLLOWING;
      if (member && beat.namesAsLeader(state.self, state.incarnation)) {
        MonoTime former = peer.anchorTerm.equals(role.term()) ? peer.termAnchor : null;
        peer.termAnchor = later(former, mine.at());
        peer.termLease = mine.lease();
        peer.anchorTerm = role.term();
      }
    } else if (role.ledBy(peer.name, peer.incarnation) && beat.leadsWithAuthority()) {
      role.extendLease(mine.at().plus(beat.authority()).min(mine.at().plus(mine.lease())));
    }
  }

  private static MonoTime later(@Nullable MonoTime former, MonoTime next) {
    return former == null ? next : former.max(next);
  }

  /** When the member's lease grant in this term expires. It never exceeds the announced time. */
  Optional<MonoTime> termLeaseEnd(NodeName node) {
    Peer peer = of(node);
    return peer.anchorTerm.equals(state.role.term())
        ? Optional.ofNullable(peer.termAnchor)
            .map(at -> at.plus(peer.termLease).min(at.plus(state.settings.lease())))
        : Optional.empty();
  }

  /** Whether the node's heartbeats arrive, even if the link works in only one direction. */
  boolean isHeard(NodeName node) {
    Peer peer = of(node);
    return peer.heardAt != null
        && (!state.hasElapsed(peer.heardAt, state.settings.detection()) || hearsThisOne(peer));
  }

  /** Whether no heartbeat has arrived from the node for half the detection timeout. */
  boolean isSilent(NodeName node) {
    MonoTime heardAt = node.equals(state.self) ? null : of(node).heardAt;
    return heardAt != null
        && 2 * state.now.since(heardAt).toNanos() >= state.settings.detection().toNanos();
  }

  /** Whether the node has two-way contact with this one and is not held back by a fence. */
  boolean alive(NodeName node) {
    Peer peer = of(node);
    return hearsThisOne(peer) && !isHeldBack(peer);
  }

  private boolean hearsThisOne(Peer peer) {
    return peer.anchor != null
        && !state.hasElapsed(peer.anchor, state.settings.detection())
        && !isGone(peer);
  }

  /** Whether none of the nodes can time out by {@code until}, even without further heartbeats. */
  boolean allAliveUntil(Set<NodeName> nodes, MonoTime until) {
    for (NodeName node : nodes) {
      Peer peer = of(node);
      boolean lasts =
          peer.anchor != null
              && peer.gone == DownEvidence.NOTHING
              && until.before(peer.anchor.plus(state.settings.detection()));
      if (!lasts && !node.equals(state.self)) {
        return false;
      }
    }
    return true;
  }

  /** Whether heartbeats to the node are paused after a recent acknowledgment. */
  boolean isIdle(NodeName node) {
    MonoTime anchor = of(node).anchor;
    return anchor != null && state.now.before(anchor);
  }

  private boolean isGone(Peer peer) {
    return peer.gone != DownEvidence.NOTHING
        && (peer.heardAt == null
            || state.hasElapsed(peer.heardAt, state.hubs.interval().multipliedBy(2)));
  }

  /** The evidence that the node is down, unless a recent heartbeat contradicts it. */
  DownEvidence gone(NodeName node) {
    Peer peer = of(node);
    return isGone(peer) ? peer.gone : DownEvidence.NOTHING;
  }

  /**
   * Whether the node recently reported that it leads with a valid lease, even on a one-way link.
   */
  boolean leads(NodeName node) {
    Peer peer = of(node);
    return reports(node, PeerMessage.Beat::leadsWithAuthority)
        && peer.heardAt != null
        && state.configured(node)
        && !isGone(peer)
        && !state.hasElapsed(peer.heardAt, state.hubs.interval().multipliedBy(3));
  }

  /** Whether the node is alive and can write to its state disk. */
  boolean usable(NodeName node) {
    return alive(node) && reports(node, PeerMessage.Beat::able);
  }

  /** Checks whether this node is cut off from a quorum. */
  void upkeep() {
    TreeSet<NodeName> near = new TreeSet<>();
    near.add(state.self);
    for (Peer peer : peers.values()) {
      if (isIdle(peer.name) && state.hubs.watch(peer.name)) {
        peer.anchor = state.now;
      }
      if (peer.anchor != null && !state.hasElapsed(peer.anchor, state.settings.lease())) {
        near.add(peer.name);
      }
    }
    if (!state.hubs.includeSelf() || !state.hasQuorum(near)) {
      cutOffAt = state.now;
    }
  }

  /**
   * Whether this node has been running and connected long enough to attribute missed heartbeats to
   * a peer, and not to its own pause or isolation.
   */
  boolean canJudge() {
    return state.hasElapsed(state.resumedAt.max(cutOffAt), state.settings.detection());
  }

  /** Two nodes cannot determine which of them is isolated, so the fence race decides. */
  private boolean canJudge(NodeName node) {
    return state.twoNodes.isOther(node)
        ? state.hasElapsed(state.resumedAt, state.settings.detection())
        : canJudge();
  }

  /** Whether the node is unusable and this node has enough evidence to declare it lost. */
  boolean lost(NodeName node) {
    if (usable(node)) {
      return false;
    }
    Peer peer = of(node);
    boolean unable = alive(node) && peer.beat != null && !peer.beat.able();
    boolean begins =
        peer.beganAt != null && !state.hasElapsed(peer.beganAt, state.settings.detection());
    return unable || isGone(peer) || (canJudge(node) && !begins);
  }

  /** Whether the node's last heartbeat reported that it cannot write its state disk. */
  boolean hasBadDisk(NodeName node) {
    PeerMessage.Beat beat = of(node).beat;
    return beat != null && !beat.able();
  }

  /** Describes why the node is considered lost. */
  String lossReason(NodeName node) {
    if (hasBadDisk(node)) {
      return BAD_DISK;
    }
    return switch (gone(node)) {
      case NOTHING ->
          "no heartbeat for "
              + Durations.text(state.settings.detection())
              + (of(node).portClosed ? ", and its cluster port is closed" : "");
      case POWER -> "it sends no heartbeats and is powered off";
    };
  }

  /** Whether the node is healthy and only waits for a fence to finish before it joins. */
  boolean isWaiting(NodeName node) {
    Peer peer = of(node);
    return hearsThisOne(peer) && isHeldBack(peer) && peer.beat != null && peer.beat.able();
  }

  /** Discards all heartbeat acknowledgments, for example after a pause. */
  void resetAll() {
    peers.values().forEach(Peer::forget);
  }

  /** The nodes that have sent a message since this process started. */
  SortedSet<NodeName> knownSenders() {
    SortedSet<NodeName> names = new TreeSet<>();
    for (Peer peer : peers.values()) {
      if (!peer.incarnation.equals(Incarnation.UNKNOWN)) {
        names.add(peer.name);
      }
    }
    return names;
  }

  SortedSet<NodeName> hears() {
    SortedSet<NodeName> heard = new TreeSet<>();
    for (NodeName node : state.others()) {
      if (alive(node)) {
        heard.add(node);
      }
    }
    return heard;
  }

  SortedSet<NodeName> hearsWithSelf() {
    SortedSet<NodeName> heard = hears();
    heard.add(state.self);
    return heard;
  }

  /** Whether all of these peers report two-way contact with each other. */
  boolean hearEachOther(SortedSet<NodeName> nodes) {
    for (NodeName speaker : nodes) {
      if (!reportsContact(speaker, nodes)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the current incarnations of two peers report contact with each other. */
  boolean hearEachOther(NodeName a, NodeName b) {
    return reportsContact(a, b) && reportsContact(b, a);
  }

  private boolean reportsContact(NodeName speaker, SortedSet<NodeName> nodes) {
    PeerMessage.Beat beat = of(speaker).beat;
    if (beat != null && beat.personal().isPresent()) {
      return Collections.disjoint(nodes, beat.personal().get().misses());
    }
    for (NodeName node : nodes) {
      if (!node.equals(speaker) && !reportsContact(speaker, node)) {
        return false;
      }
    }
    return true;
  }

  private boolean reportsContact(NodeName speaker, NodeName of) {
    PeerMessage.Beat beat = of(speaker).beat;
    if (beat != null && beat.personal().isPresent()) {
      // This may refer to an old incarnation, but then the new one reports the speaker missing.
      return !beat.personal().get().misses().contains(of);
    }
    if (beat == null || !beat.hears().contains(of)) {
      return false;
    }
    PeerMessage.Echo echo = beat.echoes().get(of);
    return echo != null && echo.incarnation().equals(of(of).incarnation);
  }

  /** When the lease expires that this node granted by acknowledging the node's heartbeats. */
  Optional<MonoTime> grantedLeaseEnd(NodeName node) {
    Peer peer = of(node);
    if (peer.leasesEnd == null || peer.beat == null) {
      return Optional.empty();
    }
    // Allow for clock drift. A quarter of a heartbeat is about 100 times the expected drift.
    Duration slack = state.settings.heartbeat().dividedBy(4);
    return Optional.of(peer.leasesEnd.plus(slack));
  }
}
