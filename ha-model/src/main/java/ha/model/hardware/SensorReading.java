package ha.model.hardware;

import java.util.Locale;
import java.util.Optional;

/**
 * The condition of one hardware component.
 *
 * @param name stable, and unique among a node's components of this kind: "PSU 2", "sda", "bond0"
 * @param detail the reason for the condition, for people; may be empty
 * @param value degrees Celsius for a temperature; the error count for a disk or for memory
 */
public record SensorReading(
    Component component, String name, Condition condition, String detail, Optional<Double> value) {
  /** The kind of hardware. */
  public enum Component {
    POWER_SUPPLY,
    FAN,
    TEMPERATURE,
    DISK,
    RAID,
    MEMORY,
    BOND;

    /** The name in messages. */
    public String text() {
      return this == RAID ? "RAID array" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** A component that cannot be read is {@link #UNKNOWN}: neither healthy nor faulty. */
  public enum Condition {
    OK,
    WARNING,
    CRITICAL,
    UNKNOWN;

    public boolean isFault() {
      return this == WARNING || this == CRITICAL;
    }
  }
}
