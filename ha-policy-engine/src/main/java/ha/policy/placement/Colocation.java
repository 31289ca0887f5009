package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.SourcePosition;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.Optional;

/** Attracts {@code dependent} to the node of {@code primary}. A negative score repels it. */
public record Colocation(
    String id,
    String kind,
    Resource dependent,
    Optional<Role> dependentRole,
    Resource primary,
    Optional<Role> primaryRole,
    int score,
    String attribute,
    boolean influence,
    SourcePosition position) {
  public static final String NODE_NAME = "#uname";

  /** The kind of colocation that ties a resource to its container. */
  public static final String CONTAINER = "container";

  /** An implicit colocation from the resource structure. It applies by node and to all roles. */
  static Colocation implied(
      String id,
      String kind,
      Resource dependent,
      Resource primary,
      int score,
      boolean influence,
      SourcePosition position) {
    Optional<Role> any = Optional.empty();
    return new Colocation(
        id, kind, dependent, any, primary, any, score, NODE_NAME, influence, position);
  }

  /** Colocates a resource with its container. */
  static Colocation within(Resource filler, Resource container, int score) {
    return implied(
        filler + " in " + container, CONTAINER, filler, container, score, true, filler.position());
  }

  /** Whether they must be together. */
  public boolean mandatory() {
    return score >= Scores.INFINITY;
  }

  /** Whether it applies only to the dependent's promoted instances. */
  public boolean ofPromoted() {
    return dependentRole.orElse(null) == Role.PROMOTED;
  }

  /** Whether the dependent's preferences affect the placement of the primary. */
  boolean influences() {
    boolean cheapToMove = kind.equals(CONTAINER) && score < Scores.INFINITY;
    if (cheapToMove && !primary.failed && primary.active.size() == 1) {
      return false;
    }
    return influence || primary.active.isEmpty();
  }
}
