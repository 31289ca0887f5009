package ha.api;

import ha.model.NodeName;
import java.util.List;

/**
 * A request to rotate the cluster key.
 *
 * @param without offline nodes to skip; they cannot rejoin until they have the new key
 */
public record KeyRenewal(List<NodeName> without) {
  public KeyRenewal {
    without = List.copyOf(without);
  }
}
