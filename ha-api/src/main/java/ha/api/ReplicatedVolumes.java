package ha.api;

import ha.model.NodeName;
import java.util.List;
import java.util.Optional;

/** The up-to-date replicas of each volume, which show whether a node can be taken offline. */
public record ReplicatedVolumes(List<Volume> volumes) {
  public ReplicatedVolumes {
    volumes = List.copyOf(volumes);
  }

  /**
   * One volume.
   *
   * @param nodes the nodes that report a replica
   * @param current the members whose replica is up to date
   * @param inSync whether all replicas are also connected and writable
   */
  public record Volume(
      String resource, List<NodeName> nodes, List<NodeName> current, Optional<Boolean> inSync) {
    public Volume {
      nodes = List.copyOf(nodes);
      current = List.copyOf(current);
    }
  }
}
