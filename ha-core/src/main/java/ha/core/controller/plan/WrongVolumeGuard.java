package ha.core.controller.plan;

import ha.core.controller.state.MemberFacts;
import ha.core.controller.state.NodeHistory;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.SourcePosition;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.VolumeConflict;
import ha.model.ownership.VolumeOwnership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Keeps a resource from starting on a volume that is not its own. It stops no healthy resource. */
final class WrongVolumeGuard {
  private WrongVolumeGuard() {}

  static Definitions apply(
      Definitions definitions, ClusterRecord record, SortedMap<NodeName, MemberFacts> members) {
    List<ResourceId> resources =
        VolumeOwnership.conflicts(definitions, record).stream()
            .map(VolumeConflict::resource)
            .distinct()
            .toList();
    if (resources.isEmpty()) {
      return definitions;
    }
    List<Constraint> constraints = new ArrayList<>(definitions.constraints());
    for (ResourceId resource : resources) {
      for (NodeName node : definitions.nodes().keySet()) {
        MemberFacts member = members.get(node);
        if (member == null || !runs(resource, member.history())) {
          constraints.add(
              new Constraint.Location(
                  VolumeConflict.CONSTRAINT + resource + "/" + node,
                  new Constraint.Selector.Ids(List.of(resource)),
                  Optional.empty(),
                  new Constraint.Preference.OfNode(node, Score.MINUS_INFINITY),
                  Constraint.Discovery.ALWAYS,
                  SourcePosition.NONE));
        }
      }
    }
    return definitions.withConstraints(constraints);
  }

  private static boolean runs(ResourceId resource, NodeHistory history) {
    return history.active().stream().anyMatch(instance -> instance.base().equals(resource.value()));
  }
}
