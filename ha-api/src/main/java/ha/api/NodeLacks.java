package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.StartObstacle;
import java.util.List;
import java.util.Optional;

/** The {@link NodeNeeds prerequisites} that a quick check found missing on a node. */
public record NodeLacks(NodeName node, List<Lack> lacks) {
  public NodeLacks {
    lacks = List.copyOf(lacks);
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
