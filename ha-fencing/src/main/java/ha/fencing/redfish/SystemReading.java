package ha.fencing.redfish;

import ha.fencing.device.PowerState;
import ha.fencing.ipmi.MachineUuid;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * One reading of a ComputerSystem resource.
 *
 * @param state a value of Redfish's {@code PowerState}
 */
record SystemReading(SystemLocation location, JsonNode json, String state) {
  PowerState power() {
    return switch (state) {
      case "Off" -> PowerState.OFF;
      case "On", "PoweringOn", "PoweringOff", "Paused" -> PowerState.ON;
      default -> PowerState.UNKNOWN;
    };
  }

  Optional<MachineUuid> uuid() {
    return MachineUuid.of(RedfishResponse.text(json.path("UUID")));
  }

  JsonNode resetAction() {
    return json.path("Actions").path("#ComputerSystem.Reset");
  }
}
