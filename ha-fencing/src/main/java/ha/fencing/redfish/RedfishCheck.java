package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.redfish.https.RedfishFailure;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Checks without a power command that a power-off would be allowed. */
record RedfishCheck(RedfishSystem system) {
  private static final Set<String> READ_ONLY_ROLES =
      Set.of("ReadOnly", "ReadOnlyUser", "NoAccess", "None");

  FenceResult run() throws RedfishFailure {
    SystemReading reading = system.firstReading(true);
    system.resetTarget(reading);
    // A slow BMC must not fail the check because of the optional requests.
    Deadline optional = Deadline.after(system.deadline().remaining().dividedBy(2));
    List<String> types = resetTypes(reading.resetAction(), optional);
    // The list may depend on the current power state.
    if (reading.state().equals("On") && !types.isEmpty() && !types.contains("ForceOff")) {
      return FenceResult.failed(
          Cause.BAD_CONFIGURATION,
          "the BMC does not offer the reset type ForceOff; use another fence agent");
    }
    String role = role(optional);
    if (READ_ONLY_ROLES.contains(role)) {
      return FenceResult.failed(
          Cause.PRIVILEGE,
          "the role " + role + " cannot control the power; give the account the role Operator");
    }
    detectOpenBmc(reading, optional);
    return FenceResult.read(
        reading.power(),
        "power "
            + reading.power().name().toLowerCase(Locale.ROOT)
            + (role.isEmpty()
                ? ", logged in, but the account's role could not be read"
                : ", logged in with the role %.40s".formatted(role))
            + delayWarning(reading.json()));
  }

  /** Empty if the delay is the shortest that the BMC allows. */
  private static String delayWarning(JsonNode json) {
    double seconds = json.path("PowerOffDelaySeconds").asDouble(0);
    // Each element is a number, or a range such as "3:254:1".
    String minimum =
        json.path("PowerOffDelaySeconds@Redfish.AllowableNumbers")
            .valueStream()
            .map(range -> range.asString("").split(":", -1)[0])
            .filter(number -> number.matches("\\d{1,9}(\\.\\d{1,9})?"))
            .min(Comparator.comparingDouble(Double::parseDouble))
            .orElse("0");
    return seconds > Double.parseDouble(minimum)
        ? "; warning: the BMC delays each power-off by "
            + seconds
            + " s, so set its PowerOffDelaySeconds to "
            + minimum
        : "";
  }

  /** The manager's ID is a build option of OpenBMC's bmcweb, but its name and OEM key are not. */
  private void detectOpenBmc(SystemReading reading, Deadline deadline) {
    try {
      JsonNode manager = system.client().follow(reading.json().at("/Links/ManagedBy/0"), deadline);
      boolean named = RedfishResponse.text(manager.path("Name")).equals("OpenBmc Manager");
      system.knownOpenBmc().set(named || manager.path("Oem").has("OpenBmc"));
    } catch (RedfishFailure e) {
      // The result of the previous check remains valid.
    }
  }

  /** Empty if the BMC does not list them. */
  private List<String> resetTypes(JsonNode action, Deadline deadline) {
    JsonNode types = action.path("ResetType@Redfish.AllowableValues");
    String info = RedfishResponse.text(action.path("@Redfish.ActionInfo"));
    if (types.isEmpty() && !info.isEmpty()) {
      try {
        for (JsonNode parameter :
            system.client().get(info, deadline).require().path("Parameters")) {
          if (RedfishResponse.text(parameter.path("Name")).equals("ResetType")) {
            types = parameter.path("AllowableValues");
          }
        }
      } catch (RedfishFailure e) {
        return List.of();
      }
    }
    return types.valueStream().map(RedfishResponse::text).toList();
  }

  /** Empty if the account may not read it. */
  private String role(Deadline deadline) {
    try {
      return RedfishAccount.find(system.client(), system.settings().user(), deadline).role();
    } catch (RedfishFailure e) {
      return "";
    }
  }
}
