package ha.fencing.redfish.sim;

import ha.fencing.ipmi.sim.SimulatedSensors;
import ha.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The resources of a simulated controller as JSON. */
record RedfishDocuments(RedfishBehavior behavior, SimulatedSensors sensors) {
  static final String ROOT = "/redfish/v1";
  static final String SYSTEMS = ROOT + "/Systems";
  static final String SESSIONS = ROOT + "/SessionService/Sessions";
  static final String ACCOUNT_SERVICE = ROOT + "/AccountService";
  static final String ACCOUNTS = ACCOUNT_SERVICE + "/Accounts";
  static final String ACCOUNT = ACCOUNTS + "/2";
  static final String CHASSIS = ROOT + "/Chassis/1";
  static final String RESET = "/Actions/ComputerSystem.Reset";

  private static final String OTHER_SYSTEM = SYSTEMS + "/other";
  private static final String NEXT_PAGE = SYSTEMS + "?$skip=1";
  private static final String RESET_INFO = ROOT + "/ResetActionInfo";

  String systemPath() {
    return SYSTEMS + "/" + behavior.systemId;
  }

  List<String> resetTypes() {
    return Stream.of("On", "ForceOff", "PushPowerButton")
        .filter(type -> !(type.equals("ForceOff") && behavior.has(RedfishQuirk.NO_FORCE_OFF)))
        .filter(type ->
            !(type.equals("PushPowerButton") && behavior.has(RedfishQuirk.NO_PUSH_POWER_BUTTON)))
        .toList();
  }

  Optional<String> get(String path, String power) {
    if (path.equals(systemPath())) {
      boolean early = behavior.has(RedfishQuirk.OPENBMC_EARLY_OFF) && power.equals("PoweringOff");
      return Optional.of(
          behavior.systemFilter.apply(
              document(path, system(path, early ? "Off" : power, behavior.uuid))));
    }
    Map<String, Object> properties =
        switch (path) {
          case "/redfish" -> Map.of("v1", ROOT + "/");
          case ROOT ->
              Map.of(
                  "RedfishVersion",
                  "1.6.0",
                  "Systems",
                  link(behavior.linkPrefix + SYSTEMS),
                  "Chassis",
                  link(ROOT + "/Chassis"),
                  "AccountService",
                  link(ACCOUNT_SERVICE),
                  "Links",
                  Map.of("Sessions", link(SESSIONS)));
          case ROOT + "/Chassis" -> collection(CHASSIS);
          case SYSTEMS -> systems();
          case NEXT_PAGE -> collection(OTHER_SYSTEM);
          case OTHER_SYSTEM -> system(path, "Off", new UUID(1, 2).toString());
          case ROOT + "/Managers/1" ->
              behavior.has(RedfishQuirk.OPENBMC_EARLY_OFF)
                  ? Map.of("Oem", Map.of("OpenBmc", Map.of()))
                  : Map.of("ManagerType", "BMC");
          case RESET_INFO ->
              Map.of(
                  "Parameters",
                  List.of(Map.of("Name", "ResetType", "AllowableValues", resetTypes())));
          case ACCOUNT_SERVICE -> Map.of("Accounts", link(ACCOUNTS));
          case ACCOUNTS -> collection(ACCOUNTS + "/1", ACCOUNT);
          case ACCOUNTS + "/1" -> Map.of("UserName", "root", "RoleId", "Administrator");
          case ACCOUNT ->
              Map.of(
                  "UserName",
                  SimulatedRedfish.USER,
                  "RoleId",
                  behavior.has(RedfishQuirk.READ_ONLY) ? "ReadOnly" : "Operator");
          default -> new ChassisDocuments(behavior, sensors).get(path, power);
        };
    return properties.isEmpty() ? Optional.empty() : Optional.of(document(path, properties));
  }

  private Map<String, Object> systems() {
    if (behavior.has(RedfishQuirk.SECOND_PAGE)) {
      return Map.of("Members", List.of(link(systemPath())), "Members@odata.nextLink", NEXT_PAGE);
    }
    return behavior.has(RedfishQuirk.SECOND_SYSTEM)
        ? collection(systemPath(), OTHER_SYSTEM)
        : collection(systemPath());
  }

  private Map<String, Object> system(String path, String power, String uuid) {
    Map<String, Object> reset = new TreeMap<>(Map.of("target", path + RESET));
    if (behavior.has(RedfishQuirk.ACTION_INFO)) {
      reset.put("@Redfish.ActionInfo", RESET_INFO);
    } else if (!behavior.has(RedfishQuirk.NO_RESET_TYPES)) {
      reset.put("ResetType@Redfish.AllowableValues", resetTypes());
    }
    boolean defaultOpenBmc =
        behavior.has(RedfishQuirk.OPENBMC_EARLY_OFF) && !behavior.has(RedfishQuirk.RENAMED_MANAGER);
    String manager = ROOT + "/Managers/" + (defaultOpenBmc ? "bmc" : "1");
    return Map.of(
        "PowerState",
        power,
        "Boot",
        Map.of("BootSourceOverrideEnabled", "Disabled"),
        "UUID",
        uuid,
        "PowerOffDelaySeconds",
        behavior.powerOffDelay.toMillis() / 1000.0,
        "Actions",
        Map.of("#ComputerSystem.Reset", reset),
        "Links",
        Map.of("Chassis", List.of(link(CHASSIS)), "ManagedBy", List.of(link(manager))));
  }

  static String document(String path, Map<String, Object> properties) {
    String id = path.substring(path.lastIndexOf('/') + 1);
    Map<String, Object> all = new TreeMap<>(properties);
    all.putAll(Map.of("@odata.id", path, "Id", id));
    all.putIfAbsent("Name", id);
    return Json.text(all);
  }

  String error(String id, String message) {
    Map<String, String> info = Map.of("MessageId", "Base.1.0." + id, "Message", message);
    Object extended = behavior.has(RedfishQuirk.ERROR_INFO_IS_OBJECT) ? info : List.of(info);
    return Json.text(
        Map.of(
            "error",
            Map.of(
                "code",
                "Base.1.0.GeneralError",
                "message",
                message,
                "@Message.ExtendedInfo",
                extended)));
  }

  static Map<String, Object> collection(String... paths) {
    return Map.of(
        "Members",
        Stream.of(paths).map(RedfishDocuments::link).toList(),
        "Members@odata.count",
        paths.length);
  }

  static Map<String, String> link(String path) {
    return Map.of("@odata.id", path);
  }
}
