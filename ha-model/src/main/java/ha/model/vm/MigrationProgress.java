package ha.model.vm;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The latest live migration of a VM, as its source reports it in a node attribute.
 *
 * @param id differs from that of the VM's earlier migrations on this node
 * @param percent of the memory that has been copied; it falls if the guest changes copied memory
 * @param remaining at the current speed; absent if the migration makes no progress
 * @param pause how long the guest did not run; present after a migration, if it was measured
 */
public record MigrationProgress(
    String id, int percent, Optional<Duration> remaining, Optional<Duration> pause) {
  private static final String PREFIX = "#migration-";

  public static String attribute(ResourceId vm) {
    return PREFIX + "progress-" + vm.base();
  }

  /** The leader sets this attribute of the source to the ID of the migration to cancel. */
  public static String cancelAttribute(ResourceId vm) {
    return PREFIX + "cancel-" + vm.base();
  }

  /** As {@link #cancelAttribute}, after the volume's two Primaries have lost their connection. */
  public static String cutOffAttribute(ResourceId vm) {
    return PREFIX + "cut-off-" + vm.base();
  }

  /** No decision depends on these attributes. */
  public static boolean isAttribute(String name) {
    return name.startsWith(PREFIX);
  }

  /** The key for {@code hactl cancel}. */
  public static String requestKey(ResourceId vm) {
    return "migration/" + vm.base();
  }

  /** From the attributes of one node. */
  public static Optional<MigrationProgress> of(Map<String, String> attributes, ResourceId vm) {
    try {
      return Optional.ofNullable(attributes.get(attribute(vm)))
          .map(json -> Json.read(json, MigrationProgress.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The pause of the VM's latest migration. */
  public static Optional<Duration> lastPause(
      Map<NodeName, ? extends Map<String, String>> nodes, ResourceId vm) {
    return nodes.values().stream()
        .flatMap(attributes -> of(attributes, vm).flatMap(MigrationProgress::pause).stream())
        .findFirst();
  }

  public boolean isRunning() {
    return pause.isEmpty();
  }
}
