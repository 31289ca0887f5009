package ha.model.volume;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A node's report that drbdadm fails for one of its running replicas. The node can then neither
 * promote that replica nor resynchronize it. No decision of the scheduler depends on the report.
 */
public record DrbdToolFault(NodeName node, String resource, String cause) {
  public static final String PREFIX = "#drbdadm-fails/";

  /** The node attribute whose value is the cause. */
  public static String attribute(ResourceId resource) {
    return PREFIX + resource;
  }

  /** The reports of one node, from the attributes of all nodes. */
  public static List<DrbdToolFault> on(
      NodeName node, Map<NodeName, SortedMap<String, String>> attributes) {
    return attributes.getOrDefault(node, Collections.emptySortedMap()).entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(PREFIX))
        .map(entry ->
            new DrbdToolFault(node, entry.getKey().substring(PREFIX.length()), entry.getValue()))
        .toList();
  }
}
