package ha.core.controller.plan;

import ha.core.controller.state.MemberFacts;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.SourcePosition;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.DiskRule;
import ha.model.ownership.UnreplicatedDisk;
import ha.model.ownership.VmDiskReport;
import ha.model.ownership.VolumeConflict;
import ha.model.ownership.VolumeOwnership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps a resource from starting on a volume that is not its own, and a VM from starting on an old
 * copy of a disk. It stops no healthy resource.
 */
final class StorageGuard {
  private final Definitions definitions;
  private final SortedMap<NodeName, MemberFacts> members;
  private final List<Constraint> bans = new ArrayList<>();

  private StorageGuard(Definitions definitions, SortedMap<NodeName, MemberFacts> members) {
    this.definitions = definitions;
    this.members = members;
  }

  static Definitions apply(
      Definitions definitions, ClusterRecord record, SortedMap<NodeName, MemberFacts> members) {
    StorageGuard guard = new StorageGuard(definitions, members);
    VolumeOwnership.conflicts(definitions, record).stream()
        .map(VolumeConflict::resource)
        .distinct()
        .forEach(id -> guard.allowOnly(guard.running(id), id, VolumeConflict.CONSTRAINT));
    DiskRule.reported(definitions, record).stream()
        .map(UnreplicatedDisk::vm)
        .distinct()
        .forEach(vm -> guard.allowOnly(guard.servers(vm, record), vm, UnreplicatedDisk.CONSTRAINT));
    return guard.bans.isEmpty()
        ? definitions
        : definitions.withConstraints(
            Stream.concat(definitions.constraints().stream(), guard.bans.stream()).toList());
  }

  private List<NodeName> servers(ResourceId vm, ClusterRecord record) {
    List<NodeName> running = running(vm);
    if (!running.isEmpty()) {
      return running;
    }
    var reports = VmDiskReport.all(definitions, record).getOrDefault(vm, new TreeMap<>());
    return definitions.servers().size() == 1
        ? definitions.servers()
        : VmDiskReport.lastServer(vm, reports, record).stream().toList();
  }

  private List<NodeName> running(ResourceId resource) {
    return members.entrySet().stream()
        .filter(member ->
            member.getValue().history().active().stream()
                .anyMatch(instance -> instance.base().equals(resource.value())))
        .map(Map.Entry::getKey)
        .toList();
  }

  private void allowOnly(List<NodeName> allowed, ResourceId resource, String prefix) {
    for (NodeName node : definitions.nodes().keySet()) {
      if (!allowed.contains(node)) {
        bans.add(
            new Constraint.Location(
                prefix + resource + "/" + node,
                new Constraint.Selector.Ids(List.of(resource)),
                Optional.empty(),
                new Constraint.Preference.OfNode(node, Score.MINUS_INFINITY),
                Constraint.Discovery.ALWAYS,
                SourcePosition.NONE));
      }
    }
  }
}
