package ha.agents;

import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;

/** Converts between results and the exit codes of the OCF resource agent API 1.1. */
public final class OcfCodes {
  private OcfCodes() {}

  /** Converts a script's exit code and its exit reason to a result. */
  public static AgentResult result(int code, String reason) {
    return switch (code) {
      case OcfExitCode.OK -> AgentResult.OK;
      case OcfExitCode.DEGRADED -> new Ok(true, reason);
      case OcfExitCode.RUNNING_PROMOTED -> AgentResult.PROMOTED;
      case OcfExitCode.DEGRADED_PROMOTED -> new Promoted(true, reason);
      case OcfExitCode.NOT_RUNNING -> new NotRunning(reason);
      case OcfExitCode.INVALID_PARAMETER -> new Failed(Kind.INVALID_PARAMETER, reason);
      case OcfExitCode.UNIMPLEMENTED -> new Failed(Kind.UNIMPLEMENTED, reason);
      case OcfExitCode.INSUFFICIENT_PRIVILEGE -> new Failed(Kind.INSUFFICIENT_PRIVILEGE, reason);
      case OcfExitCode.NOT_INSTALLED -> new Failed(Kind.NOT_INSTALLED, reason);
      case OcfExitCode.NOT_CONFIGURED -> new Failed(Kind.NOT_CONFIGURED, reason);
      case OcfExitCode.FAILED_PROMOTED -> new Failed(Kind.PROMOTED, reason);
      default -> new Failed(Kind.GENERIC, code, reason.isEmpty() ? "exit code " + code : reason);
    };
  }

  /**
   * The OCF exit code of a result. Timeouts and unknown states both map to {@link
   * OcfExitCode#GENERIC_ERROR}; {@link #status} distinguishes them.
   */
  public static int exitCode(AgentResult result) {
    return switch (result) {
      case Ok ok -> ok.degraded() ? OcfExitCode.DEGRADED : OcfExitCode.OK;
      case Promoted p ->
          p.degraded() ? OcfExitCode.DEGRADED_PROMOTED : OcfExitCode.RUNNING_PROMOTED;
      case NotRunning n -> OcfExitCode.NOT_RUNNING;
      case Failed failed -> failed.kind().code();
      case TimedOut t -> OcfExitCode.GENERIC_ERROR;
      case Unknown u -> OcfExitCode.GENERIC_ERROR;
    };
  }

  /**
   * The exit code for the operation history. Only a monitor is recorded as degraded. A degraded
   * start or promote is recorded as a success.
   */
  public static int exitCode(String operation, AgentResult result) {
    return result instanceof Ok && !operation.equals(Operation.MONITOR.wireName())
        ? OcfExitCode.OK
        : exitCode(result);
  }

  /** The status for the operation history. */
  public static OperationRecord.Status status(AgentResult result) {
    return switch (result) {
      case Ok ok -> OperationRecord.Status.DONE;
      case Promoted p -> OperationRecord.Status.DONE;
      case NotRunning n -> OperationRecord.Status.DONE;
      case Failed failed -> OperationRecord.Status.DONE;
      case TimedOut t -> OperationRecord.Status.TIMED_OUT;
      case Unknown u -> OperationRecord.Status.UNKNOWN;
    };
  }
}
