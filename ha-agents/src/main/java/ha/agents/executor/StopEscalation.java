package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.Operation;
import java.util.Optional;

/**
 * What a stop goes through before it counts as failed, because what follows is that the node is
 * fenced and everything on it dies. It decides what is asked of the agent next, and asks nothing.
 *
 * <pre>
 * asked       answered              then
 * STOP        stopped, or hangs     over
 *             anything else         FORCE_STOP where that is wanted; else as after it
 * FORCE_STOP  stopped, or hangs     over
 *             anything else         MONITOR where it proves that something is stopped; else over
 * MONITOR     not running           over: it is stopped after all
 *             anything else         over, as the last stop ended
 * </pre>
 *
 * <p>All of it is one operation, and once begun it needs no further leave: another term may have
 * begun meanwhile. Whoever leads by now knows that the stop is under way and waits for its end, and
 * nothing else is done to the resource here before that.
 */
final class StopEscalation {
  private final boolean force;
  private final boolean provesStopped;
  private Operation asked = Operation.STOP;
  private AgentResult result = AgentResult.OK;
  private String failed = "";
  private String remark = "";

  /**
   * @param force whether a stop that failed is tried once more, by force
   * @param provesStopped whether the agent's monitor does
   */
  StopEscalation(boolean force, boolean provesStopped) {
    this.force = force;
    this.provesStopped = provesStopped;
  }

  /** What to ask after this answer; empty: it is over. */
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

  /** How the stop ended after all. */
  AgentResult result() {
    return result;
  }

  /** What it took beyond an ordinary stop; empty: nothing. */
  String remark() {
    return remark;
  }

  /** What became of the ordinary stop, in the middle of a sentence. */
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

  /** In the middle of a sentence. */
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
