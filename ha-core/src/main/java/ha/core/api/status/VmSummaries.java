package ha.core.api.status;

import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Redundancy;
import ha.api.ResourceStatus.VmReplication;
import ha.core.api.view.ApiView;
import ha.core.api.view.ReplicaReports;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.vm.HostReport;
import ha.model.vm.MigrationProgress;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.check.ResourceDependencies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Collects the facts that belong in one line about a VM. */
final class VmSummaries {
  private final ApiView view;
  private final Definitions definitions;
  private final ResourceDependencies dependencies;
  private final SortedMap<String, ReplicaSet> replicas;
  private final Map<ResourceId, SortedSet<ResourceId>> users;
  private final List<ResourceDefinition.Clone> volumes = new ArrayList<>();

  VmSummaries(ApiView view, Definitions definitions) {
    this.view = view;
    this.definitions = definitions;
    dependencies = new ResourceDependencies(definitions);
    replicas = new ReplicaReports(view).all();
    users = MigrationVolumes.users(definitions);
    for (ResourceDefinition top : definitions.resources().values()) {
      if (top instanceof ResourceDefinition.Clone clone
          && clone.child() instanceof Primitive child
          && DrbdVolumes.isOne(child)) {
        volumes.add(clone);
      }
    }
  }

  ResourceStatus.VmStatus of(ResourceId vm) {
    Optional<VmSpec> spec = Optional.ofNullable(definitions.vms().get(vm));
    List<ResourceDefinition.Clone> needed =
        volumes.stream().filter(volume -> dependencies.dependsOn(vm, volume.child().id())).toList();
    List<ResourceDefinition.Clone> own =
        needed.stream()
            .filter(volume -> Set.of(vm).equals(users.get(volume.child().id())))
            .toList();
    return new ResourceStatus.VmStatus(
        MigrationProgress.lastPause(view.record().attributes(), vm),
        spec.map(VmSpec::memoryBytes)
            .or(() -> HostReport.memoryOf(vm, view.record().attributes().values())),
        spec.map(VmSpec::cpus),
        own.stream()
            .flatMap(volume -> view.record().volume(volume.child().id()).stream())
            .flatMap(volume -> volume.disks().stream())
            .map(ManagedVolume::bytes)
            .reduce(Long::sum),
        spec.flatMap(typed -> typed.value("cloud-init.address"))
            .map(address -> address.split("/", 2)[0]),
        spec.flatMap(typed -> typed.value(VmSpec.DESCRIPTION)),
        needed.stream()
            .map(volume -> replication(volume.child().id()))
            .max(Comparator.comparing(VmReplication::state)),
        own.stream().map(ResourceDefinition::id).toList());
  }

  private VmReplication replication(ResourceId volume) {
    return view.record().volume(volume).filter(ManagedVolume::isSingle).isPresent()
        ? new VmReplication(Redundancy.SINGLE_REPLICA, "one replica")
        : replication(replicas.getOrDefault(volume.value(), ReplicaSet.EMPTY), view.isSettled());
  }

  /** Only current reports of all replicas prove that they are in sync (S17). */
  static VmReplication replication(ReplicaSet volume, boolean settled) {
    Optional<Replica.Resync> resync = volume.resync();
    if (volume.splitBrain().isPresent()) {
      return new VmReplication(Redundancy.DEGRADED, "split brain");
    } else if (resync.isPresent()) {
      return new VmReplication(Redundancy.RESYNCING, resync.get().text());
    } else if (!volume
        .nodes(replica -> replica.stale().isEmpty() && !replica.isHealthy())
        .isEmpty()) {
      return new VmReplication(Redundancy.DEGRADED, "not in sync");
    } else if (volume.replicas().isEmpty() && settled) {
      return new VmReplication(Redundancy.STOPPED, "stopped");
    }
    return volume.isRedundant()
        ? new VmReplication(Redundancy.IN_SYNC, "in sync")
        : new VmReplication(Redundancy.UNKNOWN, "unknown");
  }
}
