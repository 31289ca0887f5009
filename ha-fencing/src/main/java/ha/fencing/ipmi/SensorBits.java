package ha.fencing.ipmi;

import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.sensors.SensorState;
import ha.model.hardware.SensorReading.Condition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Interprets the response to Get Sensor Reading. See IPMI 2.0, tables 35-15, 42-2 and 42-3. */
final class SensorBits {
  static final int REDUNDANCY = 0x0b;

  private static final int THRESHOLD = 0x01;
  private static final int STATE = 0x03;
  private static final int PREDICTIVE_FAILURE = 0x04;
  private static final int LIMIT = 0x05;
  private static final int SEVERITY = 0x07;
  private static final int AVAILABILITY = 0x0a;
  private static final int SENSOR_SPECIFIC = 0x6f;
  private static final int SCANNING = 0x40;
  private static final int UNAVAILABLE = 0x20;

  /** Only the name shows whether an asserted state is bad: "PS1 Fan Fail", but "Fan1 Present". */
  private static final Pattern FAULT_FLAG = Pattern.compile("(?i)fail|fault|trip|hot$");

  private record FaultBits(int mask, Condition condition, String detail) {}

  private SensorBits() {}

  static boolean isSupported(int sensorType, int readingType) {
    return !faults(sensorType, readingType).isEmpty();
  }

  /** Empty if the sensor is disabled, its slot is empty, or its meaning is unknown. */
  static Optional<SensorState> decode(SensorRecord sensor, byte[] data) {
    if (sensor.readingType() == STATE && !FAULT_FLAG.matcher(sensor.name().strip()).find()) {
      return Optional.empty();
    }
    if (data.length >= 2 && (data[1] & SCANNING) == 0) {
      return Optional.empty();
    }
    if (data.length < 3 || (data[1] & UNAVAILABLE) != 0) {
      return Optional.of(SensorState.UNREADABLE);
    }
    int bits = Bytes.int8(data, 2);
    Optional<Double> celsius = sensor.scale().map(scale -> scale.apply(data[0]));
    for (FaultBits fault : faults(sensor.sensorType(), sensor.readingType())) {
      if ((bits & fault.mask()) != 0) {
        return Optional.of(new SensorState(fault.condition(), fault.detail(), celsius));
      }
    }
    boolean reportsPresence =
        sensor.sensorType() == SensorRecord.POWER_SUPPLY && sensor.readingType() == SENSOR_SPECIFIC;
    return (reportsPresence && bits == 0)
        ? Optional.empty()
        : Optional.of(new SensorState(Condition.OK, "", celsius));
  }

  /** The most severe fault comes first. */
  private static List<FaultBits> faults(int sensorType, int readingType) {
    return switch (readingType) {
      case THRESHOLD ->
          List.of(
              critical(0b0011_0000, "above the critical threshold"),
              critical(0b0000_0110, "below the critical threshold"),
              warning(0b0000_1000, "above the warning threshold"),
              warning(0b0000_0001, "below the warning threshold"));
      case STATE -> List.of(warning(0b0000_0010, "fault flag set"));
      case LIMIT -> List.of(warning(0b0000_0010, "limit exceeded"));
      case PREDICTIVE_FAILURE -> List.of(warning(0b0000_0010, "failure predicted"));
      case SEVERITY -> List.of(critical(0b0110_1100, "failed"), warning(0b0001_0010, "degraded"));
      case AVAILABILITY ->
          List.of(critical(0b0001_0000, "offline"), warning(0b0100_0000, "degraded"));
      case REDUNDANCY ->
          List.of(
              critical(0b0011_1010, "redundancy lost"),
              warning(0b1100_0100, "redundancy degraded"));
      case SENSOR_SPECIFIC -> specificFaults(sensorType);
      default -> List.of();
    };
  }

  private static List<FaultBits> specificFaults(int sensorType) {
    return switch (sensorType) {
      case SensorRecord.POWER_SUPPLY ->
          List.of(
              critical(0b0001_1000, "input power lost"),
              critical(0b0000_0010, "failed"),
              warning(0b0000_0100, "failure predicted"),
              warning(0b0010_0000, "input power out of range"),
              warning(0b0100_0000, "configuration error"));
      case SensorRecord.POWER_UNIT ->
          List.of(
              critical(0b0001_0000, "input power lost"),
              critical(0b0100_0000, "failed"),
              warning(0b1000_0000, "failure predicted"));
      default -> List.of();
    };
  }

  private static FaultBits critical(int mask, String detail) {
    return new FaultBits(mask, Condition.CRITICAL, detail);
  }

  private static FaultBits warning(int mask, String detail) {
    return new FaultBits(mask, Condition.WARNING, detail);
  }
}
