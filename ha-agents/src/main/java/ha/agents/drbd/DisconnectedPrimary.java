package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.ClusterView.Facts;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A promoted replica that does not reach all others. DRBD's fence-peer handler has the cluster note
 * who is behind, and lets the writing go on. Here it is seen to where there is no such handler, or
 * where it has given up or was killed: DRBD does not ask again, and would hold all writes back
 * until the other one is there again.
 */
final class DisconnectedPrimary {
  private final ClusterView cluster;

  /** What was declared since the connection was lost, so that it is declared once. */
  private final Map<ResourceId, OutdatedPeers> declared = new ConcurrentHashMap<>();

  DisconnectedPrimary(ClusterView cluster) {
    this.cluster = cluster;
  }

  /**
   * @param facts as they were before the state was looked at
   */
  void see(AgentCall call, Drbd drbd, Facts facts, DrbdState state) throws InterruptedException {
    if (!state.isPrimary() || state.isConnected()) {
      declared.remove(call.resource());
      return;
    }
    DrbdPeers peers = DrbdPeers.of(facts, call, drbd.configuration(state));
    boolean held = state.isHeldByFencing();
    SortedSet<NodeName> away = peers.away(state);
    if (!peers.areKnown() || (!held && (away.isEmpty() || peers.configuration().asksCluster()))) {
      return;
    }
    // A managed volume has one peer and a handler. If drbdadm was too slow to name the peer, a mark
    // could hit a node without a replica, and would never be lifted.
    if (away.size() > 1
        && peers.configuration().equals(DrbdConf.UNKNOWN)
        && cluster.record().volume(new ResourceId(call.resource().base())).isPresent()) {
      return;
    }
    boolean allBehind =
        declared
            .computeIfAbsent(
                call.resource(), r -> new OutdatedPeers(cluster, state.resource(), call.clock()))
            .refusal(away)
            .isEmpty();
    if (held && allBehind) {
      drbd.admin("resume-io");
    }
  }
}
