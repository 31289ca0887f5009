package ha.agents.drbd;

import ha.agents.ClusterView;
import ha.agents.ClusterView.Declaration;
import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Has the cluster mark stopped replicas as outdated before the local replica is written to. This
 * does not depend on a fence-peer handler in {@code drbd.conf}.
 */
final class OutdatedPeers {
  private final ClusterView cluster;
  private final String device;
  private final MonoClock clock;
  private final MonoTime began;
  private final TreeMap<NodeName, Optional<Long>> epochs = new TreeMap<>();

  /**
   * @param device DRBD's name of the resource
   */
  OutdatedPeers(ClusterView cluster, String device, MonoClock clock) {
    this.cluster = cluster;
    this.device = device;
    this.clock = clock;
    this.began = clock.now();
  }

  /** The reason why local writes must still wait; empty once all marks are in effect. */
  Optional<String> refusal(Set<NodeName> idle) {
    Optional<String> refusal = Optional.empty();
    for (NodeName node : idle) {
      Optional<Long> epoch = epochs.getOrDefault(node, Optional.empty());
      Declaration declared = declare(node, epoch);
      if (epoch.isEmpty() && declared.epoch().isPresent()) {
        // The mark is committed. Ask again to learn whether the other replica is harmless.
        declared = declare(node, declared.epoch());
      }
      epochs.put(node, declared.epoch());
      if (refusal.isEmpty() && !declared.inForce()) {
        // Fencing a lost node can take a long time, so continue to mark the other nodes.
        refusal =
            Optional.of(
                "the replica on "
                    + node
                    + " is stopped, and could not be marked as outdated: "
                    + declared.text());
      }
    }
    return refusal;
  }

  private Declaration declare(NodeName node, Optional<Long> epoch) {
    Duration asking = clock.now().since(began);
    return cluster.declareBehind(device, node, epoch, asking);
  }
}
