package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.Operation;
import java.util.Optional;

/**
 * Decides what to try before a stop is reported as failed. A failed stop gets the node fenced,
 * which kills all its resources. This class does not call the agent itself.
 *
 * <pre>
 * operation   result              next step
 * STOP        stopped, or hangs   done
 *             anything else       FORCE_STOP if enabled, otherwise as after FORCE_STOP
 * FORCE_STOP  stopped, or hangs   done
 *             anything else       MONITOR if it can prove a stop, otherwise done
 * MONITOR     not running         done; the stop succeeded
 *             anything else       done, with the result of the last stop
 * </pre>
 *
 * <p>All steps form one operation, which needs no further permission even if a new term starts. The
 * new leader knows that the stop is in progress and waits for it. No other operation runs on this
 * node for the resource until then.
 */
final class StopEscalation {
  private final boolean force;
  private final boolean provesStopped;
  private Operation asked = Operation.STOP;
  private AgentResult result = AgentResult.OK;
  private String failed = "";
  private String remark = "";

  /**
   * @param force whether a failed stop is retried by force
   * @param provesStopped whether the agent's monitor can prove that the resource is stopped
   */
  StopEscalation(boolean force, boolean provesStopped) {
    this.force = force;
    this.provesStopped = provesStopped;
  }

  /** The next operation after this result; empty if the escalation is finished. */
  Optional<Operation> next(AgentResult answer, boolean hangs) {
    boolean isDown = answer instanceof Ok || answer instanceof NotRunning;
    switch (asked) {
      case MONITOR -> {
        if (answer instanceof NotRunning) {
          result = AgentResult.OK;
          remark = failed + "; however, the resource is no longer running";
        }
        return Optional.empty();
      }
      case FORCE_STOP -> {
        result = isDown ? answer : also(answer);
        remark = isDown ? failed + "; the forced stop succeeded" : "";
      }
      default -> {
        result = answer;
        failed = isDown ? "" : "stop " + words(answer);
      }
    }
    if (isDown || hangs) {
      return Optional.empty();
    }
    boolean mayForce = force && asked == Operation.STOP;
    asked = mayForce ? Operation.FORCE_STOP : Operation.MONITOR;
    return mayForce || provesStopped ? Optional.of(asked) : Optional.empty();
  }

  /** The final result of the stop. */
  AgentResult result() {
    return result;
  }

  /** Describes the steps beyond a normal stop; empty if there were none. */
  String remark() {
    return remark;
  }

  /** How the normal stop failed, as a sentence fragment. */
  String failed() {
    return failed;
  }

  private AgentResult also(AgentResult forced) {
    String reason = forced.reason() + " (forced, after the " + failed + ")";
    return switch (forced) {
      case AgentResult.Failed f -> new AgentResult.Failed(f.kind(), f.code(), reason);
      case AgentResult.TimedOut ignored -> new AgentResult.TimedOut(reason);
      case AgentResult.Unknown ignored -> new AgentResult.Unknown(reason);
      case Ok _, AgentResult.Promoted _, NotRunning _ -> forced;
    };
  }

  /** Describes a result as a sentence fragment. */
  private static String words(AgentResult result) {
    String why = result.reason().isEmpty() ? "" : " (" + result.reason() + ")";
    return switch (result) {
      case AgentResult.TimedOut ignored -> "timed out" + why;
      case AgentResult.Unknown ignored -> "ended with an unknown result" + why;
      case AgentResult.Failed failed -> "failed with exit code " + failed.code() + why;
      case Ok ignored -> "succeeded";
      case AgentResult.Promoted ignored -> "left it promoted";
      case NotRunning ignored -> "found it stopped";
    };
  }
}
