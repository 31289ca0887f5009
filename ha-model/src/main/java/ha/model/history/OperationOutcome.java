package ha.model.history;

import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;

/** The classification of an operation's result. */
public enum OperationOutcome {
  /** It was cancelled, or is a notification. */
  NOTHING,
  UNDER_WAY,
  /** For a probe, this includes any state that it could determine. */
  AS_EXPECTED,
  FAILED,
  /** It cannot succeed on this node. For a probe, the resource cannot be active there. */
  FAILED_HERE,
  /** It cannot succeed on any node. */
  FAILED_EVERYWHERE;

  public static OperationOutcome of(OperationRecord op) {
    return of(op, true);
  }

  /**
   * @param managed false for an unmanaged resource, which may stop without that being a failure
   */
  public static OperationOutcome of(OperationRecord op, boolean managed) {
    if (op.operation().equals("notify")) {
      return NOTHING;
    }
    if (isImpossible(op)) {
      return FAILED_HERE;
    }
    return switch (op.status()) {
      case PENDING -> UNDER_WAY;
      case CANCELLED -> NOTHING;
      case TIMED_OUT, NOT_CONNECTED, INVALID, NOT_SUPPORTED, UNKNOWN -> FAILED;
      case ERROR -> op.expectedExitCode() >= 0 ? answered(op, managed) : FAILED;
      case ERROR_HARD, NOT_INSTALLED -> FAILED_HERE;
      case ERROR_FATAL -> FAILED_EVERYWHERE;
      case DONE -> answered(op, managed);
    };
  }

  private static OperationOutcome answered(OperationRecord op, boolean managed) {
    int exit = exitCode(op);
    return switch (exit) {
      case OcfExitCode.OK, OcfExitCode.NOT_RUNNING, OcfExitCode.RUNNING_PROMOTED -> {
        boolean mayBeAbsent = exit == OcfExitCode.NOT_RUNNING && !managed;
        yield isAsOrdered(op) || op.key().probes() || mayBeAbsent ? AS_EXPECTED : FAILED;
      }
      case OcfExitCode.NOT_CONFIGURED -> FAILED_EVERYWHERE;
      case OcfExitCode.UNIMPLEMENTED -> op.key().recurs() ? FAILED : FAILED_HERE;
      case OcfExitCode.NOT_INSTALLED,
          OcfExitCode.INVALID_PARAMETER,
          OcfExitCode.INSUFFICIENT_PRIVILEGE ->
          FAILED_HERE;
      default -> FAILED;
    };
  }

  public boolean isFailure() {
    return switch (this) {
      case NOTHING, UNDER_WAY, AS_EXPECTED -> false;
      case FAILED, FAILED_HERE, FAILED_EVERYWHERE -> true;
    };
  }

  /** Whether the agent returned the exit code that the plan expected. Also applies to probes. */
  public static boolean isAsPlanned(OperationRecord op) {
    return op.status() == Status.DONE && isAsOrdered(op);
  }

  private static boolean isAsOrdered(OperationRecord op) {
    int exit = exitCode(op);
    boolean found = exit == OcfExitCode.NOT_RUNNING || exit == OcfExitCode.RUNNING_PROMOTED;
    return op.expectedExitCode() >= 0
        ? exit == op.expectedExitCode()
        : exit == OcfExitCode.OK || (found && op.operation().equals("monitor"));
  }

  /** The effective exit code. A degraded monitor result counts as the healthy equivalent. */
  public static int exitCode(OperationRecord op) {
    return !op.operation().equals("monitor")
        ? op.exitCode()
        : switch (op.exitCode()) {
          case OcfExitCode.DEGRADED -> OcfExitCode.OK;
          case OcfExitCode.DEGRADED_PROMOTED -> OcfExitCode.RUNNING_PROMOTED;
          default -> op.exitCode();
        };
  }

  public static boolean isDegraded(OperationRecord op) {
    return op.status() == Status.DONE && exitCode(op) != op.exitCode();
  }

  /** Whether the agent reported the promoted role, either healthy or failed. */
  public static boolean isFoundPromoted(OperationRecord op) {
    int exit = exitCode(op);
    boolean answered = op.status() == Status.DONE || op.status() == Status.ERROR;
    return answered
        && (exit == OcfExitCode.FAILED_PROMOTED || exit == OcfExitCode.RUNNING_PROMOTED);
  }

  /**
   * Whether a probe found that the resource cannot be active on the node, because it is not
   * installed or its parameters are invalid there. This does not increase the fail count.
   */
  public static boolean isImpossible(OperationRecord op) {
    return op.key().probes()
        && op.status() != Status.PENDING
        && (op.status() == Status.NOT_INSTALLED
            || op.exitCode() == OcfExitCode.NOT_INSTALLED
            || op.exitCode() == OcfExitCode.INVALID_PARAMETER);
  }
}
