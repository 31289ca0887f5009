package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.SortedMap;

/**
 * The public keys of the nodes, as one node knows them. They are not secret.
 *
 * @param key the key of {@code node} itself
 * @param known the key that each other node must present to be accepted
 */
public record NodeKeyList(NodeName node, String key, SortedMap<NodeName, String> known) {
  public NodeKeyList {
    known = FixedMap.copyOf(known);
  }
}
