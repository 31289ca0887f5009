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
  /** Set while the node's watchdog is armed. */
  public static final String WATCHDOG_TIMEOUT = "#watchdog-timeout";

  public NodeAttributes {
    nodes = FixedMap.copyOf(nodes);
  }
}
