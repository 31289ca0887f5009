package ha.core.controller.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ownership.VolumeUsers;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.policy.whatif.StorageNodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the scheduler away from the resources of a typed VM until its job has handed them over. A
 * probe would fail, or would find and stop the volume that the job is filling. Also keeps a
 * resource stopped while its volume is half written.
 */
public final class UnfinishedVms {
  private UnfinishedVms() {}

  /** Also limits each managed volume to the nodes of its replicas, which only the log knows. */
  public static Definitions apply(
      Definitions definitions, ClusterRecord record, Stream<ResourceId> active) {
    if (definitions.vms().isEmpty() && record.volumes().isEmpty()) {
      return definitions;
    }
    List<Constraint> constraints = new ArrayList<>(definitions.constraints());
    Set<ResourceId> held = new LinkedHashSet<>();
    definitions
        .vms()
        .forEach((vm, spec) -> {
          if (record.vm(vm).filter(VmRecord::complete).isEmpty()) {
            held.add(vm);
          }
          if (spec.existingVolume().isEmpty()
              && spec.fileSystem().isEmpty()
              && record.volume(spec.volume(vm)).filter(ManagedVolume::complete).isEmpty()) {
            held.add(spec.volume(vm));
          }
        });
    for (ManagedVolume volume : record.volumes()) {
      if (volume.halfWritten().isPresent()) {
        held.addAll(VolumeUsers.of(volume, definitions, record.vms()));
      }
    }
    // Another node may have an old replica under the same DRBD name (S15).
    for (var resource : definitions.primitives()) {
      DrbdVolumes.name(resource)
          .map(name -> allowedNodes(name, definitions, record))
          .ifPresent(nodes -> constraints.addAll(onlyOn(resource.id(), nodes, definitions)));
    }
    // A missing record is no reason to stop a resource that is already running.
    active.forEach(id -> held.remove(new ResourceId(id.base())));
    List<OverrideFact> stops = new ArrayList<>();
    for (ResourceId resource : held) {
      constraints.addAll(onlyOn(resource, List.of(), definitions));
      stops.add(
          new OverrideFact(
              new OperatorOverride.TargetRole(resource, Role.STOPPED, Optional.empty()),
              Instant.EPOCH,
              LedgerEntry.CLUSTER,
              ""));
    }
    return EffectiveConfig.apply(definitions.withConstraints(constraints), stops, Instant.EPOCH);
  }

  private static List<NodeName> allowedNodes(
      String drbdName, Definitions definitions, ClusterRecord record) {
    List<NodeName> nodes = new ArrayList<>(definitions.nodes().keySet());
    for (ManagedVolume volume : record.volumes()) {
      if (volume.oldReplicaOf().filter(name -> name.value().equals(drbdName)).isPresent()) {
        nodes.removeAll(volume.nodes());
      } else if (volume.complete() && volume.name().value().equals(drbdName)) {
        nodes.retainAll(volume.nodes());
        ReleasedReplicas.bannedNode(volume.name(), record).ifPresent(nodes::remove);
      }
    }
    return nodes;
  }

  private static List<Constraint> onlyOn(
      ResourceId resource, List<NodeName> nodes, Definitions definitions) {
    return definitions.nodes().keySet().stream()
        .filter(node -> !nodes.contains(node))
        .map(node ->
            StorageNodes.ban(
                resource,
                node,
                nodes.isEmpty() ? Constraint.Discovery.NEVER : Constraint.Discovery.ALWAYS))
        .toList();
  }
}
