package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.key.Spelling;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats results and plans for the log. */
public final class ResultText {
  private static final int FEW = 20;

  private ResultText() {}

  public static String describe(OperationRecord result) {
    String reason = result.exitReason().isEmpty() ? "" : " (" + result.exitReason() + ")";
    String text =
        switch (result.status()) {
          case DONE -> exitCode(result.exitCode());
          case PENDING -> "still running";
          case CANCELLED -> "canceled before it started";
          case TIMED_OUT -> "timed out";
          case NOT_SUPPORTED -> "not supported by the agent";
          case ERROR, ERROR_HARD, ERROR_FATAL -> "failed, exit code " + result.exitCode();
          case NOT_INSTALLED -> "the agent is not installed";
          case NOT_CONNECTED -> "not connected";
          case INVALID -> "invalid";
          case UNKNOWN -> "outcome unknown";
        };
    return text + reason;
  }

  private static String exitCode(int code) {
    return switch (code) {
      case OcfExitCode.OK -> "ok";
      case OcfExitCode.NOT_RUNNING -> "not running";
      case OcfExitCode.RUNNING_PROMOTED -> "running promoted";
      case OcfExitCode.DEGRADED -> "ok, but degraded";
      case OcfExitCode.DEGRADED_PROMOTED -> "running in the promoted role, but degraded";
      case OcfExitCode.FAILED_PROMOTED -> "failed promoted";
      case OcfExitCode.NOT_INSTALLED -> "not installed";
      case OcfExitCode.NOT_CONFIGURED -> "not configured";
      default -> "failed, exit code " + code;
    };
  }

  /** One sentence on what a plan changes. */
  public static String describe(Plan plan) {
    List<String> parts = new ArrayList<>();
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Fence f) {
        parts.add("fence " + f.node() + " because " + f.reason().text());
      }
    }
    for (Decision decision : plan.decisions()) {
      if (decision.kind() != Decision.Kind.STAY
          && decision.kind() != Decision.Kind.REMAIN_STOPPED) {
        parts.add(describe(decision));
      }
    }
    if (parts.isEmpty()) {
      return "plan: no resource starts, stops or moves";
    }
    return "plan: " + few(parts, "; ");
  }

  public static String few(List<String> things, String separator) {
    return Phrases.few(things, FEW, separator);
  }

  private static String describe(Decision decision) {
    String verb = Spelling.of(decision.kind());
    String why =
        decision.reasons().isEmpty() ? "" : " (" + decision.reasons().getFirst().text() + ")";
    return verb + " " + decision.resource() + where(decision.from(), decision.to()) + why;
  }

  private static String where(Optional<NodeName> from, Optional<NodeName> to) {
    boolean moves = from.isPresent() && to.isPresent() && !from.equals(to);
    return moves
        ? " from " + from.get() + " to " + to.get()
        : to.or(() -> from).map(node -> " on " + node).orElse("");
  }
}
