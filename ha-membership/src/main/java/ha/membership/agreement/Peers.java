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

/** Who is heard, and who hears this node. */
final class Peers {
  static final String BAD_DISK = "it cannot write to its state disk (full, read-only or hanging)";

  private final AgreementState state;
  private final Map<NodeName, Peer> peers = new LinkedHashMap<>();

  /** The last moment at which too few were watched and heard to hold a lease by. */
  private MonoTime cutOffAt;

  /** Those that a device may switch off at any moment, by an order from here. */
  private SortedSet<NodeName> fenced = Collections.emptySortedSet();

  Peers(AgreementState state) {
    this.state = state;
    this.cutOffAt = state.now;
  }

  /** What says that a silent node need not be waited for. */
  enum Gone {
    NOTHING,
    /** Its fence devices say that it is off. Its lease is waited for all the same. */
    POWER
  }

  /** One other node, as far as this one knows. */
  static final class Peer {
    final NodeName name;
    Incarnation incarnation = Incarnation.UNKNOWN;
    PeerMessage.@Nullable Beat beat;
    @Nullable MonoTime heardAt;

    /** When this life of it first showed itself. */
    @Nullable MonoTime beganAt;

    /** When this node and the peer began to hear each other. */
    @Nullable MonoTime togetherSince;

    /** When the newest beat of this node was sent that the peer has echoed, plus their rest. */
    @Nullable MonoTime anchor;

    /** The newest anchor, kept after a pause: two nodes count their fence turns from it. */
    @Nullable MonoTime lastAnchor;

    /** The same without a rest, for beats sent and echoed as members of {@link #anchorTerm}. */
    @Nullable MonoTime termAnchor;

    /** The lease that this beat said. */
    Duration termLease = Duration.ZERO;

    /** When the leases end that its beats said; the newest may have said a shorter one. */
    @Nullable MonoTime leasesEnd;

    /** When the last {@link EarlyReading} of this life was asked for. */
    @Nullable MonoTime readAt;

    Term anchorTerm = Term.NONE;
    Gone gone = Gone.NOTHING;
    boolean portClosed;
    boolean saidLost;

    Peer(NodeName name) {
      this.name = name;
    }

    private void begin(Incarnation life) {
      incarnation = life;
      beat = null;
      heardAt = null;
      readAt = null;
      forget();
      gone = Gone.NOTHING;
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

  /** Whether a node's newest beat is like that; false if there is none. */
  boolean says(NodeName node, Predicate<PeerMessage.Beat> what) {
    PeerMessage.Beat beat = of(node).beat;
    return beat != null && what.test(beat);
  }

  /** The newest beat of each that is heard. */
  List<PeerMessage.Beat> beatsOfHeard() {
    List<PeerMessage.Beat> beats = new ArrayList<>();
    for (Peer peer : peers.values()) {
      if (peer.beat != null && isHeard(peer.name)) {
        beats.add(peer.beat);
      }
    }
    return beats;
  }

  /** A new life of a node shows itself. */
  void began(Peer peer, Incarnation life) {
    peer.begin(life);
    state.othersChanged();
    peer.beganAt = state.now;
    state.beats.owe(peer.name);
  }

  /** Takes a beat in; false if it is not newer than what is known. */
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
    peer.gone = Gone.NOTHING;
    peer.portClosed = false;
    if (beat.personal().filter(PeerMessage.Personal::asks).isPresent()
        && !state.hubs.watch(peer.name)) {
      state.beats.owe(peer.name);
    }
    PeerMessage.Echo echo = beat.echoes().get(state.self);
    if (echo == null || !echo.incarnation().equals(state.incarnation)) {
      return true;
    }
    Beats.Sent mine = state.beats.sent(echo.seq()).orElse(null);
    if (mine == null) {
      return true;
    }
    boolean wasHeard = hearsThisOne(peer);
    peer.anchor = later(peer.anchor, mine.at().plus(state.hubs.rest(peer.name)));
    peer.lastAnchor = peer.anchor;
    if (!wasHeard && hearsThisOne(peer)) {
      isBack(peer);
    }
    TermRole role = state.role;
    if (role.bound() && beat.term().equals(role.term()) && mine.term().equals(role.term())) {
      noteInTerm(peer, beat, mine);
    }
    return true;
  }

