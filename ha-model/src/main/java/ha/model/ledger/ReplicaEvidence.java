package ha.model.ledger;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The node attributes by which agents confirm that a marked replica has every write. An agent reads
 * the mark's epoch before it queries DRBD, so a confirmation is always newer than its mark.
 */
public final class ReplicaEvidence {
  private ReplicaEvidence() {}

  /** The attribute in which a node confirms its own replica. Its value is the epoch. */
  public static String ownAttribute(ResourceId resource) {
    return "replica-" + resource.base();
  }

  /** The attribute in which a node confirms other replicas. See {@link #peersValue}. */
  public static String peersAttribute(ResourceId resource) {
    return "synced-peers-" + resource.base();
  }

  public static Optional<String> peersValue(SortedMap<NodeName, Long> epochs) {
    return Optional.of(
            epochs.entrySet().stream()
                .map(peer -> word(peer.getKey(), peer.getValue()))
                .collect(Collectors.joining(" ")))
        .filter(value -> !value.isEmpty());
  }

  public static boolean isConfirmedByOwnNode(ReplicaBehind mark, ClusterRecord record) {
    Map<String, String> own =
        record.attributes().getOrDefault(mark.node(), Collections.emptySortedMap());
    return Long.toString(mark.epoch()).equals(own.get(ownAttribute(mark.resource())));
  }

  public static boolean isConfirmedByPeer(ReplicaBehind mark, ClusterRecord record) {
    return record.attributes().values().stream()
        .map(values -> values.getOrDefault(peersAttribute(mark.resource()), ""))
        .anyMatch(value -> List.of(value.split(" ")).contains(word(mark.node(), mark.epoch())));
  }

  private static String word(NodeName node, long epoch) {
    return node + "=" + epoch;
  }
}
