package ha.core.controller.state;

import ha.api.Replica;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Whether a replica could continue without its peer. Later values are better. */
public enum ReplicaFitness {
  /** Its disk hangs, is detached or lacks writes. */
  UNFIT,
  UNKNOWN,
  FIT;

  public static ReplicaFitness of(ClusterRecord record, ResourceId volume, NodeName node) {
    if (record.override(ReplicaBehind.key(volume, node)).isPresent()) {
      return UNFIT;
    }
    return Replica.of(record.attributes(), volume, node).map(ReplicaFitness::of).orElse(UNKNOWN);
  }

  /** DRBD's tools can block on a hanging disk before the stall is reported. */
  private static ReplicaFitness of(Replica replica) {
    if (replica.hasHangingDisk()) {
      return UNFIT;
    }
    if (replica.anyDiskIs("Unknown")) {
      return UNKNOWN;
    }
    return Replica.isHealthyDisk(replica.disk()) ? FIT : UNFIT;
  }

  /**
   * The sum over a node's replicas: 2 for an unfit one, and 1 for an unknown one. Of two servers,
   * the one with the lower sum can run more VMs after it has fenced the other one.
   */
  public static int defects(ClusterRecord record, NodeName node) {
    Map<String, ReplicaFitness> replicas = new TreeMap<>();
    record
        .attributes()
        .getOrDefault(node, Collections.emptySortedMap())
        .forEach((name, words) -> {
          if (name.startsWith(Replica.PREFIX)) {
            replicas.put(name.substring(Replica.PREFIX.length()), of(Replica.read(node, words)));
          }
        });
    for (ClusterRecord.OverrideFact fact : record.overrides()) {
      if (fact.override() instanceof ReplicaBehind mark && mark.node().equals(node)) {
        replicas.put(mark.resource().base(), UNFIT);
      }
    }
    return replicas.values().stream().mapToInt(ReplicaFitness::defects).sum();
  }

  private int defects() {
    return switch (this) {
      case UNFIT -> 2;
      case UNKNOWN -> 1;
      case FIT -> 0;
    };
  }
}
