package ha.api;

import ha.model.ResourceId;
import ha.model.definition.SourcePosition;
import java.util.List;

/**
 * What stands on what: the constraints between resources as pairs, with tags and sets taken apart.
 *
 * @param more there are more pairs than anybody could look at; these are the first
 */
public record Dependencies(List<Dependency> dependencies, boolean more) {
  public Dependencies {
    dependencies = List.copyOf(dependencies);
  }

  /**
   * One resource goes by another.
   *
   * @param mandatory else it is a wish
   * @param text the same as a sentence
   * @param position of the constraint
   */
  public record Dependency(
      ResourceId resource,
      Kind kind,
      ResourceId on,
      boolean mandatory,
      String text,
      SourcePosition position) {}

  /** How it goes by the other. */
  public enum Kind {
    AFTER,
    TOGETHER,
    APART
  }
}
