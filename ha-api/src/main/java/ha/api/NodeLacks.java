package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ownership.DiskLocation;
import ha.model.vm.StartObstacle;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link NodeNeeds prerequisites} that a quick check found missing on a node.
 *
 * @param disks the disks of each VM that are not on DRBD
 * @param unfenced the DRBD resources without the cluster's fencing policy or handler
 */
public record NodeLacks(
    NodeName node,
    List<Lack> lacks,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<ResourceId, List<DiskLocation>> disks,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unfenced) {
  public NodeLacks {
    lacks = List.copyOf(lacks);
    disks = FixedMap.copyOf(disks);
    unfenced = List.copyOf(unfenced);
  }

  public NodeLacks(NodeName node, List<Lack> lacks) {
    this(node, lacks, new TreeMap<>(), List.of());
  }

  /**
   * One missing prerequisite.
   *
   * @param prevents true if the resource cannot run there; false for a warning
   * @param text the agent's message
   * @param obstacle present if the host check of a VM has found it
   */
  public record Lack(
      ResourceId resource, boolean prevents, String text, Optional<StartObstacle> obstacle) {
    public Lack(ResourceId resource, boolean prevents, String text) {
      this(resource, prevents, text, Optional.empty());
    }

    public boolean is(StartObstacle.Cause cause) {
      return obstacle.filter(found -> found.kind() == cause).isPresent();
    }

    public static Lack of(ResourceId vm, StartObstacle obstacle) {
      return new Lack(
          vm,
          obstacle.kind() != StartObstacle.Cause.UNCHECKED,
          obstacle.text(),
          Optional.of(obstacle));
    }
  }
}
