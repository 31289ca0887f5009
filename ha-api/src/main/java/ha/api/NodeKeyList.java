package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * The public halves of the nodes' own keys, as one node knows them. They are no secret.
 *
 * @param key of {@code node} itself
 * @param known the keys without which it does not hear these nodes
 */
public record NodeKeyList(NodeName node, String key, SortedMap<NodeName, String> known) {
  public NodeKeyList {
    known = FixedMap.copyOf(known);
  }
}
