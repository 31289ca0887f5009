package ha.model.definition;

import ha.model.Durations;
import java.time.Duration;
import java.util.Optional;

/** Interprets {@code hanging-disk-timeout}. */
public final class HangingDiskTimeout {
  public static final String KEY = OptionNames.Cluster.HANGING_DISK_TIMEOUT;

  private HangingDiskTimeout() {}

  /** Empty if a hanging disk is only reported. */
  public static Optional<Duration> of(Definitions definitions) {
    return Durations.read(definitions.clusterOptionWithoutRule(KEY)).filter(Duration::isPositive);
  }
}
