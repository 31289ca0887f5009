package ha.api;

import ha.model.NodeName;
import java.util.List;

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
   */
  public record Volume(String resource, List<NodeName> nodes, List<NodeName> current) {
    public Volume {
      nodes = List.copyOf(nodes);
      current = List.copyOf(current);
    }
  }
}
