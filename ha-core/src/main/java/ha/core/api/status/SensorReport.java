package ha.core.api.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.api.ApiJson;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeHardware.Source;
import ha.model.NodeName;
import ha.model.hardware.SensorReading;
import ha.model.json.Json;
import ha.model.key.Spelling;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The latest readings of one source. Like a {@link HostProblem}, it is an attribute of the
 * reporting node that the leader keeps only in memory.
 *
 * @param failure why there are no readings
 * @param parts absent for SMART, whose device names are not stable
 */
public record SensorReport(
    List<Sensor> sensors,
    Optional<String> failure,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<PartNames> parts) {
  static final String PREFIX = "#host/hardware/";

  public SensorReport {
    sensors = List.copyOf(sensors);
  }

  /**
   * The differences between the sensors and the installed parts.
   *
   * @param disks parts without a sensor
   * @param groups sensors that are not a part
   */
  public record PartNames(List<String> disks, List<String> groups) {}

  /** The same report, for use in the {@link HardwareInventory}. */
  public SensorReport withParts(List<String> disks, List<String> groups) {
    return new SensorReport(sensors, failure, Optional.of(new PartNames(disks, groups)));
  }

  public static SensorReport of(List<SensorReading> readings) {
    return new SensorReport(
        readings.stream().map(Sensor::of).toList(), Optional.empty(), Optional.empty());
  }

  public static SensorReport failed(String why) {
    return new SensorReport(List.of(), Optional.of(why), Optional.empty());
  }

  /** The name of the attribute with readings of {@code node}, whichever node reports them. */
  public static String attribute(NodeName node, Source source) {
    return PREFIX + node + "/" + Spelling.of(source);
  }

  static boolean isAttribute(String name) {
    return name.startsWith(PREFIX);
  }

  /** The value of the attribute. */
  public String write() {
    return Json.text(this);
  }

  static SensorReport read(String value) {
    try {
      return ApiJson.read(value.getBytes(StandardCharsets.UTF_8), SensorReport.class);
    } catch (IllegalArgumentException e) {
      return failed("the report is too large, or comes from a newer version");
    }
  }
}
