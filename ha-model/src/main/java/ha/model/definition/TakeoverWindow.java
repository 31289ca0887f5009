package ha.model.definition;

import ha.model.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * Interprets {@code takeover-window}: how long one of two nodes may take over a volume (ADR 11).
 */
public final class TakeoverWindow {
  public static final String KEY = OptionNames.Cluster.TAKEOVER_WINDOW;

  /** Covers the login to a BMC and its latency. */
  private static final Duration POWER_OFF = Duration.ofSeconds(13);

  private TakeoverWindow() {}

  /** The effective window; empty if it is disabled or does not apply to this cluster. */
  public static Optional<Duration> of(Definitions definitions) {
    return Durations.read(definitions.clusterOptionWithoutRule(KEY))
        .filter(window -> window.isPositive() && obstacle(definitions).isEmpty())
        .map(window -> Durations.max(window, minimum(definitions.cluster())));
  }

  /** How long a fence may be postponed so that its next turn still ends within the window. */
  static Optional<Duration> maxFenceWait(Definitions definitions) {
    ClusterSettings settings = definitions.cluster();
    return of(definitions)
        .map(window -> window.minus(minimum(settings)).minus(settings.fenceDelay()))
        .map(spare -> Durations.max(spare, settings.fenceDelay()));
  }

  /** From the end of a lease until a fence in the last turn of the first round is confirmed. */
  private static Duration minimum(ClusterSettings settings) {
    return settings
        .detection()
        .minus(settings.lease())
        .plus(settings.fenceDelay().multipliedBy(2))
        .plus(POWER_OFF);
  }

  /** Why the option has no effect in this cluster; empty if it has, or would have. */
  public static Optional<String> obstacle(Definitions definitions) {
    var nodes = definitions.nodes().values();
    if (nodes.size() != 2
        || !definitions.witnesses().isEmpty()
        || nodes.stream().anyMatch(node -> !node.hasLinks() || node.votes() == 0)) {
      return Optional.of("the cluster does not consist of exactly two voting servers");
    }
    if (definitions.clusterOption(OptionNames.Cluster.FENCING).equals(Optional.of("false"))) {
      return Optional.of("fencing is disabled");
    }
    if (!definitions.cluster().lastMan()) {
      return Optional.of("'last-man-standing' is false");
    }
    // A fallback fence succeeds without the BMC, but possibly only after the window.
    boolean fallback =
        nodes.stream().anyMatch(node -> levels(definitions, node) > 1)
            || definitions.fenceDevices().values().stream()
                .anyMatch(device -> device.has(DeviceTrait.SELF_FENCING));
    return fallback
        ? Optional.of("the cluster has a fallback fencing level or a self-fencing device")
        : Optional.empty();
  }

  private static long levels(Definitions definitions, NodeDefinition node) {
    return definitions.fencingTopology().stream()
        .filter(level -> level.isFor(node.name(), node.attributes()))
        .count();
  }
}
