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
 * Replicas that are stopped while the one here is promoted. The cluster notes that they are behind
 * before anything is written, whatever {@code drbd.conf} says of a fence-peer handler.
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

  /** Why the replica here must not be written yet; empty once all of them are on record. */
  Optional<String> refusal(Set<NodeName> idle) {
    Optional<String> refusal = Optional.empty();
    for (NodeName node : idle) {
      Optional<Long> epoch = epochs.getOrDefault(node, Optional.empty());
      Declaration declared = declare(node, epoch);
      if (epoch.isEmpty() && declared.epoch().isPresent()) {
        // Taken and on record by now; whether the other replica can do harm is the next answer.
        declared = declare(node, declared.epoch());
      }
      epochs.put(node, declared.epoch());
      if (refusal.isEmpty() && !declared.inForce()) {
        // It may take long until a lost node is off; the others go on record all the same.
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
