package ha.policy.facts;

import ha.model.Durations;
import ha.model.Score;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.key.Key;
import ha.model.plan.PlannedAction.FenceMode;
import ha.policy.options.AttributeSets;
import ha.policy.options.OptionValues;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;

/**
 * The parsed cluster options.
 *
 * @param healthBase used only by the progressive health strategy
 * @param healthColours the score of each color; empty if node health is ignored
 */
public record ClusterOptions(
    QuorumPolicy quorumPolicy,
    boolean symmetric,
    boolean fencing,
    FenceMode fenceMode,
    boolean startupFencing,
    boolean concurrentFencing,
    boolean maintenance,
    boolean stopAll,
    boolean stopOrphanResources,
    boolean stopOrphanOperations,
    boolean startFailureIsFatal,
    boolean probes,
    PlacementStrategy strategy,
    int healthBase,
    Map<String, Integer> healthColours,
    boolean shutdownLock,
    Duration shutdownLockLimit,
    int defaultStickiness,
    boolean haveWatchdog,
    boolean waitForWholeClone) {

  /** What happens to resources of a partition without quorum. */
  public enum QuorumPolicy {
    STOP,
    FREEZE,
    IGNORE,
    DEMOTE,
    FENCE
  }

  /** How node capacity affects placement. */
  public enum PlacementStrategy {
    DEFAULT,
    UTILIZATION,
    MINIMAL,
    BALANCED
  }

  /** Reads the options that apply at {@code now}. */
  public static ClusterOptions of(Definitions definitions, Instant now) {
    Written o =
        new Written(AttributeSets.values(definitions.clusterOptions(), RuleContext.at(now)));
    boolean fencing = o.flag(OptionNames.Cluster.FENCING);
    String health = o.text(OptionNames.Cluster.NODE_HEALTH_STRATEGY).toLowerCase(Locale.ROOT);
    return new ClusterOptions(
        quorumPolicy(o.text(OptionNames.Cluster.NO_QUORUM_POLICY), fencing),
        o.flag(OptionNames.Cluster.SYMMETRIC),
        fencing,
        o.text(OptionNames.Cluster.FENCE_ACTION).matches("off|poweroff")
            ? FenceMode.OFF
            : FenceMode.REBOOT,
        o.flag(OptionNames.Cluster.STARTUP_FENCING),
        o.flag(OptionNames.Cluster.CONCURRENT_FENCING),
        o.flag(OptionNames.Cluster.MAINTENANCE),
        o.flag(OptionNames.Cluster.STOP_ALL_RESOURCES),
        o.flag(OptionNames.Cluster.STOP_ORPHAN_RESOURCES),
        o.flag(OptionNames.Cluster.STOP_ORPHAN_OPERATIONS),
        o.flag(OptionNames.Cluster.START_FAILURE_IS_FATAL),
        o.flag(OptionNames.Cluster.ENABLE_PROBES),
        strategy(o.text(OptionNames.Cluster.PLACEMENT_STRATEGY)),
        health.equals("progressive") ? o.score(OptionNames.Cluster.NODE_HEALTH_BASE) : 0,
        colours(health, o),
        o.flag(OptionNames.Cluster.SHUTDOWN_LOCK),
        Durations.readAny(o.text(OptionNames.Cluster.SHUTDOWN_LOCK_LIMIT)).orElse(Duration.ZERO),
        o.score(OptionNames.Cluster.DEFAULT_STICKINESS),
        o.flag("have-watchdog"),
        o.flag(OptionNames.Cluster.WAIT_FOR_WHOLE_CLONE));
  }

  /** The configured options. Missing or invalid ones take their default from the key table. */
  private record Written(Map<String, String> values) {
    String text(String name) {
      return values.getOrDefault(name, usual(name));
    }

    boolean flag(String name) {
      return OptionValues.flag(values, name, usual(name).equals("true"));
    }

    int score(String name) {
      return OptionValues.score(values, name, Score.parse(usual(name)).value());
    }

    private static String usual(String name) {
      return DefinitionKeys.CLUSTER_OPTIONS.find(name).flatMap(Key::usual).orElse("");
    }
  }

  private static QuorumPolicy quorumPolicy(String text, boolean fencing) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "freeze" -> QuorumPolicy.FREEZE;
      case "ignore" -> QuorumPolicy.IGNORE;
      case "demote" -> QuorumPolicy.DEMOTE;
      case "fence", "suicide" -> fencing ? QuorumPolicy.FENCE : QuorumPolicy.STOP;
      default -> QuorumPolicy.STOP;
    };
  }

  private static PlacementStrategy strategy(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "utilization" -> PlacementStrategy.UTILIZATION;
      case "minimal" -> PlacementStrategy.MINIMAL;
      case "balanced" -> PlacementStrategy.BALANCED;
      default -> PlacementStrategy.DEFAULT;
    };
  }

  private static Map<String, Integer> colours(String strategy, Written o) {
    return switch (strategy) {
      case "migrate-on-red" -> Map.of("green", 0, "yellow", 0, "red", -Scores.INFINITY);
      case "only-green" -> Map.of("green", 0, "yellow", -Scores.INFINITY, "red", -Scores.INFINITY);
      case "progressive", "custom" ->
          Map.of(
              "green", o.score(OptionNames.Cluster.NODE_HEALTH_GREEN),
              "yellow", o.score(OptionNames.Cluster.NODE_HEALTH_YELLOW),
              "red", o.score(OptionNames.Cluster.NODE_HEALTH_RED));
      default -> Map.of();
    };
  }
}
