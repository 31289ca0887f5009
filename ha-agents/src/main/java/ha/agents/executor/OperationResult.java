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
   * The agent was called, or its time was over before that.
   *
   * @param output what its program wrote, at most 64 KiB, without secrets; for people
   * @param began when the agent was called (UTC)
   * @param took from then to its answer
   * @param remark what it took beyond the operation that was requested; empty: nothing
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

  /** A recurring monitor timed out, which is no failure yet; it is asked again at once. */
  record Excused(OperationRequest request, AgentResult.TimedOut result)
      implements OperationResult {}

  /**
   * A stop has not succeeded, and is tried once more, by force; how that ends follows.
   *
   * @param why what became of the ordinary stop, in the middle of a sentence
   */
  record Forcing(OperationRequest request, String why) implements OperationResult {}

  /** The agent was not called. */
  record Refused(OperationRequest request, String reason) implements OperationResult {
    public OperationRecord record() {
      return OperationRecord.cancelled(request.action(), reason);
    }
  }

  /** The resource has ended by itself, and no recurring monitor is there that would say so. */
  record Unsolicited(ResourceId resource, AgentRef agent, AgentResult result, Instant at)
      implements OperationResult {
    /** As if a probe had found it. */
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
