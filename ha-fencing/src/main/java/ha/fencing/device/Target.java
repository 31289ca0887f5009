package ha.fencing.device;

import ha.model.Incarnation;
import ha.model.NodeName;

/**
 * The target of a device operation. The node name selects the plug. The incarnation prevents a
 * result from being applied to a later incarnation.
 */
public record Target(NodeName node, Incarnation incarnation) {
  @Override
  public String toString() {
    return node + "/" + incarnation;
  }
}
