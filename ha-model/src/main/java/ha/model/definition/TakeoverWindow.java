package ha.model.definition;

import ha.model.Durations;
import ha.model.definition.PairTopology.Fallback;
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

  /**
   * The effective window while all added devices work; empty if it is disabled or does not apply.
   */
  public static Optional<Duration> of(Definitions definitions) {
    return of(definitions, Fallback.POWER_SWITCH);
  }

  /** The same for a cluster whose state allows a window with fallbacks up to {@code tolerated}. */
  public static Optional<Duration> of(Definitions definitions, Fallback tolerated) {
    return Durations.read(definitions.clusterOptionWithoutRule(KEY))
        .filter(window -> window.isPositive() && applies(definitions, tolerated))
        .map(window -> Durations.max(window, minimum(definitions.cluster())));
  }

  /** From the end of a lease until a fence in the last turn of the first round is confirmed. */
  private static Duration minimum(ClusterSettings settings) {
    return settings
        .detection()
        .minus(settings.lease())
        .plus(settings.fenceDelay().multipliedBy(2))
        .plus(POWER_OFF);
  }

  /** Whether the option has an effect in this cluster, or would have one. */
  public static boolean applies(Definitions definitions, Fallback tolerated) {
    return PairTopology.isPair(definitions)
        && !definitions.clusterOption(OptionNames.Cluster.FENCING).equals(Optional.of("false"))
        && definitions.cluster().lastMan()
        && PairTopology.fallback(definitions).compareTo(tolerated) <= 0;
  }
}
