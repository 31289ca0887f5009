package ha.policy.actions;

import java.util.List;

/**
 * Milestone names for groups, clones and bundles. An opening milestone has the operation's name.
 */
public final class Milestones {
  /** The milestones of a stop. */
  public static final List<String> OF_STOP = List.of("stop", "stopped", "stopped-told");

  private Milestones() {}

  /** The operations that have milestones. */
  static List<String> operations(boolean promotable) {
    return promotable ? List.of("start", "stop", "promote", "demote") : List.of("start", "stop");
  }

  /** The milestone at which the operation is complete for all children. */
  public static String end(String operation) {
    return switch (operation) {
      case "start" -> "running";
      case "stop" -> "stopped";
      case "promote" -> "promoted";
      case "demote" -> "demoted";
      default -> operation;
    };
  }

  /** The milestone at which all post-notifications are complete. */
  public static String notified(String operation) {
    return end(operation) + "-told";
  }
}
