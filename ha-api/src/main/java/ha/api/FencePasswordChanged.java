package ha.api;

import ha.model.DeviceId;
import ha.model.NodeName;
import java.util.List;

/**
 * The result of a fence password change on each node.
 *
 * @param skipped nodes that keep the former password, because the cluster has no quorum
 */
public record FencePasswordChanged(DeviceId device, List<OnNode> nodes, List<NodeName> skipped) {
  public FencePasswordChanged {
    nodes = List.copyOf(nodes);
    skipped = List.copyOf(skipped);
  }

  /**
   * The result on one node.
   *
   * @param works true if the node has logged in with the new password and deleted the old one.
   *     Otherwise it has both, and will keep the one that works.
   * @param detail the device's response, or why it could not be queried
   */
  public record OnNode(NodeName node, boolean works, String detail) {}
}
