package ha.core.controller.state;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.Optional;

/** Creates the history record for a state that is assumed, because a probe cannot determine it. */
public final class AssumedProbe {
  private AssumedProbe() {}

  /** True if the record only assumes that the resource runs, so that its role is unknown. */
  static boolean isRunning(OperationRecord op) {
    return op.equals(of(op.resource(), op.agent(), OcfExitCode.OK).numbered(op.callId()));
  }

  /** The record has no time, so it never counts as newer than a real result. */
  public static OperationRecord of(ResourceId resource, AgentRef agent, int exitCode) {
    return new OperationRecord(
        new OperationKey(resource, "monitor", Duration.ZERO),
        agent,
        0,
        new OperationRecord.Answer(OperationRecord.Status.DONE, exitCode, exitCode, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }
}
