package ha.core.api.replica;

import ha.api.Replica;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The volumes whose Primary may continue without a fence of its peer (ADR 11 and 16). Each has two
 * replicas, exactly one Primary without an outdated mark, and no live migration.
 */
public final class SolePrimaries {
  private final ClusterRecord record;
  private final Map<ResourceId, NodeName> primaries = new LinkedHashMap<>();

  public SolePrimaries(ClusterRecord record, Definitions definitions) {
    this.record = record;
    Map<ResourceId, ResourceId> vms = MigrationVolumes.of(definitions);
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof ResourceDefinition.Clone clone
          && clone.child() instanceof ResourceDefinition.Primitive volume
          && DrbdVolumes.isOne(volume)
          && AttributeSet.first(clone.options(), OptionNames.Resource.PROMOTED_MAX)
              .orElse("1")
              .equals("1")
          && Optional.ofNullable(vms.get(volume.id()))
              .flatMap(record::operation)
              .filter(VmOperation.VmMigration.class::isInstance)
              .isEmpty()) {
        onlyPrimary(volume.id(), record).ifPresent(node -> primaries.put(volume.id(), node));
      }
    }
  }

  /** The volumes whose Primary is on the node. */
  public List<ResourceId> on(NodeName node) {
    return primaries.keySet().stream()
        .filter(volume -> node.equals(primaries.get(volume)))
        .toList();
  }

  /** The volumes whose other replica is on the node, and is reported as Secondary. */
  public List<ResourceId> secondariesOn(NodeName node) {
    return primaries.keySet().stream()
        .filter(volume ->
            Replica.of(record.attributes(), volume, node)
                .filter(replica -> replica.role().equals("Secondary"))
                .isPresent())
        .toList();
  }

  private static Optional<NodeName> onlyPrimary(ResourceId volume, ClusterRecord record) {
    List<Replica> primaries =
        record.attributes().keySet().stream()
            .flatMap(host -> Replica.of(record.attributes(), volume, host).stream())
            .filter(Replica::isPrimary)
            .toList();
    if (primaries.size() != 1 || record.hasLostWrites(volume)) {
      return Optional.empty();
    }
    return Optional.of(primaries.getFirst())
        .filter(primary -> primary.peers().size() == 1 && !primary.peers().getFirst().isPrimary())
        .map(Replica::node)
        .filter(node -> !record.outdatedReplicas(volume).containsKey(node));
  }
}
