package ha.model.definition;

import ha.model.Durations;
import ha.model.definition.OptionNames.Cluster;
import java.time.Duration;

/** The cluster options for VMs whose bridge loses its uplink. Values with a rule are ignored. */
public record UplinkSettings(boolean failover, Duration delay) {
  private static final int DELAYS_PER_COOLDOWN = 12;

  public static UplinkSettings of(Definitions definitions) {
    return new UplinkSettings(
        Boolean.parseBoolean(definitions.clusterOptionWithoutRule(Cluster.UPLINK_FAILOVER)),
        Durations.parse(definitions.clusterOptionWithoutRule(Cluster.UPLINK_DELAY)));
  }

  public static boolean areSetIn(Definitions definitions) {
    return definitions.clusterOptions().stream()
        .anyMatch(set ->
            set.values().containsKey(Cluster.UPLINK_FAILOVER)
                || set.values().containsKey(Cluster.UPLINK_DELAY));
  }

  /** The minimum time between two evacuations of one VM. */
  public Duration cooldown() {
    return delay.multipliedBy(DELAYS_PER_COOLDOWN);
  }
}
