package ha.daemon.alert;

import ha.model.OperationKey;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes an operation result with the codes and texts that Pacemaker alert agents expect. */
final class OperationVariables {
  private OperationVariables() {}

  static SortedMap<String, String> of(
      OperationKey key, OperationRecord.Status status, int exitCode, int expected) {
    boolean done = status == OperationRecord.Status.DONE;
    int code = done || exitCode > 0 ? exitCode : OcfExitCode.GENERIC_ERROR;
    return new TreeMap<>(
        Map.of(
            "rsc", key.resource().base(),
            "task", key.operation(),
            "interval", Long.toString(key.interval().toMillis()),
            "rc", Integer.toString(code),
            "target_rc", Integer.toString(expected),
            "status", Integer.toString(number(status)),
            "desc", status == OperationRecord.Status.TIMED_OUT ? "Timed Out" : words(code)));
  }

  private static int number(OperationRecord.Status status) {
    return switch (status) {
      case PENDING -> -1;
      case DONE -> 0;
      case CANCELLED -> 1;
      case TIMED_OUT -> 2;
      case NOT_SUPPORTED -> 3;
      case ERROR, UNKNOWN -> 4;
      case ERROR_HARD -> 5;
      case ERROR_FATAL -> 6;
      case NOT_INSTALLED -> 7;
      case NOT_CONNECTED -> 8;
      case INVALID -> 9;
    };
  }

  private static String words(int exitCode) {
    return switch (exitCode) {
      case OcfExitCode.OK -> "ok";
      case OcfExitCode.INVALID_PARAMETER -> "invalid parameter";
      case OcfExitCode.UNIMPLEMENTED -> "unimplemented feature";
      case OcfExitCode.INSUFFICIENT_PRIVILEGE -> "insufficient privileges";
      case OcfExitCode.NOT_INSTALLED -> "not installed";
      case OcfExitCode.NOT_CONFIGURED -> "not configured";
      case OcfExitCode.NOT_RUNNING -> "not running";
      case OcfExitCode.RUNNING_PROMOTED -> "promoted";
      case OcfExitCode.FAILED_PROMOTED -> "promoted (failed)";
      case OcfExitCode.DEGRADED -> "OCF_DEGRADED";
      case OcfExitCode.DEGRADED_PROMOTED -> "promoted (degraded)";
      default -> "error";
    };
  }
}
