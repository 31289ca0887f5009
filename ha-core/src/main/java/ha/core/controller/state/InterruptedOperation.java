package ha.core.controller.state;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import ha.model.history.InstanceHistory;
import ha.model.history.OperationOutcome;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import java.time.Duration;
import java.util.Optional;

/**
 * An operation that an earlier incarnation began and that did not succeed. A probe cannot replace
 * the stop that must follow (safety rule S6): a service that is still starting is "not running".
 */
public record InterruptedOperation(ResourceId resource, AgentRef agent, String operation) {

  /** Whether the operation can change the state of a resource. */
  public static boolean changesResource(String operation) {
    return switch (operation) {
      case "start", "stop", "promote", "demote", "migrate_to", "migrate_from" -> true;
      default -> operation.equals(InstanceHistory.RELOAD);
    };
  }

  /** Whether the result leaves a resource in a state that only a stop can resolve. */
  public static boolean needsStop(OperationRecord result) {
    // An agent that reports a failed migration has kept the resource running at the source.
    boolean stayed = result.operation().equals("migrate_to") && result.status() == Status.DONE;
    return changesResource(result.operation())
        && OperationOutcome.of(result).isFailure()
        && !stayed;
  }

  /**
   * Whether {@link #asFailedProbe} created the record. Unlike a real probe, it has no start time.
   */
  public static boolean isRecordedBy(OperationRecord record) {
    return record.key().probes()
        && OperationOutcome.of(record).isFailure()
        && record.timing().lastRun().isEmpty();
  }

  /**
   * The history record: a probe that found the resource failed. A failed stop would get the node
   * fenced and a failed start would ban it, although the agent was never given the time to finish.
   */
  public OperationRecord asFailedProbe() {
    boolean mayBePromoted = operation.equals("promote") || operation.equals("demote");
    // Like an unanswered probe, this does not restart a VM that runs on another node.
    boolean vmStop = operation.equals("stop") && agent.has(AgentTrait.VIRTUAL_MACHINE);
    return new OperationRecord(
        new OperationKey(resource, "monitor", Duration.ZERO),
        agent,
        0,
        new OperationRecord.Answer(
            vmStop ? Status.UNKNOWN : Status.DONE,
            mayBePromoted ? OcfExitCode.FAILED_PROMOTED : OcfExitCode.GENERIC_ERROR,
            OcfExitCode.NOT_RUNNING,
            operation + " did not complete before the daemon restarted"),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }
}
