package ha.fencing.redfish.sim;

import static ha.fencing.redfish.sim.RedfishDocuments.CHASSIS;
import static ha.fencing.redfish.sim.RedfishDocuments.collection;
import static ha.fencing.redfish.sim.RedfishDocuments.link;

import ha.fencing.ipmi.sim.SimulatedSensors;
import ha.fencing.ipmi.sim.SimulatedSensors.Part;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The chassis of a simulated controller, and its sensors. */
record ChassisDocuments(RedfishBehavior behavior, SimulatedSensors sensors) {
  private static final String SUPPLIES = CHASSIS + "/PowerSubsystem/PowerSupplies";
  private static final String FANS = CHASSIS + "/ThermalSubsystem/Fans";
  private static final String METRICS = CHASSIS + "/ThermalSubsystem/ThermalMetrics";
  private static final String INLET = CHASSIS + "/Sensors/Inlet";

  /** Empty if there is no such resource. */
  Map<String, Object> get(String path, String power) {
    return switch (path) {
      case CHASSIS -> chassis(power);
      case CHASSIS + "/Power" ->
          Map.of(
              "PowerSupplies", List.of(part(Part.POWER_SUPPLY_1), part(Part.POWER_SUPPLY_2)),
              "Redundancy", redundancy());
      case CHASSIS + "/Thermal" ->
          Map.of(
              "Fans", List.of(part(Part.FAN)),
              "Temperatures", List.of(temperature("ReadingCelsius")));
      case CHASSIS + "/PowerSubsystem" ->
          Map.of("PowerSupplies", link(SUPPLIES), "PowerSupplyRedundancy", redundancy());
      case SUPPLIES -> collection(SUPPLIES + "/1", SUPPLIES + "/2");
      case SUPPLIES + "/1" -> part(Part.POWER_SUPPLY_1);
      case SUPPLIES + "/2" -> part(Part.POWER_SUPPLY_2);
      case CHASSIS + "/ThermalSubsystem" ->
          Map.of("Fans", link(FANS), "ThermalMetrics", link(METRICS));
      case FANS -> collection(FANS + "/1");
      case FANS + "/1" -> part(Part.FAN);
      case METRICS ->
          Map.of(
              "TemperatureReadingsCelsius",
              List.of(Map.of("DataSourceUri", INLET, "Reading", sensors.celsius())));
      case INLET -> temperature("Reading");
      default -> Map.of();
    };
  }

  private Map<String, Object> chassis(String power) {
    Map<String, Object> all =
        new TreeMap<>(Map.of("PowerState", power.equals("Off") ? "Off" : "On"));
    if (behavior.has(RedfishQuirk.CHASSIS_LINKS_TO_SYSTEM)) {
      all.put(
          "Links",
          Map.of(
              "ComputerSystems",
              List.of(link(RedfishDocuments.SYSTEMS + "/" + behavior.systemId))));
    }
    for (String name : List.of("Power", "Thermal")) {
      all.put(name + "Subsystem", link(CHASSIS + "/" + name + "Subsystem"));
      if (!behavior.has(RedfishQuirk.SUBSYSTEMS_ONLY)) {
        all.put(name, link(CHASSIS + "/" + name));
      }
    }
    return all;
  }

  private Map<String, Object> temperature(String key) {
    Map<String, Object> all = new TreeMap<>(part(Part.TEMPERATURE));
    all.put(key, sensors.celsius());
    return all;
  }

  private Map<String, Object> part(Part part) {
    String state = sensors.isRemoved(part) ? "Absent" : "Enabled";
    return Map.of("Name", part.sensorName(), "Status", status(state, !sensors.hasFailed(part)));
  }

  private List<Object> redundancy() {
    return List.of(Map.of("Status", status("Enabled", sensors.hasRedundantPower())));
  }

  private static Map<String, String> status(String state, boolean healthy) {
    return Map.of("State", state, "Health", healthy ? "OK" : "Critical");
  }
}
