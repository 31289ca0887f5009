package ha.cli.command.backup;

import ha.api.ApiError;
import ha.api.ResourceStatus;
import ha.api.backup.Backup;
import ha.api.backup.NodeArchive;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.RestoredStorage;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads the volumes, VMs and outdated marks from a backup. Older backups have only the marks. */
final class BackupStorage {
  private static final String REASON =
      "the cluster was restored from a backup, and the replicas have not been compared since";

  private record SavedStatus(List<OverrideFact> overrides, List<ResourceStatus> resources) {}

  private BackupStorage() {}

  /**
   * Marks every replica, because any of them may have missed writes after the backup.
   *
   * @throws CommandFailure if the records are invalid
   */
  static RestoredStorage of(Backup backup) {
    ManagedVolumeList saved = read(backup, NodeArchive.VOLUMES, ManagedVolumeList.class);
    List<ManagedVolume> volumes = saved.volumes();
    SavedStatus status = read(backup, NodeArchive.STATUS, SavedStatus.class);
    SortedMap<String, OverrideFact> marks = new TreeMap<>();
    SortedMap<ResourceId, Set<NodeName>> replicas = new TreeMap<>();
    status.resources().forEach(resource -> addReplicas(resource, replicas));
    volumes.stream()
        .filter(volume -> volume.complete() && !volume.hasFiles())
        .forEach(volume -> replicas.put(volume.name(), new TreeSet<>(volume.nodes())));
    for (OverrideFact fact : status.overrides()) {
      if (fact.override() instanceof ReplicaBehind mark) {
        marks.put(mark.key(), fact);
        replicas.getOrDefault(mark.resource(), new TreeSet<>()).add(mark.node());
      }
    }
    // The peer of a single replica is outside the cluster, and could never clear the mark.
    replicas.values().removeIf(nodes -> nodes.size() < 2);
    // A managed volume may have gained a second replica with newer data since the backup.
    volumes.stream()
        .filter(volume -> volume.complete() && volume.isSingle())
        .forEach(volume -> replicas.putIfAbsent(volume.name(), Set.copyOf(volume.nodes())));
    replicas.forEach((resource, nodes) -> {
      for (NodeName node : nodes) {
        ReplicaBehind mark = new ReplicaBehind(resource, node, 0);
        marks.putIfAbsent(
            mark.key(), new OverrideFact(mark, backup.about().at(), LedgerEntry.CLUSTER, REASON));
      }
    });
    boolean former =
        !(volumes.isEmpty() && marks.isEmpty())
            && !backup.files().containsKey(NodeArchive.NEW_DEFAULTS);
    return new RestoredStorage(
        volumes, List.copyOf(marks.values()), saved.vms(), Optional.of(true).filter(_ -> former));
  }

  /** Only the built-in agent reports the evidence that clears a mark. */
  private static void addReplicas(
      ResourceStatus resource, Map<ResourceId, Set<NodeName>> replicas) {
    if ("drbd".equals(resource.agent())) {
      for (ResourceStatus.Instance instance : resource.instances()) {
        Set<NodeName> nodes =
            replicas.computeIfAbsent(new ResourceId(instance.id().base()), _ -> new TreeSet<>());
        instance.node().ifPresent(nodes::add);
      }
    }
    resource.children().forEach(child -> addReplicas(child, replicas));
  }

  private static <T> T read(Backup backup, String name, Class<T> type) {
    try {
      return Json.read(
          backup.files().getOrDefault(name, "{}".getBytes(StandardCharsets.UTF_8)), type);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(
          ApiError.Kind.INVALID,
          CommandError.BACKUP_INVALID,
          name + " in the backup is invalid, so nothing was changed: " + e.getMessage(),
          Fix.advice("use a backup that has not been edited"));
    }
  }
}
