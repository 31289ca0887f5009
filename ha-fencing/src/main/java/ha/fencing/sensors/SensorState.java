package ha.fencing.sensors;

import ha.model.hardware.SensorReading.Condition;
import java.util.Optional;

/** The state of an installed component. */
public record SensorState(Condition condition, String detail, Optional<Double> celsius) {
  public static final SensorState UNREADABLE =
      new SensorState(Condition.UNKNOWN, "the BMC has no reading");

  public SensorState(Condition condition, String detail) {
    this(condition, detail, Optional.empty());
  }
}
