package ha.core.api.status;

import ha.api.ApiJson;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeHardware.Source;
import ha.fencing.BmcSensors;
import ha.model.NodeName;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts that a node has had. A persistent attribute stores them, so that a part that disappears
 * during a reboot is noticed too.
 */
public record HardwareInventory(List<KnownPart> parts) {
  static final String ATTRIBUTE = LastingAttributes.named("#hardware");

  /** Below the limit for the value of an attribute, which would truncate the JSON. */
  private static final int MAX_CHARACTERS = 60_000;

  public HardwareInventory {
    parts = List.copyOf(parts);
  }

  /** A part that has had a reading. */
  public record KnownPart(Source source, Component component, String name) {
    static KnownPart of(Source source, Sensor sensor) {
      return new KnownPart(source, sensor.component(), sensor.name());
    }

    /** Only a warning, because a firmware update that renames a sensor must not move VMs. */
    Sensor asMissing() {
      return new Sensor(component, name, Condition.WARNING, "missing", Optional.empty());
    }
  }

  static HardwareInventory of(ClusterRecord record, NodeName node) {
    String value =
        record.attributes().getOrDefault(node, Collections.emptySortedMap()).get(ATTRIBUTE);
    try {
      return value == null
          ? new HardwareInventory(List.of())
          : ApiJson.read(value.getBytes(StandardCharsets.UTF_8), HardwareInventory.class);
    } catch (IllegalArgumentException e) {
      return new HardwareInventory(List.of()); // The next readings replace the invalid value.
    }
  }

  String write() {
    return Json.text(this);
  }

  HardwareInventory with(Source source, SensorReport report) {
    var more =
        new HardwareInventory(
            Stream.concat(parts.stream(), present(source, report).stream()).distinct().toList());
    return more.equals(this) || more.write().length() > MAX_CHARACTERS ? this : more;
  }

  HardwareInventory without(List<KnownPart> removed) {
    return new HardwareInventory(parts.stream().filter(part -> !removed.contains(part)).toList());
  }

  /** Empty after a failed read, which shows nothing about any part. */
  List<KnownPart> missing(Source source, SensorReport report) {
    if (report.parts().isEmpty()) {
      return List.of();
    }
    List<KnownPart> present = present(source, report);
    return parts.stream()
        .filter(part -> part.source() == source && !present.contains(part) && isGone(part, report))
        .toList();
  }

  /** Whether a part without a reading is missing, and not only unknown. */
  private static boolean isGone(KnownPart part, SensorReport report) {
    return switch (part.component()) {
      // Many BMCs keep the sensor of an empty slot, and report it as unavailable.
      case POWER_SUPPLY, FAN, DISK -> true;
      case TEMPERATURE, RAID, MEMORY, BOND ->
          report.sensors().size() < BmcSensors.MAX_READINGS
              && report.sensors().stream()
                  .noneMatch(sensor -> KnownPart.of(part.source(), sensor).equals(part));
    };
  }

  /** The sensors of a report, with the missing parts, and without slots that were always empty. */
  List<Sensor> sensors(Source source, SensorReport report) {
    List<KnownPart> missing = missing(source, report);
    return Stream.concat(
            missing.stream().map(KnownPart::asMissing),
            report.sensors().stream()
                .filter(sensor -> !missing.contains(KnownPart.of(source, sensor)))
                .filter(sensor -> source != Source.BMC || !isUnused(sensor)))
        .toList();
  }

  /** True if the BMC has had readings of this kind, but never from this sensor. */
  private boolean isUnused(Sensor sensor) {
    return sensor.condition() == Condition.UNKNOWN
        && sensor.value().isEmpty()
        && !parts.contains(KnownPart.of(Source.BMC, sensor))
        && parts.stream().anyMatch(part -> part.component() == sensor.component());
  }

  private static List<KnownPart> present(Source source, SensorReport report) {
    return report.parts().stream()
        .flatMap(names ->
            Stream.concat(
                names.disks().stream().map(disk -> new KnownPart(source, Component.DISK, disk)),
                report.sensors().stream()
                    .filter(sensor -> sensor.condition() != Condition.UNKNOWN)
                    .filter(sensor -> !names.groups().contains(sensor.name()))
                    .map(sensor -> KnownPart.of(source, sensor))))
        .toList();
  }
}
