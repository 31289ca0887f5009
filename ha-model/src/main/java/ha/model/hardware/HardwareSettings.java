package ha.model.hardware;

import ha.model.Durations;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames.Cluster;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.time.Duration;
import java.util.function.Function;

/** The cluster options for hardware monitoring and evacuation. Values with a rule are ignored. */
public record HardwareSettings(
    boolean monitoring, Duration interval, boolean evacuation, Duration delay, boolean hostFaults) {
  private static final int DELAYS_PER_COOLDOWN = 12;

  public static HardwareSettings of(Definitions definitions) {
    Function<String, String> option = definitions::clusterOptionWithoutRule;
    String moves = option.apply(Cluster.EVACUATION);
    String reads = option.apply(Cluster.HARDWARE_MONITORING);
    // Each of the two options defaults to the other.
    boolean monitoring = Boolean.parseBoolean(reads.isEmpty() ? moves : reads);
    boolean evacuation = moves.isEmpty() || Boolean.parseBoolean(moves);
    Duration interval = Durations.parse(option.apply(Cluster.HARDWARE_INTERVAL));
    // A single wrong reading must not move a VM.
    Duration delay =
        Durations.max(
            Durations.parse(option.apply(Cluster.EVACUATION_DELAY)), interval.multipliedBy(2));
    return new HardwareSettings(
        monitoring,
        interval,
        evacuation && monitoring,
        delay,
        Boolean.parseBoolean(option.apply(Cluster.EVACUATION_HOST_FAULTS)));
  }

  /** The minimum time between two evacuations of one VM. */
  public Duration cooldown() {
    return delay.multipliedBy(DELAYS_PER_COOLDOWN);
  }

  /** Whether such a reading is a reason to leave a node. */
  public boolean isSerious(Component component, Condition condition) {
    return switch (component) {
      case POWER_SUPPLY, FAN, TEMPERATURE -> condition == Condition.CRITICAL;
      case RAID, MEMORY, BOND -> hostFaults && condition.isFault();
      case DISK -> false; // DRBD writes to both replicas, wherever the VM runs.
    };
  }
}
