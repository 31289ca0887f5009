package ha.agents;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of the committed cluster state, for agents.
 *
 * @param nodes the state of each node
 * @param leader the current leader
 * @param quorate whether this node is in a partition with quorum
 * @param attributes the transient and permanent attributes of each node, by attribute name
 * @param copies the known resource instances and their locations
 */
public record ClusterPicture(
    SortedMap<NodeName, Standing> nodes,
    Optional<NodeName> leader,
    boolean quorate,
    SortedMap<NodeName, SortedMap<String, String>> attributes,
    List<Copy> copies) {
  public ClusterPicture {
    nodes = FixedMap.copyOf(nodes);
    attributes = FixedMap.copyOf(attributes);
    copies = List.copyOf(copies);
  }

  /** An instance of a primitive that is active or failed on a node. */
  public record Copy(
      ResourceId base, String agent, NodeName node, boolean promoted, boolean failed) {}

  /** An attribute of a node. */
  public Optional<String> attribute(NodeName node, String name) {
    return Optional.ofNullable(attributes.getOrDefault(node, new TreeMap<>()).get(name));
  }
}
