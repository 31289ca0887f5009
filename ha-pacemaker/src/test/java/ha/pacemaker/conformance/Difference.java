package ha.pacemaker.conformance;

import java.util.Locale;

/**
 * One difference between a plan and the expected plan.
 *
 * @param text the item, prefixed with {@code -} if it is missing or {@code +} if it is unexpected
 */
public record Difference(Kind kind, String text) {
  /** The kinds of difference, most severe first. */
  public enum Kind {
    /** No plan. */
    ERROR,
    /** The final placement. */
    PLACEMENT,
    /** The summary of what changes. */
    ACTIONS,
    /** The operations. */
    GRAPH,
    /** The ordering of the operations. */
    ORDER
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + " " + text;
  }
}
