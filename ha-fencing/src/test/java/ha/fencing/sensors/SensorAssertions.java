package ha.fencing.sensors;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.ipmi.sim.SimulatedSensors;
import ha.fencing.ipmi.sim.SimulatedSensors.Part;
import java.time.Duration;
import java.util.List;

/** Checks that apply to both IPMI and Redfish. */
public final class SensorAssertions {
  private SensorAssertions() {}

  public static BmcSensors.Result read(BmcSensors device) {
    return device.readSensors(Deadline.after(Duration.ofSeconds(60)));
  }

  public static List<String> lines(BmcSensors.Result result) {
    assertThat(result).isInstanceOf(BmcSensors.Readings.class);
    return ((BmcSensors.Readings) result)
        .readings().stream()
            .map(r -> r.name() + " " + r.condition() + r.value().map(v -> " " + v).orElse(""))
            .toList();
  }

  public static void assertFailed(BmcSensors.Result result, Cause cause) {
    assertThat(result)
        .isInstanceOfSatisfying(
            BmcSensors.Failed.class, f -> assertThat(f.cause()).isEqualTo(cause));
  }

  public static void assertFollowsFaults(BmcSensors device, SimulatedSensors sensors) {
    assertThat(lines(read(device)))
        .containsExactly("PSU 1 OK", "PSU 2 OK", "Fan 1 OK", "Inlet Temp OK 22.0");
    List.of(Part.POWER_SUPPLY_2, Part.FAN, Part.TEMPERATURE).forEach(sensors::fail);
    assertThat(lines(read(device)))
        .containsExactly(
            "PSU 2 CRITICAL", "Fan 1 CRITICAL", "Inlet Temp CRITICAL 55.0", "PSU 1 OK");
    sensors.repair(Part.TEMPERATURE);
    sensors.remove(Part.FAN);
    sensors.remove(Part.POWER_SUPPLY_2);
    assertThat(lines(read(device)))
        .containsExactly("PSU Redundancy CRITICAL", "PSU 1 OK", "Inlet Temp OK 22.0");
  }
}
