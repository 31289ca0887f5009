package ha.model.job;

import ha.model.NodeName;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;

/**
 * The move of a volume's second replica to another server.
 *
 * @param kept the server whose replica is the source of the copy
 * @param from absent if the volume has only one replica
 */
public record ReplicaMove(NodeName kept, Optional<NodeName> from, NodeName to) {
  /** The first format in which a replica can move. */
  public static final int FORMAT = 11;

  /**
   * For a plan whose first volume has the new replica as its last one. {@code volumes} are the
   * recorded ones.
   */
  public static ReplicaMove of(JobPlan plan, List<ManagedVolume> volumes) {
    ManagedVolume planned = plan.volumes().getFirst();
    return new ReplicaMove(
        planned.nodes().getFirst(),
        volumes.stream()
            .filter(volume -> volume.name().equals(planned.name()))
            .flatMap(current -> current.nodes().stream())
            .filter(node -> planned.on(node).isEmpty())
            .findFirst(),
        planned.nodes().getLast());
  }

  /** Such as "from bob to carol". */
  public String text() {
    return from.map(node -> "from " + node + " ").orElse("") + "to " + to;
  }
}
