package ha.core.api.config;

import ha.api.NodeLacks.Lack;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ownership.DiskRule;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.StartObstacle;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file systems that the cluster mounts.
 *
 * @param prepared the VMs that depend on a resource that could create any device, file or bridge
 */
public record ClusterMounts(List<MountedFileSystem> mounts, Set<ResourceId> prepared) {
  public static final ClusterMounts NONE = new ClusterMounts(List.of(), Set.of());

  public ClusterMounts {
    mounts = List.copyOf(mounts);
    prepared = Collections.unmodifiableSet(new TreeSet<>(prepared));
  }

  public static ClusterMounts of(Definitions definitions) {
    return new ClusterMounts(
        definitions.primitives().stream().flatMap(p -> MountedFileSystem.of(p).stream()).toList(),
        preparedVms(definitions));
  }

  private static Set<ResourceId> preparedVms(Definitions definitions) {
    List<Primitive> vms =
        definitions.primitives().stream().filter(p -> GuestDigest.appliesTo(p.agent())).toList();
    if (vms.isEmpty()) {
      return new TreeSet<>();
    }
    DiskRule rule = new DiskRule(definitions);
    return vms.stream()
        .map(Primitive::id)
        .filter(rule::isPrepared)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * True if another resource will provide the missing item, such as a file on such a file system.
   */
  public boolean provide(Lack lack) {
    if (lack.obstacle().isPresent()) {
      String path = lack.obstacle().get().subject();
      return lack.is(StartObstacle.Cause.MISSING)
          && (prepared.contains(lack.resource())
              || mounts.stream()
                  .anyMatch(mount ->
                      !mount.directory().isEmpty() && path.startsWith(mount.directory() + "/")));
    }
    return mounts.stream()
        .map(mounted ->
            mounted.resource().id().equals(lack.resource())
                ? mounted.device()
                : mounted.directory())
        .anyMatch(path -> !path.isEmpty() && names(lack.text(), path));
  }

  private static boolean names(String text, String path) {
    return text.contains(path)
        && Pattern.compile(Pattern.quote(path) + "(?![\\w.-])").matcher(text).find();
  }
}
