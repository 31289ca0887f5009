package ha.fencing.ipmi;

import ha.fencing.ipmi.wire.Bytes;
import ha.model.hardware.SensorReading.Component;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A sensor as a full or compact sensor data record (SDR) describes it. See IPMI 2.0, tables 43-1
 * and 43-2.
 *
 * @param scale present for a temperature with a linear reading in degrees Celsius
 */
record SensorRecord(
    Component component,
    String name,
    int lun,
    int number,
    int sensorType,
    int readingType,
    Optional<LinearScale> scale) {
  static final int POWER_SUPPLY = 0x08;
  static final int POWER_UNIT = 0x09;

  private static final int TEMPERATURE = 0x01;
  private static final int FAN = 0x04;
  private static final int FULL = 1;
  private static final int COMPACT = 2;
  private static final int BMC_ADDRESS = 0x20;
  private static final int SUPPLY_ENTITY = 0x0a;
  private static final int CELSIUS = 1;
  private static final int LATIN_1 = 3;

  /**
   * Converts a raw reading.
   *
   * @param format 0 for unsigned, 1 for one's complement, 2 for two's complement
   */
  record LinearScale(int format, double factor, double offset) {
    double apply(byte raw) {
      int value = format == 0 ? Byte.toUnsignedInt(raw) : raw;
      if (format == 1 && value < 0) {
        value++;
      }
      return Math.rint((factor * value + offset) * 100) / 100;
    }
  }

  /** False if the start of a record, at least its header, shows that the rest is not needed. */
  static boolean mayBeRelevant(byte[] start) {
    // Sensors of other controllers would need bridged requests.
    return (start[3] == FULL || start[3] == COMPACT)
        && (start.length <= 13
            || (start[5] == BMC_ADDRESS
                && componentOf(start[12]).isPresent()
                && SensorBits.isSupported(start[12], start[13])));
  }

  /** The supported sensors in a record. A compact record can describe several. */
  static List<SensorRecord> parse(byte[] sdr) {
    int nameAt = (sdr.length > 3 && sdr[3] == FULL) ? 47 : 31;
    if (sdr.length <= nameAt || !mayBeRelevant(sdr)) {
      return List.of();
    }
    int first = Bytes.int8(sdr, 7);
    int count = sdr[3] == COMPACT ? Math.max(1, sdr[23] & 0x0f) : 1;
    Component component = componentOf(sdr[12]).orElseThrow();
    String name = count == 1 ? withBay(nameOf(sdr, nameAt), sdr) : nameOf(sdr, nameAt);
    return IntStream.range(first, Math.min(first + count, 0xff))
        .mapToObj(
            n -> new SensorRecord(component, name, sdr[6] & 3, n, sdr[12], sdr[13], scaleOf(sdr)))
        .toList();
  }

  private static Optional<Component> componentOf(int sensorType) {
    return switch (sensorType) {
      case TEMPERATURE -> Optional.of(Component.TEMPERATURE);
      case FAN -> Optional.of(Component.FAN);
      case POWER_SUPPLY, POWER_UNIT -> Optional.of(Component.POWER_SUPPLY);
      default -> Optional.empty();
    };
  }

  /** Dell names the sensor of every supply "Status". The entity instance identifies the supply. */
  private static String withBay(String name, byte[] sdr) {
    boolean ambiguous =
        sdr[8] == SUPPLY_ENTITY
            && sdr[13] != SensorBits.REDUNDANCY
            && name.chars().noneMatch(Character::isDigit);
    return ambiguous ? "PSU " + (sdr[9] & 0x7f) + " " + name : name;
  }

  private static String nameOf(byte[] sdr, int at) {
    int length = Math.min(sdr[at] & 0x1f, sdr.length - at - 1);
    String text = new String(sdr, at + 1, length, StandardCharsets.ISO_8859_1).split("\0", -1)[0];
    // Some BMCs leave the encoding at 0 and send plain text. Packed encodings are not decoded.
    int encoding = Bytes.int8(sdr, at) >> 6;
    return ((encoding == LATIN_1 || encoding == 0) && !text.isBlank())
        ? text
        : "Sensor " + Bytes.int8(sdr, 7);
  }

  private static Optional<LinearScale> scaleOf(byte[] sdr) {
    int format = Bytes.int8(sdr, 20) >> 6;
    boolean linear = sdr[3] == FULL && format != 3 && (sdr[23] & 0x7f) == 0;
    if (!linear || sdr[12] != TEMPERATURE || sdr[21] != CELSIUS) {
      return Optional.empty();
    }
    double resultScale = Math.pow(10, sdr[29] >> 4);
    double offsetScale = Math.pow(10, (sdr[29] << 28) >> 28);
    return Optional.of(
        new LinearScale(
            format,
            signed10(sdr, 24) * resultScale,
            signed10(sdr, 26) * offsetScale * resultScale));
  }

  private static int signed10(byte[] sdr, int at) {
    return ((sdr[at + 1] >> 6) << 8) | Bytes.int8(sdr, at);
  }
}
