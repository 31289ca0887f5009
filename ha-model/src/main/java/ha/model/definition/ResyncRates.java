package ha.model.definition;

import ha.model.definition.OptionNames.Cluster;
import java.util.function.UnaryOperator;

/**
 * The speed limits for resynchronizing a managed volume, in MiB/s.
 *
 * @param minimum the rate to which DRBD slows down while the volume is in use
 */
public record ResyncRates(int minimum, int maximum) {
  public static final ResyncRates DEFAULT =
      read(option -> DefinitionKeys.CLUSTER_OPTIONS.get(option).usual().orElseThrow());

  public static ResyncRates of(Definitions definitions) {
    return read(definitions::clusterOptionWithoutRule);
  }

  private static ResyncRates read(UnaryOperator<String> option) {
    int maximum = Integer.parseInt(option.apply(Cluster.RESYNC_MAX_RATE));
    return new ResyncRates(
        Math.min(maximum, Integer.parseInt(option.apply(Cluster.RESYNC_MIN_RATE))), maximum);
  }
}
