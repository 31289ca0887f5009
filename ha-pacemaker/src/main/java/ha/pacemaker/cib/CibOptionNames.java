package ha.pacemaker.cib;

import ha.model.definition.OptionNames;
import java.util.Map;
import java.util.Optional;

/** Maps Pacemaker's option names to ours. */
public final class CibOptionNames {
  /** Maps legacy cluster option names to those of Pacemaker 3.0.2. */
  private static final Map<String, String> PRESENT =
      Map.of(
          "stonith-enabled", "fencing-enabled",
          "stonith-action", "fencing-action",
          "stonith-timeout", "fencing-timeout",
          "stonith-max-attempts", "fencing-max-attempts",
          "stonith-watchdog-timeout", "fencing-watchdog-timeout",
          "fence-reaction", "fencing-reaction",
          "stop-orphan-resources", "stop-removed-resources",
          "stop-orphan-actions", "cancel-removed-actions");

  private static final Map<String, String> CLUSTER =
      Map.ofEntries(
          Map.entry("fencing-enabled", OptionNames.Cluster.FENCING),
          Map.entry("fencing-action", OptionNames.Cluster.FENCE_ACTION),
          Map.entry("fencing-timeout", OptionNames.Cluster.FENCE_TIMEOUT),
          Map.entry("stop-removed-resources", OptionNames.Cluster.STOP_ORPHAN_RESOURCES),
          Map.entry("cancel-removed-actions", OptionNames.Cluster.STOP_ORPHAN_OPERATIONS),
          Map.entry("symmetric-cluster", OptionNames.Cluster.SYMMETRIC),
          Map.entry("symmetric_cluster", OptionNames.Cluster.SYMMETRIC),
          Map.entry("stonith_enabled", OptionNames.Cluster.FENCING),
          Map.entry("stonith_action", OptionNames.Cluster.FENCE_ACTION),
          Map.entry("no_quorum_policy", OptionNames.Cluster.NO_QUORUM_POLICY),
          Map.entry("maintenance-mode", OptionNames.Cluster.MAINTENANCE),
          Map.entry("stop_orphan_actions", OptionNames.Cluster.STOP_ORPHAN_OPERATIONS),
          Map.entry("stop_orphan_resources", OptionNames.Cluster.STOP_ORPHAN_RESOURCES),
          Map.entry("enable-startup-probes", OptionNames.Cluster.ENABLE_PROBES),
          Map.entry("default-resource-stickiness", OptionNames.Cluster.DEFAULT_STICKINESS),
          Map.entry("default_resource_stickiness", OptionNames.Cluster.DEFAULT_STICKINESS),
          Map.entry("startup_fencing", OptionNames.Cluster.STARTUP_FENCING));
  private static final Map<String, String> RESOURCE =
      Map.ofEntries(
          Map.entry("resource-stickiness", OptionNames.Resource.STICKINESS),
          Map.entry("is-managed", OptionNames.Resource.MANAGED),
          Map.entry("allow-migrate", OptionNames.Resource.LIVE_MIGRATION),
          Map.entry("master-max", OptionNames.Resource.PROMOTED_MAX),
          Map.entry("master-node-max", OptionNames.Resource.PROMOTED_NODE_MAX));

  private CibOptionNames() {}

  /** Our name for a cluster option, or Pacemaker's current name if we have none. */
  static String cluster(String name) {
    String present = present(name).orElse(name);
    return CLUSTER.getOrDefault(present, present);
  }

  /** The current name for a legacy cluster option name. */
  static Optional<String> present(String name) {
    return Optional.ofNullable(PRESENT.get(name));
  }

  /** Our name for a resource option, or the given name if we have none. */
  public static String resource(String name) {
    return RESOURCE.getOrDefault(name, name);
  }

  static String same(String name) {
    return name;
  }
}
