package ha.fencing.redfish;

import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import ha.fencing.redfish.https.RedfishFailure;
import ha.fencing.sensors.SensorList;
import ha.fencing.sensors.SensorRead;
import ha.fencing.sensors.SensorState;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One read of the sensors in the chassis of a system. The resources Power and Thermal are
 * deprecated but preferred, because their successors need one request for each component.
 */
final class RedfishSensors {
  private static final int MAX_CHASSIS = 8;
  private static final int MAX_LISTED_CHASSIS = 32;
  private static final int MAX_MEMBERS = 256;
  private static final int MAX_PAGES = 8;
  private static final int MAX_REQUESTS = 512;
  private static final int MAX_LINK_LENGTH = 1024;

  private final RedfishSystem system;
  private final SensorList list = new SensorList();
  private final Set<String> visited = new HashSet<>();

  RedfishSensors(RedfishSystem system) {
    this.system = system;
  }

  BmcSensors.Result read(SensorRead read) throws RedfishFailure {
    SystemReading reading = system.read();
    // An earlier interrupt could lose the token of a new session, which the logout needs.
    read.allowInterrupt();
    if (!reading.state().equals("On")) {
      return new BmcSensors.PoweredOff();
    }
    for (JsonNode link :
        reading.json().at("/Links/Chassis").valueStream().limit(MAX_CHASSIS).toList()) {
      JsonNode chassis = follow(link);
      readPower(chassis);
      readThermal(chassis);
    }
    if (!Stream.of(Component.POWER_SUPPLY, Component.FAN, Component.TEMPERATURE)
        .allMatch(list::has)) {
      readChassisThatLinkTo(reading.location().path());
    }
    // Fans that stopped because of a power-off during the read have not failed.
    return system.read().state().equals("On") ? list.result() : new BmcSensors.PoweredOff();
  }

  /** Intel keeps the sensors in a baseboard chassis that the system does not link to. */
  private void readChassisThatLinkTo(String path) throws RedfishFailure {
    JsonNode all = ifReadable(RedfishResponse.link(ifReadable(RedfishClient.ROOT).path("Chassis")));
    for (JsonNode link : all.path("Members").valueStream().limit(MAX_LISTED_CHASSIS).toList()) {
      JsonNode chassis = ifReadable(RedfishResponse.link(link));
      if (chassis
          .at("/Links/ComputerSystems")
          .valueStream()
          .map(RedfishResponse::link)
          .anyMatch(other -> other.replaceFirst("/$", "").equals(path.replaceFirst("/$", "")))) {
        readPower(chassis);
        readThermal(chassis);
      }
    }
  }

  /** The account may have no access to the chassis of other systems. */
  private JsonNode ifReadable(String link) throws RedfishFailure {
    if (!isNew(link)) {
      return MissingNode.getInstance();
    }
    RedfishResponse response = system.client().get(link, system.deadline());
    return response.status() == 200 ? response.json() : MissingNode.getInstance();
  }

  private void readPower(JsonNode chassis) throws RedfishFailure {
    JsonNode power = follow(chassis.path("Power"));
    if (!power.path("PowerSupplies").isEmpty()) {
      addAll(Component.POWER_SUPPLY, power.path("PowerSupplies"));
      addRedundancy(Component.POWER_SUPPLY, power.path("Redundancy"));
      return;
    }
    JsonNode subsystem = follow(chassis.path("PowerSubsystem"));
    readCollection(Component.POWER_SUPPLY, subsystem.path("PowerSupplies"));
    addRedundancy(Component.POWER_SUPPLY, subsystem.path("PowerSupplyRedundancy"));
  }

  private void readThermal(JsonNode chassis) throws RedfishFailure {
    JsonNode thermal = follow(chassis.path("Thermal"));
    if (!thermal.path("Fans").isEmpty() || !thermal.path("Temperatures").isEmpty()) {
      addAll(Component.FAN, thermal.path("Fans"));
      addAll(Component.TEMPERATURE, thermal.path("Temperatures"));
      addRedundancy(Component.FAN, thermal.path("Redundancy"));
      return;
    }
    JsonNode subsystem = follow(chassis.path("ThermalSubsystem"));
    readCollection(Component.FAN, subsystem.path("Fans"));
    addRedundancy(Component.FAN, subsystem.path("FanRedundancy"));
    JsonNode metrics = follow(subsystem.path("ThermalMetrics"));
    for (JsonNode excerpt : elements(metrics.path("TemperatureReadingsCelsius"))) {
      // Only the sensor's own resource has a status.
      String source = RedfishResponse.text(excerpt.path("DataSourceUri"));
      if (source.isEmpty()) {
        add(Component.TEMPERATURE, excerpt);
      } else {
        readMember(Component.TEMPERATURE, source);
      }
    }
  }

