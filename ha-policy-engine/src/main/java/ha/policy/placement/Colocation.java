package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.SourcePosition;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.Optional;

/** {@code dependent} wants to be where {@code primary} is (below zero: is not). */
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

  /** Kind of a colocation of what lives in a container with it. */
  public static final String CONTAINER = "container";

  /** One that follows from how resources are put together: on one node, in whatever role. */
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

  /** What lives in a container is where that is. */
  static Colocation within(Resource filler, Resource container, int score) {
    return implied(
        filler + " in " + container, CONTAINER, filler, container, score, true, filler.position());
  }

  /** Whether they must be together. */
  public boolean mandatory() {
    return score >= Scores.INFINITY;
  }

  /** Whether it is said of the dependent's promoted instances only. */
  public boolean ofPromoted() {
    return dependentRole.orElse(null) == Role.PROMOTED;
  }

  /** Whether the dependent's wishes count when the primary is placed: they may not move it. */
  boolean influences() {
    boolean cheapToMove = kind.equals(CONTAINER) && score < Scores.INFINITY;
    if (cheapToMove && !primary.failed && primary.active.size() == 1) {
      return false;
    }
    return influence || primary.active.isEmpty();
  }
}
