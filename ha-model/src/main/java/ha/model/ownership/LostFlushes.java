package ha.model.ownership;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A node's report that a crash can lose the flushed writes of a VM or a file system (safety rule
 * S15).
 *
 * @param cause includes the fix
 */
public record LostFlushes(ResourceId resource, String cause) {
  private static final String PREFIX = "#lost-flushes/";

  /** The node attribute whose value is the cause. */
  public static String attribute(ResourceId resource) {
    return PREFIX + resource.base();
  }

  /** The reports of one node. */
  public static List<LostFlushes> on(NodeName node, ClusterRecord record) {
    return record.attributes().getOrDefault(node, Collections.emptySortedMap()).entrySet().stream()
        .filter(attribute -> attribute.getKey().startsWith(PREFIX))
        .flatMap(attribute -> read(attribute.getKey(), attribute.getValue()))
        .toList();
  }

  private static Stream<LostFlushes> read(String name, String cause) {
    try {
      return Stream.of(new LostFlushes(new ResourceId(name.substring(PREFIX.length())), cause));
    } catch (IllegalArgumentException e) {
      return Stream.empty(); // An OCF script can set any attribute.
    }
  }
}
