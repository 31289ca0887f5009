package ha.membership.agreement;

import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.definition.DetectionBounds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Which pairs of nodes watch each other, with a beat each {@link #interval}: those with a hub in
 * them. The other pairs rest between their beats, the longer the more nodes there are. Only a hub
 * calls others lost or proposes a term. Leases do not depend on any of this: they count from beats
 * that were answered, however seldom.
 *
 * <pre>
 * a node is a hub  when
 * always           there are at most five nodes, or two voters, or a daemon of an older format
 * as leader        it proposes or leads, led the last term, or is named as the successor
 * as deputy        it is one of the first two by name of those that it hears and that could lead
 * at last          it hears a quorum and nobody proposes a term: after one detection time for each
 *                  node before it
 * </pre>
 */
final class Hubs {
  private static final int DEPUTIES = 2;

  /** As the usual heartbeat is of the usual lease. */
  private static final int BEATS_PER_LEASE = 8;

  /** What is committed, and who leaves, is told by beats. */
  private static final Duration LONGEST_INTERVAL = Duration.ofMillis(500);

  private final AgreementState state;
  private boolean all = true;
  private List<NodeName> deputies = List.of();
  private boolean overdue;
  private Duration stretched = Duration.ZERO;

  /** The last moment at which this node had a place in a term, or could not hope for one. */
  private MonoTime contentAt;

  Hubs(AgreementState state) {
    this.state = state;
    this.contentAt = state.now;
  }

  /** What the passing of time makes of this node. */
  void upkeep() {
    all =
        state.electorate().nodes().size() <= ClusterSettings.FEW_NODES
            || state.two.other().isPresent();
    if (all) {
      return;
    }
    List<PeerMessage.Beat> beats = state.peers.beatsOfHeard();
    all = anyIsOld(beats);
    if (all) {
      return;
    }
    stretched = stretched(beats);
    SortedSet<NodeName> heard = state.peers.hearsWithSelf();
    List<NodeName> inLine = heard.stream().filter(this::couldLead).toList();
    deputies = inLine.subList(0, Math.min(DEPUTIES, inLine.size()));
    // More hubs would only add to the load for which a proposal does not get on.
    if (!state.role.free()
        || heard.stream().anyMatch(this::proposes)
        || state.election.lacksQuorum(heard).isPresent()) {
      contentAt = state.now;
    }
    int place = inLine.indexOf(state.self);
    overdue = place > 0 && state.past(contentAt, state.settings.detection().multipliedBy(place));
  }

  private boolean proposes(NodeName node) {
    return state.peers.says(node, beat -> beat.role() == PeerMessage.Role.PROPOSING);
  }

  private boolean anyIsOld(List<PeerMessage.Beat> beats) {
    return state.formats.own().knows() < Build.HUBS
        || beats.stream().anyMatch(beat -> Formats.of(beat).knows() < Build.HUBS);
  }

  private boolean couldLead(NodeName node) {
    PeerMessage.Beat beat = state.peers.of(node).beat;
    boolean willing = beat == null ? state.fit() : beat.able() && !beat.leaving();
    return willing && state.configured(node) && !state.electorate().isWitness(node);
  }

  /** Whether every node is one, so that one beat does for all. */
  boolean areAll() {
    return all;
  }

  /**
   * Between two beats of nodes that watch each other: a heartbeat, and among many nodes more if
   * even the shortest lease that the definitions allow has room for it.
   */
  Duration interval() {
    return all ? state.settings.heartbeat() : stretched;
  }

  /** Among many nodes: that of one that has these definitions and has heard of no shorter lease. */
  Duration longestInterval() {
    return stretched(List.of());
  }

  /** A node that was away may go by a shorter lease than the definitions have now. */
  private Duration stretched(List<PeerMessage.Beat> beats) {
    ClusterSettings settings = state.settings;
    long shortest =
        Math.min(
            settings.lease().toNanos(),
            DetectionBounds.leaseOf(settings.range().least()).toNanos());
    for (PeerMessage.Beat beat : beats) {
      shortest = Math.min(shortest, beat.lease().toNanos());
    }
    long room = Math.min(shortest / BEATS_PER_LEASE, LONGEST_INTERVAL.toNanos());
    return Duration.ofNanos(Math.max(settings.heartbeat().toNanos(), room));
  }

  boolean includeSelf() {
    return all
        || overdue
        || state.election.isNominated()
        || state.role.leads()
        || deputies.contains(state.self)
        || state.journal.tailMembership().leader().equals(Optional.of(state.self));
  }

  /** Whether a node is one, by its own word. */
  boolean include(NodeName node) {
    if (node.equals(state.self)) {
      return includeSelf();
    }
    PeerMessage.Beat beat = state.peers.of(node).beat;
    return beat != null && beat.personal().map(PeerMessage.Personal::hub).orElse(true);
  }

  /** Whether this node and that one are to hear each other each interval. */
  boolean watch(NodeName node) {
    return includeSelf() || include(node) || deputies.contains(node);
  }

  /** For how long after an answered beat this node asks that one no more. */
  Duration rest(NodeName node) {
    if (watch(node)) {
      return Duration.ZERO;
    }
    int nodes = state.electorate().nodes().size();
    // Pairs that met at the same moment are not to speak at the same moments ever after.
    int pair = state.self.value().hashCode() + node.value().hashCode();
    return state.settings.heartbeat().multipliedBy(nodes + Math.floorMod(31 * pair, 2 * nodes));
  }
}
