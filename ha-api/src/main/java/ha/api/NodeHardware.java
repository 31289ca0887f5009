package ha.api;

import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.util.List;
import java.util.Optional;

/**
 * The current hardware readings of one node.
 *
 * @param unreadable the sources that have no current readings
 */
public record NodeHardware(List<Sensor> sensors, List<Unreadable> unreadable) {
  public NodeHardware {
    sensors = List.copyOf(sensors);
    unreadable = List.copyOf(unreadable);
  }

  /** Where readings come from. */
  public enum Source {
    BMC,
    KERNEL,
    SMART;

    /** The name in messages. */
    public String text() {
      return this == KERNEL ? "kernel" : name();
    }
  }

  /** A {@link SensorReading} with a rounded value, which {@code hactl} can parse faster. */
  public record Sensor(
      Component component, String name, Condition condition, String detail, Optional<Long> value) {
    public static Sensor of(SensorReading reading) {
      return new Sensor(
          reading.component(),
          reading.name(),
          reading.condition(),
          reading.detail(),
          reading.value().map(Math::round));
    }

    /** For example, {@code power supply 'PSU 2'}. */
    public String label() {
      return component.text() + " '" + name + "'";
    }
  }

  /**
   * A source without current readings.
   *
   * @param failed false if the first reading is still to come
   */
  public record Unreadable(Source source, boolean failed, String detail) {}

  public List<Sensor> faults() {
    return sensors.stream().filter(sensor -> sensor.condition().isFault()).toList();
  }
}
