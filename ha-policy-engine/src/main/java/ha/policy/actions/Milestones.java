package ha.policy.actions;

import java.util.List;

/**
 * Names of the points that a group, clone or bundle passes; where it begins has the operation's.
 */
public final class Milestones {
  /** Those that a whole passes when it stops. */
  public static final List<String> OF_STOP = List.of("stop", "stopped", "stopped-told");

  private Milestones() {}

  /** The operations for which a whole has milestones. */
  static List<String> operations(boolean promotable) {
    return promotable ? List.of("start", "stop", "promote", "demote") : List.of("start", "stop");
  }

  /** Where the operation is complete for all parts. */
  public static String end(String operation) {
    return switch (operation) {
      case "start" -> "running";
      case "stop" -> "stopped";
      case "promote" -> "promoted";
      case "demote" -> "demoted";
      default -> operation;
    };
  }

  /** Where everybody was told that the operation is complete. */
  public static String notified(String operation) {
    return end(operation) + "-told";
  }
}
