package ha.api;

import ha.model.NodeName;
import java.util.List;
import java.util.Optional;

/** Where the data of each replicated volume is whole, and so which node can be done without. */
public record ReplicatedVolumes(List<Volume> volumes) {
  public ReplicatedVolumes {
    volumes = List.copyOf(volumes);
  }

  /**
   * One volume.
   *
   * @param nodes that have told of a replica
   * @param current those of them that are members and have all of the data
   * @param inSync whether all replicas are also connected and writable; absent from older daemons
   */
  public record Volume(
      String resource, List<NodeName> nodes, List<NodeName> current, Optional<Boolean> inSync) {
    public Volume {
      nodes = List.copyOf(nodes);
      current = List.copyOf(current);
    }
  }
}
