package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.OcfCodes;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The outcome of a requested operation, or a spontaneous change of a resource's state. Each kind
 * defines its entry in the operation history.
 */
public sealed interface OperationResult {
  /**
   * The agent was called, or the request timed out in the queue.
   *
   * @param output the program's output for display, at most 64 KiB, with secrets masked
   * @param began when the agent was called (UTC)
   * @param took the duration of the call
   * @param remark describes additional steps, such as a forced stop; empty if there were none
   */
  record Finished(
      OperationRequest request,
      AgentResult result,
      String output,
      Instant began,
      Duration took,
      String remark)
      implements OperationResult {
    public OperationRecord record() {
      PlannedAction.Operation action = request.action();
      return OperationRecord.of(
          action,
          OcfCodes.status(result),
          OcfCodes.exitCode(action.operation(), result),
          result.reason(),
          Optional.of(began),
          Optional.of(took));
    }
  }

  /** A recurring monitor timed out. This is not yet a failure, and it is retried immediately. */
  record Excused(OperationRequest request, AgentResult.TimedOut result)
      implements OperationResult {}

  /**
   * A stop failed and is being retried by force. The final result follows.
   *
   * @param why how the normal stop failed, as a sentence fragment
   */
  record Forcing(OperationRequest request, String why) implements OperationResult {}

  /** A guest has not shut down in time, and its stop keeps waiting. The final result follows. */
  record Lingering(OperationRequest request) implements OperationResult {}

  /** A search has found the resource active. Its other results are not reported. */
  record Found(ResourceId resource) implements OperationResult {}

  /** The agent was not called. */
  record Refused(OperationRequest request, String reason) implements OperationResult {
    public OperationRecord record() {
      return OperationRecord.cancelled(request.action(), reason);
    }
  }

  /** The resource exited unexpectedly, and has no recurring monitor that would report it. */
  record Unsolicited(ResourceId resource, AgentRef agent, AgentResult result, Instant at)
      implements OperationResult {
    /** Records the exit as the result of a probe. */
    public OperationRecord record() {
      return new OperationRecord(
          new OperationKey(resource, "monitor", Duration.ZERO),
          agent,
          0,
          new Answer(
              OcfCodes.status(result), OcfCodes.exitCode(result), OcfExitCode.OK, result.reason()),
          Timing.of(Optional.of(at), Optional.empty()));
    }
  }
}
