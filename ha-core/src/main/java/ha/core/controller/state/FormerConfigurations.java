package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.Revision;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the last definitions of removed resources in the stored revisions. Every node has the
 * revisions, so the result survives leader changes and daemon restarts.
 *
 * @param reader parses a revision
 */
public record FormerConfigurations(Function<String, Optional<Definitions>> reader) {
  public static final FormerConfigurations NONE = new FormerConfigurations(_ -> Optional.empty());

  /** Completes a snapshot. This may parse YAML, so it must not run on the heartbeat thread. */
  public Snapshot addTo(Snapshot snapshot, Definitions current, List<Revision> revisions) {
    Set<String> removed = new HashSet<>();
    snapshot
        .nodes()
        .values()
        .forEach(node -> node.history().forEach(op -> removed.add(op.resource().base())));
    current.primitives().forEach(p -> removed.remove(p.id().value()));
    List<Definitions> found = new ArrayList<>();
    Set<String> promotable = new HashSet<>();
    for (Revision revision : revisions.reversed()) {
      if (removed.stream().noneMatch(revision.yaml()::contains)) {
        continue;
      }
      Optional<Definitions> former = reader.apply(revision.yaml());
      if (former.isPresent() && takeDefined(former.get(), removed, promotable)) {
        found.add(former.get().withoutWitnesses().withoutAlerts());
      }
    }
    return found.isEmpty()
        ? snapshot
        : assumePromoted(snapshot, promotable).withFormerConfigurations(found);
  }

  /** Takes the names that a configuration defines out of {@code removed}; true if there are any. */
  private static boolean takeDefined(
      Definitions former, Set<String> removed, Set<String> promotable) {
    int before = removed.size();
    for (ResourceDefinition resource : former.resources().values()) {
      for (Primitive p : resource.primitives()) {
        if (removed.remove(p.id().value())
            && AttributeSet.says(resource.options(), OptionNames.Resource.PROMOTABLE, "true")) {
          promotable.add(p.id().value());
        }
      }
    }
    return removed.size() < before;
  }

  /** A restarted daemon does not know the role. Demoting an unpromoted instance is harmless. */
  private static Snapshot assumePromoted(Snapshot snapshot, Set<String> promotable) {
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>(snapshot.nodes());
    nodes.replaceAll((_, node) -> {
      List<OperationRecord> history = new ArrayList<>(node.history());
      history.replaceAll(op ->
          promotable.contains(op.resource().base()) && AssumedProbe.isRunning(op)
              ? AssumedProbe.of(op.resource(), op.agent(), OcfExitCode.RUNNING_PROMOTED)
              : op);
      return new NodeState(
          node.name(),
          node.standing(),
          node.attributes(),
          history,
          node.failures(),
          node.fenceWanted());
    });
    return snapshot.withNodes(nodes);
  }
}
