package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;

/** A resource that may be running, and has not been probed since its history was lost. */
public record OrphanedResource(ResourceId resource, AgentRef agent) {

  /** The history record for a resource that no probe will find: it is assumed to run. */
  public OperationRecord asRunning() {
    return AssumedProbe.of(resource, agent, OcfExitCode.OK);
  }
}