  private void readCollection(Component component, JsonNode link) throws RedfishFailure {
    String next = RedfishResponse.link(link);
    for (int i = 0; i < MAX_PAGES && !next.isEmpty(); i++) {
      JsonNode page = get(next);
      for (JsonNode member : elements(page.path("Members"))) {
        readMember(component, RedfishResponse.link(member));
      }
      next = RedfishResponse.text(page.path("Members@odata.nextLink"));
    }
  }

  /** One unreadable component must not hide the others. */
  private void readMember(Component component, String link) throws RedfishFailure {
    if (!isNew(link)) {
      return;
    }
    RedfishResponse response = system.client().get(link, system.deadline());
    if (response.status() == 500) {
      String id = link.substring(link.lastIndexOf('/') + 1);
      list.add(component, id, Optional.of(SensorState.UNREADABLE));
    } else if (response.status() != 404) {
      add(component, response.require());
    }
  }

  private void addAll(Component component, JsonNode array) {
    elements(array).forEach(part -> add(component, part));
  }

  private void add(Component component, JsonNode part) {
    list.add(component, name(part), state(component, part));
  }

  static String name(JsonNode part) {
    String name =
        Stream.of("Name", "FanName", "DeviceName", "MemberId", "Id")
            .map(key -> RedfishResponse.text(part.path(key)))
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse("");
    // iLO gives all supplies the same name.
    return Stream.of("/Oem/Hpe/BayNumber", "/Oem/Hp/BayNumber")
        .map(part::at)
        .filter(JsonNode::isInt)
        .findFirst()
        .map(bay -> name + " bay " + bay.intValue())
        .orElse(name);
  }

  private void addRedundancy(Component component, JsonNode groups) {
    String name = component == Component.FAN ? "Fan Redundancy" : "PSU Redundancy";
    elements(groups).forEach(group -> list.addRedundancy(component, name, state(component, group)));
  }

  /** Empty for an empty slot or a disabled sensor, whatever health the BMC reports for it. */
  static Optional<SensorState> state(Component component, JsonNode part) {
    String state = RedfishResponse.text(part.at("/Status/State"));
    if (state.equals("Absent") || state.equals("Disabled")) {
      return Optional.empty();
    }
    JsonNode value = part.path(part.has("ReadingCelsius") ? "ReadingCelsius" : "Reading");
    Optional<Double> celsius =
        (component == Component.TEMPERATURE && value.isNumber())
            ? Optional.of(value.asDouble(Double.NaN)).filter(Double::isFinite)
            : Optional.empty();
    return Optional.of(
        switch (RedfishResponse.text(part.at("/Status/Health")).toLowerCase(Locale.ROOT)) {
          case "ok" -> new SensorState(Condition.OK, "", celsius);
          case "warning" ->
              new SensorState(Condition.WARNING, "the BMC reports a warning", celsius);
          case "critical" ->
              new SensorState(Condition.CRITICAL, "the BMC reports a critical fault", celsius);
          default -> new SensorState(Condition.UNKNOWN, "the BMC reports no health", celsius);
        });
  }

  private static List<JsonNode> elements(JsonNode array) {
    return array.valueStream().filter(JsonNode::isObject).limit(MAX_MEMBERS).toList();
  }

  private JsonNode follow(JsonNode link) throws RedfishFailure {
    return get(RedfishResponse.link(link));
  }

  /** A missing node if the resource does not exist or has already been read. */
  private JsonNode get(String link) throws RedfishFailure {
    if (!isNew(link)) {
      return MissingNode.getInstance();
    }
    RedfishResponse response = system.client().get(link, system.deadline());
    if (response.status() == 404) {
      return MissingNode.getInstance();
    }
    if (!response.require().isObject()) {
      throw new RedfishFailure(
          Cause.FAILED, "the BMC returned invalid JSON for %.200s".formatted(link));
    }
    return response.json();
  }

  private boolean isNew(String link) {
    return !link.isEmpty()
        && link.length() <= MAX_LINK_LENGTH
        && visited.size() < MAX_REQUESTS
        && visited.add(link);
  }
}
