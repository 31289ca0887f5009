package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.StartObstacle;
import java.util.List;
import java.util.Optional;

/** What a node lacks of {@link NodeNeeds}, as far as its agents could tell in a short time. */
public record NodeLacks(NodeName node, List<Lack> lacks) {
  public NodeLacks {
    lacks = List.copyOf(lacks);
  }

  /**
   * One thing that is not as a resource needs it.
   *
   * @param prevents whether the resource cannot run there; else it can, but likely not for long
   * @param text what the agent says, for people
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
