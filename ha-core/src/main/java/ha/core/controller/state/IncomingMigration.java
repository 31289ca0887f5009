package ha.core.controller.state;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import java.util.Optional;

/**
 * A live migration that may bring {@code resource} to a node, regardless of earlier probes.
 *
 * @param source the sending node
 * @param incarnation the source's incarnation
 * @param agent empty if a leader of format 4 or older announced it
 */
public record IncomingMigration(
    ResourceId resource, NodeName source, Incarnation incarnation, Optional<AgentRef> agent) {
  public static IncomingMigration of(PlannedAction.Operation migrateTo, Incarnation source) {
    return new IncomingMigration(
        migrateTo.resource(), migrateTo.node(), source, Optional.of(migrateTo.agent()));
  }
}
