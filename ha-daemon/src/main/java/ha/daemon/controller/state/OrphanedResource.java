package ha.daemon.controller.state;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.Optional;

/** A resource that may be running, has no history, and has not been probed since it lost that. */
public record OrphanedResource(ResourceId resource, AgentRef agent) {

  /** The history record for a resource that no probe will find: it is assumed to run. */
  public OperationRecord asRunning() {
    return new OperationRecord(
        new OperationKey(resource, "monitor", Duration.ZERO),
        agent,
        0,
        new OperationRecord.Answer(OperationRecord.Status.DONE, OcfExitCode.OK, OcfExitCode.OK, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }
}
