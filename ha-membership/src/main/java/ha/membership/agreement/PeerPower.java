package ha.membership.agreement;

import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.Meta.NodeIncarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes sure that a fenced node is powered on again. If the fencing node dies midway and no quorum
 * remains, no other node would do that. So a node stores which peers it may have powered off, and
 * its next incarnation powers them on.
 */
final class PeerPower {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final AgreementState state;

  /** Peers that a previous run of the daemon may have left off. Excludes current fence targets. */
  private final List<NodeIncarnation> left;

  private Optional<NodeIncarnation> asked = Optional.empty();
  private MonoTime next;
  private Duration pause = FIRST_PAUSE;

  PeerPower(AgreementState state) {
    this.state = state;
    this.left = new ArrayList<>(state.meta.fencing());
    this.next = state.now;
  }

  /**
   * Records the target on disk, then fences it. Used in two-node clusters.
   *
   * @param order evaluated after the write; empty if the fence is no longer needed
   */
  void fence(NodeIncarnation target, Supplier<Optional<AgreementEffect.FencePeer>> order) {
    note(List.of(target), () -> order.get().ifPresent(state.out::add));
  }

  /**
   * Records the targets of the leader's fences. These fences do not wait for the write: a target
   * may still be a member, and a leader with a hanging disk must be able to fence it.
   */
  void inProgress(Set<NodeName> nodes) {
    note(
        nodes.stream().map(n -> new NodeIncarnation(n, state.latestIncarnation(n))).toList(),
        () -> {});
  }

  private void note(List<NodeIncarnation> targets, Runnable then) {
    targets.forEach(target -> left.removeIf(of(target.node())));
    List<NodeIncarnation> all = new ArrayList<>(state.meta.fencing());
    targets.forEach(target -> all.removeIf(of(target.node())));
    all.addAll(targets);
    boolean noted = state.meta.fencing().containsAll(targets);
    if (noted && state.disk.durableMeta().fencing().containsAll(targets)) {
      then.run();
    } else {
      state.saveMeta(state.meta.withFencing(all), then);
    }
  }

  /** Clears the records of members, unless a previous run's power-off may still be pending. */
  void opened(Set<NodeName> members) {
    settled(node -> members.contains(node) && !isLeft(node));
  }

  private boolean isLeft(NodeName node) {
    return left.stream().anyMatch(of(node));
  }

  /** Whether a power-off that the previous daemon sent to that node may still take effect. */
  boolean mayGoOffYet(NodeName node) {
    return !left.isEmpty() && isLeft(node) && !nothingIsLate();
  }

  private boolean nothingIsLate() {
    return state.hasElapsed(state.incarnationStart, Turns.LATENESS);
  }

  /** Leaves the node off: the administrator who confirmed it off may be working on it. */
  void vouched(NodeName node) {
    settled(node::equals);
  }

  void restored(AgreementEvent.PowerRestored event) {
    if (asked.filter(of(event.node())).isPresent()) {
      asked = Optional.empty();
      next = state.now.plus(pause);
      Duration doubled = pause.multipliedBy(2);
      pause = doubled.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : doubled;
    }
    if (!event.later() && !mayGoOffYet(event.node())) {
      settled(event.node()::equals);
    }
  }

  private void settled(Predicate<NodeName> nodes) {
    List<NodeIncarnation> open =
        state.meta.fencing().stream().filter(peer -> !nodes.test(peer.node())).toList();
    left.removeIf(peer -> nodes.test(peer.node()));
    if (!open.equals(state.meta.fencing())) {
      state.saveMeta(state.meta.withFencing(open), () -> {});
    }
  }

  void upkeep() {
    boolean open = state.role.open();
    boolean leaderSeesToIt = open && state.electorate().otherOfTwo(state.self).isEmpty();
    if (open && !left.isEmpty() && nothingIsLate()) {
      List<NodeName> members =
          left.stream()
              .map(NodeIncarnation::node)
              .filter(n -> state.role.members().containsKey(n))
              .toList();
      settled(members::contains);
      if (leaderSeesToIt) {
        left.clear();
      }
    }
    if (leaderSeesToIt && !state.meta.fencing().isEmpty()) {
      settled(this::isHandledByCluster);
    }
    boolean listened = state.hasElapsed(state.resumedAt, state.settings.detection());
    if (asked.isPresent()
        || state.now.before(next)
        || !listened
        || leaderSeesToIt
        || left.isEmpty()) {
      return;
    }
    asked =
        left.stream()
            .filter(peer -> !state.detector.usable(peer.node()) && !mayBeKeptOff(peer.node()))
            .findFirst();
    asked.ifPresent(peer -> {
      // Rotate the list, so that a node that cannot be powered on does not block the others.
      left.remove(peer);
      left.add(peer);
      state.out.add(
          new AgreementEffect.RestorePeer(peer.node(), peer.incarnation(), state.log.pending()));
    });
  }

  /** The cluster state knows whether a fenced node is to be powered on. */
  private boolean isHandledByCluster(NodeName node) {
    MembershipRecord membership = state.log.committedMembership();
    return !state.detector.isBeingFenced(node)
        && !isLeft(node)
        && membership.isOneOf(node, membership.newest(node), Standing.FENCED);
  }

  /**
   * Whether a quorum may have recorded, without this node, that {@code target} must stay off. Any
   * other node may be part of it, including one that this node has fenced, unless its heartbeats
   * show that its log is not ahead.
   */
  private boolean mayBeKeptOff(NodeName target) {
    SortedSet<NodeName> others = state.electorate().voters();
    others.remove(state.self);
    others.remove(target);
    others.removeIf(node ->
        state.detector.isHeard(node)
            && state.detector.reports(
                node, beat -> beat.position().compareTo(state.log.last()) <= 0));
    return state.electorate().hasQuorum(others, _ -> false);
  }

  private static Predicate<NodeIncarnation> of(NodeName node) {
    return peer -> peer.node().equals(node);
  }
}
