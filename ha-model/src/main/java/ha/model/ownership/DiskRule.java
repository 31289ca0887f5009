package ha.model.ownership;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.Rule;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.DiskLocation.StorageClass;
import ha.model.yaml.check.ResourceDependencies;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides whether a VM's writable disks are replicated or shared, or the VM belongs to one server
 * (safety rule S15).
 */
public final class DiskRule {
  private final Definitions definitions;
  private final ResourceDependencies dependencies;
  private final List<MountedFileSystem> mounts;

  public DiskRule(Definitions definitions) {
    this.definitions = definitions;
    dependencies = new ResourceDependencies(definitions);
    mounts =
        definitions.primitives().stream()
            .flatMap(resource -> MountedFileSystem.of(resource).stream())
            .filter(mount -> !mount.directory().isEmpty())
            .toList();
  }

  /** The disks that break the rule according to the servers' latest reports. */
  public static List<UnreplicatedDisk> reported(Definitions definitions, ClusterRecord record) {
    var reports = VmDiskReport.all(definitions, record);
    if (reports.isEmpty()) {
      return List.of();
    }
    DiskRule rule = new DiskRule(definitions);
    return VmDiskSource.all(definitions).stream()
        .flatMap(source -> rule.violations(source.vm(), locations(source, reports)).stream())
        .toList();
  }

  /** The reported disks of a VM that are on none of the cluster's volumes or file systems. */
  public static List<String> foreignDisks(
      ResourceId vm, Definitions definitions, ClusterRecord record) {
    var reports = VmDiskReport.all(definitions, record);
    if (!reports.containsKey(vm)) {
      return List.of();
    }
    DiskRule rule = new DiskRule(definitions);
    return VmDiskSource.all(definitions).stream()
        .filter(source -> source.vm().equals(vm))
        .flatMap(source -> locations(source, reports).stream())
        .filter(disk -> disk.storage() != StorageClass.LOCAL_FILE || !rule.isMounted(disk.target()))
        .map(DiskLocation::path)
        .distinct()
        .toList();
  }

  /** A lost server cannot withdraw its report on a disk that the VM no longer has. */
  private static List<DiskLocation> locations(
      VmDiskSource source, Map<ResourceId, SortedMap<NodeName, VmDiskReport>> reports) {
    return reports.getOrDefault(source.vm(), Collections.emptySortedMap()).values().stream()
        .flatMap(report -> report.disks().stream())
        .filter(disk -> source.mayName(disk.path()))
        .toList();
  }

  /** Takes the VM's locations on all servers, and returns each path at most once. */
  public List<UnreplicatedDisk> violations(ResourceId vm, List<DiskLocation> locations) {
    Map<String, UnreplicatedDisk> found = new TreeMap<>();
    for (DiskLocation disk : locations) {
      reason(vm, disk, locations)
          .filter(_ -> disk.storage() == StorageClass.BACKING_DEVICE || !belongsToOneServer(vm))
          .ifPresent(
              why -> found.putIfAbsent(disk.path(), new UnreplicatedDisk(vm, disk.path(), why)));
    }
    return List.copyOf(found.values());
  }

  private Optional<String> reason(ResourceId vm, DiskLocation disk, List<DiskLocation> all) {
    Optional<String> local = Optional.of("is on a local file system");
    return switch (disk.storage()) {
      case SHARED -> Optional.empty();
      case BACKING_DEVICE ->
          Optional.of("is the backing device of a DRBD volume, so the writes bypass DRBD");
      case LOCAL_FILE -> local.filter(_ -> !isMounted(disk.target()));
      case MISSING_FILE ->
          local.filter(
              _ -> !isMounted(disk.target()) && !isMounted(disk.path()) && !isPrepared(vm));
      case DEVICE ->
          isSameEverywhere(disk, all) || isPrepared(vm)
              ? Optional.empty()
              : Optional.of("is neither on DRBD nor on a disk with the same WWID on all servers");
    };
  }

  private static boolean isSameEverywhere(DiskLocation disk, List<DiskLocation> all) {
    return !disk.wwid().isEmpty()
        && all.stream()
            .filter(other -> other.path().equals(disk.path()))
            .allMatch(other -> other.wwid().equals(disk.wwid()));
  }

  /** A bind mount counts only if its source is on another file system of the cluster. */
  private boolean isMounted(String path) {
    return mounts.stream()
        .filter(mount -> isBelow(path, mount))
        .anyMatch(mount ->
            !mount.showsDirectory()
                || mounts.stream()
                    .anyMatch(other -> !other.showsDirectory() && isBelow(mount.device(), other)));
  }

  private static boolean isBelow(String path, MountedFileSystem mount) {
    return (path + "/").startsWith(mount.directory() + "/");
  }

  /** True if the VM depends on a resource that could create any device, file or bridge. */
  public boolean isPrepared(ResourceId vm) {
    return definitions.primitives().stream()
        .anyMatch(
            other -> hasUnknownEffects(other.agent()) && dependencies.dependsOn(vm, other.id()));
  }

  private static boolean hasUnknownEffects(AgentRef agent) {
    return Stream.of(
            AgentTrait.DRBD,
            AgentTrait.FILESYSTEM,
            AgentTrait.LOCK_MANAGER,
            AgentTrait.VIRTUAL_IP,
            AgentTrait.VIRTUAL_MACHINE,
            AgentTrait.PING,
            AgentTrait.OBSERVER)
        .noneMatch(agent::has);
  }

  /** True if the VM, or the group that contains it, has {@code only-on} with one server. */
  public boolean belongsToOneServer(ResourceId vm) {
    List<ResourceId> names =
        definitions.resources().values().stream()
            .flatMap(top -> top.withParts().stream())
            .filter(part -> part.primitives().stream().anyMatch(one -> one.id().equals(vm)))
            .map(ResourceDefinition::id)
            .toList();
    return definitions
        .constraints(Constraint.Location.class)
        .filter(location -> location.role().isEmpty())
        .filter(location ->
            location.resources() instanceof Constraint.Selector.Ids(List<ResourceId> ids)
                && !Collections.disjoint(ids, names))
        .anyMatch(location ->
            location.preference() instanceof Constraint.Preference.ByRule(var rules)
                && rules.stream().anyMatch(DiskRule::bansAllButOne));
  }

  private static boolean bansAllButOne(Constraint.Preference.ScoredRule scored) {
    return scored.score().equals(Score.MINUS_INFINITY)
        && scored.rule().expressions().size() == 1
        && scored.rule().expressions().getFirst() instanceof Rule.Expression.Attribute node
        && node.attribute().equals("#uname")
        && node.comparison() == Rule.Comparison.NOT_EQUAL;
  }
}
