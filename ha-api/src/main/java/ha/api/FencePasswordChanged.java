package ha.api;

import ha.model.DeviceId;
import ha.model.NodeName;
import java.util.List;

/**
 * What became of a fence device's password on each node.
 *
 * @param skipped nodes that keep the former password, because the cluster has no quorum
 */
public record FencePasswordChanged(DeviceId device, List<OnNode> nodes, List<NodeName> skipped) {
  public FencePasswordChanged {
    nodes = List.copyOf(nodes);
    skipped = List.copyOf(skipped);
  }

  /**
   * On one node.
   *
   * @param works the node has logged in with it, and has forgotten the former one; else it has
   *     both, and will keep the one that lets it in
   * @param detail what the device said, or why it could not be asked
   */
  public record OnNode(NodeName node, boolean works, String detail) {}
}
