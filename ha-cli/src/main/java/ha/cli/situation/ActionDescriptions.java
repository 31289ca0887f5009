package ha.cli.situation;

import ha.cli.text.Times;
import ha.model.NodeName;
import ha.model.plan.PlannedAction;
import java.util.Optional;

/** Describes planned actions. */
final class ActionDescriptions {
  private ActionDescriptions() {}

  /** {@code start web}, without the node. */
  static String what(PlannedAction action) {
    return switch (action) {
      case PlannedAction.Operation op -> operation(op);
      case PlannedAction.CancelRecurring c ->
          "cancel "
              + c.operation()
              + " of "
              + c.resource()
              + " every "
              + Times.precise(c.interval());
      case PlannedAction.Fence f ->
          switch (f.mode()) {
            case REBOOT -> "fence: power off, then on";
            case OFF -> "fence: off";
            case ON -> "unfence";
          };
      case PlannedAction.ReleaseNode r -> "release for shutdown";
      case PlannedAction.ForgetHistory f -> "clear the history of " + f.resource();
      case PlannedAction.ClearFailures c -> "clear failures of " + c.resource();
      case PlannedAction.Milestone m -> m.resource() + " " + m.operation();
    };
  }

  private static String operation(PlannedAction.Operation op) {
    String resource = op.resource().value();
    return switch (op.operation()) {
      case "monitor" ->
          op.interval().isZero()
              ? "probe " + resource
              : "monitor " + resource + " every " + Times.precise(op.interval());
      case "migrate_to" ->
          "migrate " + resource + op.migrationTarget().map(n -> " to " + n).orElse("");
      case "migrate_from" ->
          "complete the migration of "
              + resource
              + op.migrationSource().map(n -> " from " + n).orElse("");
      default -> op.operation() + " " + resource;
    };
  }

  /** The node that the action runs on or affects. */
  static Optional<NodeName> node(PlannedAction action) {
    return switch (action) {
      case PlannedAction.Operation op -> Optional.of(op.node());
      case PlannedAction.CancelRecurring c -> Optional.of(c.node());
      case PlannedAction.Fence f -> Optional.of(f.node());
      case PlannedAction.ReleaseNode r -> Optional.of(r.node());
      case PlannedAction.ForgetHistory f -> Optional.of(f.node());
      case PlannedAction.ClearFailures c -> Optional.of(c.node());
      case PlannedAction.Milestone m -> Optional.empty();
    };
  }

  static boolean isProbe(PlannedAction.Operation op) {
    return op.operation().equals("monitor") && op.interval().isZero();
  }

  /** True if the action only starts or cancels a recurring monitor. */
  static boolean isWatching(PlannedAction action) {
    return action instanceof PlannedAction.CancelRecurring
        || (action instanceof PlannedAction.Operation op
            && op.operation().equals("monitor")
            && !op.interval().isZero());
  }
}
