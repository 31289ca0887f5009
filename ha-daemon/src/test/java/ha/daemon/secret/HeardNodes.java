package ha.daemon.secret;

import ha.membership.links.LinksException;
import ha.membership.links.NodeKey;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The peers that one node's links can reach, and their keys. */
final class HeardNodes implements NodeKeys.Heard {
  final Map<NodeName, NodeKey> there = new TreeMap<>();
  Map<NodeName, NodeKey> required = Map.of();

  /** Loads the node's keys, as a starting daemon does. */
  NodeKeys of(NodeName self, Path root) {
    try {
      return new NodeKeys(self, Files.createDirectories(root.resolve(self + ".state")), this);
    } catch (IOException | LinksException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public Map<NodeName, NodeKey> proven() {
    return there;
  }

  @Override
  public boolean isThere(NodeName node) {
    return there.containsKey(node);
  }

  @Override
  public void know(Map<NodeName, NodeKey> keys) {
    required = keys;
  }
}