  private void isBack(Peer peer) {
    peer.saidLost = false;
    peer.togetherSince = state.now;
    state.beats.owe(peer.name);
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

  /** Whether it may be switched off at any moment: it is let in when that is over. */
  private boolean isHeldBack(Peer peer) {
    boolean fencedBefore = state.power.mayGoOffYet(peer.name) && state.two.isOther(peer.name);
    return (fenced.contains(peer.name) || fencedBefore)
        && !state.role.isOpenWith(peer.name, peer.incarnation);
  }

  /** Whether it was silent and is heard again, and there was little time yet to let it in. */
  boolean isBackLately(NodeName node) {
    Peer peer = of(node);
    return usable(node)
        && peer.togetherSince != null
        && !state.past(peer.togetherSince, state.settings.detection());
  }

  private void noteInTerm(Peer peer, PeerMessage.Beat beat, Beats.Sent mine) {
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

  /**
   * When the lease ends that this member has given in the present term: the one it was asked for.
   */
  Optional<MonoTime> termLeaseEnd(NodeName node) {
    Peer peer = of(node);
    return peer.anchorTerm.equals(state.role.term())
        ? Optional.ofNullable(peer.termAnchor)
            .map(at -> at.plus(peer.termLease).min(at.plus(state.settings.lease())))
        : Optional.empty();
  }

  /** Whether its beats come, even if it does not hear this node. */
  boolean isHeard(NodeName node) {
    Peer peer = of(node);
    return peer.heardAt != null
        && (!state.past(peer.heardAt, state.settings.detection()) || hearsThisOne(peer));
  }

  /** Whether nothing has come from a node for half the detection. */
  boolean isSilent(NodeName node) {
    MonoTime heardAt = node.equals(state.self) ? null : of(node).heardAt;
    return heardAt != null
        && 2 * state.now.since(heardAt).toNanos() >= state.settings.detection().toNanos();
  }

  /** Whether node and this one hear each other, and can count on that. */
  boolean alive(NodeName node) {
    Peer peer = of(node);
    return hearsThisOne(peer) && !isHeldBack(peer);
  }

  private boolean hearsThisOne(Peer peer) {
    return peer.anchor != null
        && !state.past(peer.anchor, state.settings.detection())
        && !isGone(peer);
  }

  /** Whether none of these can be lost until then, if no word comes. */
  boolean allLast(Set<NodeName> nodes, MonoTime until) {
    for (NodeName node : nodes) {
      Peer peer = of(node);
      boolean lasts =
          peer.anchor != null
              && peer.gone == Gone.NOTHING
              && until.before(peer.anchor.plus(state.settings.detection()));
      if (!lasts && !node.equals(state.self)) {
        return false;
      }
    }
    return true;
  }

  /** Whether it has answered so lately that it need not be asked yet. */
  boolean rests(NodeName node) {
    MonoTime anchor = of(node).anchor;
    return anchor != null && state.now.before(anchor);
  }

  private boolean isGone(Peer peer) {
    return peer.gone != Gone.NOTHING
        && (peer.heardAt == null
            || state.past(peer.heardAt, state.hubs.interval().multipliedBy(2)));
  }

  /** What says that a node is gone, if nothing speaks against it. */
  Gone gone(NodeName node) {
    Peer peer = of(node);
    return isGone(peer) ? peer.gone : Gone.NOTHING;
  }

  /** Whether a node was just heard to lead with authority, even if it does not hear this one. */
  boolean leads(NodeName node) {
    Peer peer = of(node);
    return says(node, PeerMessage.Beat::leadsWithAuthority)
        && peer.heardAt != null
        && state.configured(node)
        && !isGone(peer)
        && !state.past(peer.heardAt, state.hubs.interval().multipliedBy(3));
  }

  /** Alive, and able to take part. */
  boolean usable(NodeName node) {
    return alive(node) && says(node, PeerMessage.Beat::able);
  }

  /** What the passing of time says of this node's own links. */
  void upkeep() {
    TreeSet<NodeName> near = new TreeSet<>();
    near.add(state.self);
    for (Peer peer : peers.values()) {
      if (rests(peer.name) && state.hubs.watch(peer.name)) {
        peer.anchor = state.now;
      }
      if (peer.anchor != null && !state.past(peer.anchor, state.settings.lease())) {
        near.add(peer.name);
      }
    }
    if (!state.hubs.includeSelf() || !state.hasQuorum(near)) {
      cutOffAt = state.now;
    }
  }

  /**
   * Whether this node was awake and in touch for long enough to judge others by what it hears, and
   * not itself by what it does not.
   */
  boolean canJudge() {
    return state.past(state.resumedAt.max(cutOffAt), state.settings.detection());
  }

  /** Of two nodes each has only the other to hear; there the fence race decides. */
  private boolean canJudge(NodeName node) {
    return state.two.isOther(node)
        ? state.past(state.resumedAt, state.settings.detection())
        : canJudge();
  }

  /** Not usable, and this node is in a position to know. */
  boolean lost(NodeName node) {
    if (usable(node)) {
      return false;
    }
    Peer peer = of(node);
    boolean unable = alive(node) && peer.beat != null && !peer.beat.able();
    boolean begins = peer.beganAt != null && !state.past(peer.beganAt, state.settings.detection());
    return unable || isGone(peer) || (canJudge(node) && !begins);
  }

  /** Whether the node's last heartbeat reported that it cannot write its state disk. */
  boolean hasBadDisk(NodeName node) {
    PeerMessage.Beat beat = of(node).beat;
    return beat != null && !beat.able();
  }

  /** How this node knows that one is lost, in words. */
  String howLost(NodeName node) {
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

  /** Whether a node is there and well, and only waits outside for the end of a fence. */
  boolean isWaiting(NodeName node) {
    Peer peer = of(node);
    return hearsThisOne(peer) && isHeldBack(peer) && peer.beat != null && peer.beat.able();
  }

  /** After a pause everybody has to be heard anew. */
  void forgetAll() {
    peers.values().forEach(Peer::forget);
  }

  /** The nodes that were heard at all since this process began. */
  SortedSet<NodeName> heardOf() {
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

  /** Whether all of these other nodes say that they hear each other. */
  boolean hearEachOther(SortedSet<NodeName> nodes) {
    for (NodeName speaker : nodes) {
      if (!saysItHears(speaker, nodes)) {
        return false;
      }
    }
    return true;
  }

  /** Whether two other nodes say that they hear each other in their present lives. */
  boolean hearEachOther(NodeName a, NodeName b) {
    return saysItHears(a, b) && saysItHears(b, a);
  }

  private boolean saysItHears(NodeName speaker, SortedSet<NodeName> nodes) {
    PeerMessage.Beat beat = of(speaker).beat;
    if (beat != null && beat.personal().isPresent()) {
      return Collections.disjoint(nodes, beat.personal().get().misses());
    }
    for (NodeName node : nodes) {
      if (!node.equals(speaker) && !saysItHears(speaker, node)) {
        return false;
      }
    }
    return true;
  }

  private boolean saysItHears(NodeName speaker, NodeName of) {
    PeerMessage.Beat beat = of(speaker).beat;
    if (beat != null && beat.personal().isPresent()) {
      // Of a former life it may be wrong; but then the present one says that it misses the speaker.
      return !beat.personal().get().misses().contains(of);
    }
    if (beat == null || !beat.hears().contains(of)) {
      return false;
    }
    PeerMessage.Echo echo = beat.echoes().get(of);
    return echo != null && echo.incarnation().equals(of(of).incarnation);
  }

  /** Until when {@code node} may act because this node answered its beats. */
  Optional<MonoTime> leaseGiven(NodeName node) {
    Peer peer = of(node);
    if (peer.leasesEnd == null || peer.beat == null) {
      return Optional.empty();
    }
    // Clocks run apart a little; a quarter of a heartbeat is a hundred times what they do.
    Duration slack = state.settings.heartbeat().dividedBy(4);
    return Optional.of(peer.leasesEnd.plus(slack));
  }
}
