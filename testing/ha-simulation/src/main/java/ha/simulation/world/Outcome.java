package ha.simulation.world;

import ha.agents.AgentResult;
import ha.agents.OcfCodes;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord.Status;

/** The result that an agent reported. */
public record Outcome(Status status, int exitCode) {
  static final Outcome OK = done(OcfExitCode.OK);
  static final Outcome FAILED = done(OcfExitCode.GENERIC_ERROR);
  static final Outcome TIMED_OUT = new Outcome(Status.TIMED_OUT, -1);
  static final Outcome UNKNOWN = new Outcome(Status.UNKNOWN, -1);

  static Outcome done(int exitCode) {
    return new Outcome(Status.DONE, exitCode);
  }

  /** A degraded resource counts as running. */
  static Outcome of(AgentResult result) {
    return switch (result) {
      case AgentResult.Ok _ -> OK;
      case AgentResult.Promoted _ -> done(OcfExitCode.RUNNING_PROMOTED);
      case AgentResult other -> new Outcome(OcfCodes.status(other), OcfCodes.exitCode(other));
    };
  }

  AgentResult result() {
    return switch (status) {
      case TIMED_OUT -> new AgentResult.TimedOut("");
      case DONE -> OcfCodes.result(exitCode, "");
      default -> new AgentResult.Unknown("");
    };
  }

  /** Whether the agent reported success. */
  public boolean isOk() {
    return is(OcfExitCode.OK);
  }

  /** Whether the agent exited with this code. */
  public boolean is(int code) {
    return status == Status.DONE && exitCode == code;
  }
}
