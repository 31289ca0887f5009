package ha.host.schedule;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.plan.PlannedAction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable copy of the core's state for background tasks.
 *
 * @param mayAct this node had its lease when the copy was made; see {@link DaemonTasks#current}
 * @param recent this node may act, and {@code record} lists its current incarnation as a member.
 *     The record then has every job that has run on the node, which the one after a boot may not.
 * @param settled this node leads, and no action is planned or in progress
 * @param fencing this node is fencing another one
 * @param operations the operations that this node's agents have not completed
 */
public record CoreSnapshot(
    ClusterRecord record,
    Optional<Definitions> definitions,
    Term term,
    int format,
    boolean mayAct,
    boolean recent,
    boolean leading,
    boolean settled,
    boolean fencing,
    List<PlannedAction.Operation> operations) {
  /** Differs from every real state, so that the first tick counts as a change. */
  public static final CoreSnapshot NONE =
      new CoreSnapshot(
          ClusterRecord.EMPTY,
          Optional.empty(),
          Term.NONE,
          -1,
          false,
          false,
          false,
          false,
          false,
          List.of());

  /** The number of the active configuration, or 0. */
  public long revision() {
    return record.revision().map(Revision::number).orElse(0L);
  }

  // A comparison by value would make each tick's cost depend on the size of the cluster.
  @SuppressWarnings("ReferenceEquality")
  boolean isSameAs(CoreSnapshot other) {
    return record == other.record
        && definitions.orElse(null) == other.definitions.orElse(null)
        && term.equals(other.term)
        && format == other.format
        && mayAct == other.mayAct
        && recent == other.recent
        && leading == other.leading
        && settled == other.settled
        && fencing == other.fencing
        && operations.equals(other.operations);
  }

  /** True while this node takes part in a failover, or probes or starts resources. */
  boolean isBusy() {
    for (PlannedAction.Operation running : operations) {
      if (running.interval().isZero()
          && List.of("monitor", "start", "promote", "notify").contains(running.operation())) {
        return true;
      }
    }
    return fencing;
  }

  /**
   * True if the cluster must not change a primitive on the node.
   *
   * @param effective the configuration with the overrides applied
   */
  public boolean isUnmanaged(ResourceId primitive, NodeName node, Definitions effective) {
    Stream<List<AttributeSet>> options =
        effective.resources().values().stream()
            .flatMap(top -> top.withParts().stream())
            .filter(part -> part.primitives().stream().anyMatch(one -> one.id().equals(primitive)))
            .map(ResourceDefinition::options);
    NodeDefinition configured = effective.nodes().get(node);
    return inMaintenance(node)
        || (configured != null && AttributeSet.says(configured.attributes(), "maintenance", "true"))
        || Stream.concat(options, Stream.of(effective.resourceDefaults()))
            .anyMatch(sets ->
                AttributeSet.says(sets, OptionNames.Resource.MANAGED, "false")
                    || AttributeSet.says(sets, OptionNames.Resource.MAINTENANCE, "true"));
  }

  /** True if the node or the whole cluster is in maintenance mode. Needs a configuration. */
  public boolean inMaintenance(NodeName node) {
    return record.inMaintenance(definitions.orElseThrow()) || record.maintenance(node).isPresent();
  }
}
