package ha.api;

import ha.model.NodeName;
import java.util.List;

/**
 * The result of a key rotation. The participating nodes accept only the new key.
 *
 * @param key the name of the new key
 * @param without the nodes that did not receive it
 */
public record KeyRenewed(String key, List<NodeName> nodes, List<NodeName> without) {
  public KeyRenewed {
    nodes = List.copyOf(nodes);
    without = List.copyOf(without);
  }
}
