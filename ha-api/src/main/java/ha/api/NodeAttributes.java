package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * The node attributes that agents have set.
 *
 * @param nodes names and values of each node's transient attributes
 */
public record NodeAttributes(SortedMap<NodeName, SortedMap<String, String>> nodes) {
  public NodeAttributes {
    nodes = FixedMap.copyOf(nodes);
  }
}
