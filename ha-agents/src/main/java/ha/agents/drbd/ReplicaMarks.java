package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdState;
import ha.model.NodeName;
import ha.model.ledger.OutdatedCause;
import ha.model.ledger.ReplicaEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sets and confirms the outdated marks of one resource, as {@link MarkingRule} decides. Create it
 * before querying DRBD, so that the state is newer than the marks that it confirms.
 */
final class ReplicaMarks {
  private static final Duration RETRY = Duration.ofMillis(500);

  private final ClusterView cluster;
  private final AgentCall call;
  private final Drbd drbd;
  private final SortedMap<NodeName, Long> epochs;

  ReplicaMarks(ClusterView cluster, AgentCall call, Drbd drbd) {
    this.cluster = cluster;
    this.call = call;
    this.drbd = drbd;
    this.epochs = cluster.outdatedReplicas(call.resource());
  }

  /**
   * Marks the local replica if it may have missed a write that nobody recorded. DRBD keeps
   * acknowledging writes when one disk fails, and both nodes can crash before an agent notices
   * that. Attaching the disk erases the only trace, so the mark must be committed first.
   */
  AgentResult beforeAttach() throws InterruptedException {
    boolean peerMarked = epochs.keySet().stream().anyMatch(node -> !node.equals(call.node()));
    // No write can bypass the disk while it is the only current one.
    boolean uncertain =
        drbd.metadata()
            .map(all ->
                all.stream().anyMatch(one -> one.inUse() && (one.bitmap() == 0 || !peerMarked)))
            // One unreadable disk hides the metadata of the others, which would still be attached.
            .orElse(!peerMarked || drbd.hasSeveralDisks());
    if (!uncertain || drbd.isSingle() || isOnlyReplicaInCluster()) {
      return AgentResult.OK;
    }
    Optional<String> refusal;
    do {
      refusal = mark(call.node(), OutdatedCause.UNCLEAN_STOP);
    } while (refusal.isPresent() && call.pause(RETRY));
    return refusal.<AgentResult>map(AgentResult::failed).orElse(AgentResult.OK);
  }

  boolean exist() {
    return !epochs.isEmpty();
  }

  /** A peer outside the cluster has no agent, so it could never confirm a mark. */
  private boolean isOnlyReplicaInCluster() throws InterruptedException {
    Set<String> hosts = drbd.configuration().hosts();
    return cluster.facts().nodes().keySet().stream()
        .filter(node -> hosts.contains(node.value()))
        .toList()
        .equals(List.of(call.node()));
  }

  /** Marks the peers that would miss the first write. Returns the reason if promotion is unsafe. */
  Optional<String> beforePromotion(DrbdState state, DrbdPeers peers) {
    if (epochs.containsKey(call.node())) {
      confirm(rule(state, peers));
      return Optional.of("the replica is marked as outdated; see 'hactl drbd status'");
    }
    if (!state.isInSync() && !peers.areKnown()) {
      return Optional.of("the replicas are not in sync, and the cluster did not respond");
    }
    // Existing marks are renewed, because the leader may be about to lift them.
    return rule(state, peers).outdatedPeers(true).entrySet().stream()
        .flatMap(peer -> mark(peer.getKey(), peer.getValue()).stream())
        .findFirst();
  }

  /** Confirms current replicas, and sets missing marks. The next monitor retries a failure. */
  void update(DrbdState state, DrbdPeers peers) {
    MarkingRule rule = rule(state, peers);
    confirm(rule);
    rule.outdatedPeers(state.isPrimary() && !state.isHeldByFencing())
        .forEach((node, cause) -> {
          if (!cluster.outdatedReplicas(call.resource()).containsKey(node)) {
            var _ = mark(node, cause);
          }
        });
  }

  /** Copies the local mark to DRBD's metadata, where it survives the loss of the cluster state. */
  void outdateDisk(DrbdState state, DrbdPeers peers) throws InterruptedException {
    // Read again: an administrator may just have accepted this replica.
    var marked = cluster.outdatedReplicas(call.resource()).keySet();
    boolean betterPeer =
        peers.missing(state).keySet().stream()
            .anyMatch(node -> peers.present().contains(node) && !marked.contains(node));
    if (marked.contains(call.node()) && betterPeer && !state.isPrimary() && state.isConsistent()) {
      drbd.adminBriefly(DrbdAction.OUTDATE);
    }
  }

  private void confirm(MarkingRule rule) {
    SortedMap<NodeName, Long> confirmed = new TreeMap<>(epochs);
    confirmed.keySet().retainAll(rule.current());
    Optional<String> own = Optional.ofNullable(confirmed.remove(call.node())).map(String::valueOf);
    call.attributes().set(ReplicaEvidence.ownAttribute(call.resource()), own);
    call.attributes()
        .set(
            ReplicaEvidence.peersAttribute(call.resource()), ReplicaEvidence.peersValue(confirmed));
  }

  private MarkingRule rule(DrbdState state, DrbdPeers peers) {
    return new MarkingRule(state, peers, epochs.keySet());
  }

  private Optional<String> mark(NodeName node, OutdatedCause cause) {
    return cluster
        .markOutdated(drbd.name(), node, cause)
        .map(why -> "could not mark the replica on " + node + " as outdated: " + why);
  }
}
