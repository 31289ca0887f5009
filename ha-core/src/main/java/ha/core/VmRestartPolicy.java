package ha.core;

import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.core.controller.Controller;
import ha.membership.agreement.RestartPolicy;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.RestartGraceSettings;
import ha.model.ledger.ClusterRecord;
import ha.model.outage.Outage;
import ha.model.vm.VmOperation.VmMigration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits only for nodes whose fence a VM would notice. Other resources restart elsewhere faster than
 * a daemon does.
 */
record VmRestartPolicy(Controller controller) implements RestartPolicy {
  @Override
  public boolean isPossible() {
    return settings().filter(grace -> !grace.vms().isEmpty()).isPresent();
  }

  @Override
  public Duration period(NodeName node, boolean mayFenceBack) {
    ClusterRecord record = controller.record();
    return settings()
        .filter(_ -> !record.isFenceOrdered(node, record.node(node).incarnation()))
        .filter(grace ->
            grace.vms().stream().anyMatch(vm -> mayRun(vm, node, record))
                || (!mayFenceBack && isPossible() && receivesWrites(node, record)))
        .map(RestartGraceSettings::period)
        .orElse(Duration.ZERO);
  }

  private Optional<RestartGraceSettings> settings() {
    return controller.definitions().map(RestartGraceSettings::of);
  }

  /** The writes of a Primary pause when the node of its second replica loses power. */
  private static boolean receivesWrites(NodeName node, ClusterRecord record) {
    return Replica.all(new NodeAttributes(record.attributes())).values().stream()
        .flatMap(List::stream)
        .filter(replica -> replica.node().equals(node))
        .flatMap(replica -> replica.peers().stream())
        .anyMatch(Replica.Peer::isPrimary);
  }

  /** After an earlier crash, a VM counts as down until the new daemon has probed it. */
  private static boolean mayRun(ResourceId vm, NodeName node, ClusterRecord record) {
    Outage outage = record.outages().ongoing().get(vm);
    return record.outages().nodes(vm).contains(node)
        || (outage != null && outage.node().equals(node))
        || (record.operation(vm).orElse(null) instanceof VmMigration migration
            && migration.target().equals(node));
  }
}
