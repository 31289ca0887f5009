package ha.setup;

import ha.fencing.FenceTopology;
import ha.fencing.redfish.RedfishDeviceFactory;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.ParameterKeys;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and edits the configuration entries of a node and its BMC. */
final class NodeYaml {
  private static final String IPMI_PORT = "623";

  private NodeYaml() {}

  /** The address and account of a node's BMC, without the password. Unset values are empty. */
  static BmcAccess device(Definitions definitions, String node) {
    FenceDeviceDefinition device = definitions.fenceDevices().get(new DeviceId(node + "-bmc"));
    Map<String, String> known = device == null ? Map.of() : device.parameters();
    return new BmcAccess(known.getOrDefault("address", ""), known.getOrDefault("user", ""), "");
  }

  /** Reports an issue if the BMC at this address is already configured for another node. */
  static Optional<PreflightIssue> taken(
      Definitions definitions, String node, String address, boolean running) {
    return definitions.fenceDevices().values().stream()
        .filter(device -> !device.id().value().equals(node + "-bmc"))
        .filter(device -> device.has(DeviceTrait.ONE_NODE_PER_ADDRESS))
        .filter(device -> !device.parameters().containsKey("host-map"))
        .filter(NodeYaml::usesDefaultEndpoint)
        .filter(device -> address.equalsIgnoreCase(device.parameters().get("address")))
        .findFirst()
        .map(device ->
            shared(address, device.id().value().replaceFirst("-bmc$", ""), node, running));
  }

  private static boolean usesDefaultEndpoint(FenceDeviceDefinition device) {
    return device.isRedfish()
        ? RedfishDeviceFactory.origin(device).port() == HttpsOrigin.DEFAULT_PORT
            && !device.parameters().containsKey("system")
        : device.parameters().getOrDefault("port", IPMI_PORT).equals(IPMI_PORT);
  }

  /** If two nodes had the same BMC address, fencing one of them would power off the other. */
  static PreflightIssue shared(String address, String owner, String node, boolean running) {
    return PreflightIssue.refuses(
        SetupCode.BMC_OF_ANOTHER_SERVER,
        address
            + " is already set as the BMC of "
            + owner
            + "; "
            + node
            + " needs its own BMC address",
        "if this address belongs to "
            + node
            + ", correct the BMC address of "
            + owner
            + (running ? " with: hactl config edit" : ": press Ctrl-C, then run hactl init"));
  }

  /** The secret files of the fence devices and alerts. */
  static List<String> secrets(Definitions definitions) {
    Stream<String> ofDevices =
        definitions.fenceDevices().values().stream()
            .flatMap(device -> device.parameters().entrySet().stream())
            .filter(parameter -> parameter.getKey().endsWith("-file"))
            .map(Map.Entry::getValue);
    Stream<String> ofAlerts =
        definitions.alerts().values().stream()
            .flatMap(alert -> alert.channel().files().stream())
            .filter(file -> !file.startsWith("/"));
    Stream<String> ofBackups =
        definitions.backup().stream()
            .flatMap(settings -> settings.repository().credentialFiles().stream());
    return Stream.of(ofDevices, ofAlerts, ofBackups).flatMap(some -> some).distinct().toList();
  }

  /** Adds a node without a fence device, or updates its links. */
  static String withNode(String text, Definitions definitions, String node, List<String> links) {
    return definitions.nodes().containsKey(new NodeName(node))
        ? withLinks(text, node, links)
        : YamlEdit.add(text, "nodes", node, FirstServer.node(links));
  }

  /** Adds or updates a node's BMC. The text need not be a valid configuration yet. */
  static String withBmc(String text, String node, BmcAccess bmc) {
    String device = node + "-bmc";
    if (has(text, "fence-devices", device)) {
      return withDevice(text, node, bmc);
    }
    String added = YamlEdit.add(text, "fence-devices", device, FirstServer.device(node, bmc));
    return has(text, "nodes", node, "fence")
        ? added
        : YamlEdit.set(added, List.of("nodes", node, "fence"), "[" + device + "]");
  }

  /** Removes the BMCs that an interrupted setup has configured. */
  static String withoutBmcs(String text) throws SetupFailure {
    String changed = text;
    for (NodeName node : NodeAdmission.read(text).servers()) {
      if (has(changed, "fence-devices", node + "-bmc")) {
        changed =
            without(
                without(changed, "nodes", node.value(), "fence"), "fence-devices", node + "-bmc");
      }
    }
    return NodeAdmission.read(changed).fenceDevices().isEmpty()
        ? without(changed, "fence-devices")
        : changed;
  }

  /** Adds a device as the last fencing level of a node. */
  static String withLevel(String text, String node, DeviceId device) throws SetupFailure {
    NodeName name = new NodeName(node);
    List<List<DeviceId>> levels =
        new ArrayList<>(FenceTopology.levels(NodeAdmission.read(text), name));
    levels.add(List.of(device));
    String changed = YamlEdit.set(text, List.of("nodes", node, "fence"), levels.toString());
    if (!FenceTopology.levels(NodeAdmission.read(changed), name).equals(levels)) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot add a fencing level to "
              + node
              + ", because its levels are not all in its key 'fence'",
          "add the device '" + device + "' as the last level of each server: hactl config edit");
    }
    return changed;
  }

  /** Removes a device, and the levels that {@link #withLevel} has added for it. */
  static String withoutDevice(String text, DeviceId device) throws SetupFailure {
    Definitions definitions = NodeAdmission.read(text);
    String changed = text;
    for (NodeName node : definitions.servers()) {
      List<List<DeviceId>> levels = new ArrayList<>(FenceTopology.levels(definitions, node));
      if (levels.remove(List.of(device))) {
        changed =
            levels.isEmpty()
                ? without(changed, "nodes", node.value(), "fence")
                : YamlEdit.set(changed, List.of("nodes", node.value(), "fence"), levels.toString());
      }
    }
    return definitions.fenceDevices().size() == 1
        ? without(changed, "fence-devices")
        : without(changed, "fence-devices", device.value());
  }

  static String withFencing(String text, boolean on) throws SetupFailure {
    return on
        ? without(text, "cluster", "fencing")
        : YamlEdit.set(text, List.of("cluster", "fencing"), "false");
  }

  private static boolean has(String text, String... path) {
    Optional<Yaml> value = YamlEdit.of(text).map(YamlEdit::root);
    for (String key : path) {
      value =
          value.stream()
              .flatMap(parent -> parent.entries().stream())
              .filter(entry -> entry.key().equals(key))
              .map(Yaml.Entry::value)
              .findFirst();
    }
    return value.isPresent();
  }

  private static String without(String text, String... path) throws SetupFailure {
    try {
      return has(text, path) ? YamlEdit.of(text).orElseThrow().remove(List.of(path)).text() : text;
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot remove '" + e.getMessage() + "' without changing other settings",
          "remove it manually, and repeat the command");
    }
  }

  /** Replaces the links of an existing node. */
  static String withLinks(String text, String node, List<String> links) {
    return YamlEdit.replace(
        text, List.of("nodes", node, "links"), "[" + String.join(", ", links) + "]");
  }

  /** Replaces the address and the account of an existing BMC. */
  static String withDevice(String text, String node, BmcAccess bmc) {
    String device = node + "-bmc";
    String addressed =
        YamlEdit.replace(
            text, List.of("fence-devices", device, "address"), YamlEdit.value(bmc.address()));
    return YamlEdit.replace(
        addressed, List.of("fence-devices", device, "user"), YamlEdit.value(bmc.account()));
  }

  /** The Redfish settings of a node's BMC; empty if it uses another agent. */
  static Optional<RedfishAccess> redfish(Definitions definitions, String node) {
    return Optional.ofNullable(definitions.fenceDevices().get(new DeviceId(node + "-bmc")))
        .filter(FenceDeviceDefinition::isRedfish)
        .map(device ->
            new RedfishAccess(
                RedfishDeviceFactory.origin(device).port(),
                device.parameters().getOrDefault("certificate", ""),
                Optional.ofNullable(device.parameters().get("system"))));
  }

  /** The text in which a node's BMC uses Redfish, or IPMI if {@code redfish} is empty. */
  static String withProtocol(String text, String node, Optional<RedfishAccess> redfish)
      throws SetupFailure {
    Definitions definitions = NodeAdmission.read(text);
    String name = node + "-bmc";
    FenceDeviceDefinition device = definitions.fenceDevices().get(new DeviceId(name));
    if (device == null || redfish(definitions, node).equals(redfish)) {
      return text;
    }
    String agent = redfish.isPresent() ? FenceDeviceDefinition.REDFISH : "ipmi";
    Map<String, String> entries = new LinkedHashMap<>(Map.of("agent", agent));
    for (String key : ParameterKeys.ofDevice(agent).names()) {
      String value = device.parameters().get(key);
      if (value != null && (device.agent().equals(agent) || !key.equals("port"))) {
        entries.put(key, value);
      }
    }
    redfish.ifPresent(access -> entries.put("certificate", access.certificate()));
    try {
      return YamlEdit.of(text).orElseThrow().put(List.of("fence-devices", name), entries).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot change the fence device " + name + " without changing other settings",
          "set these keys of the device manually: " + entries);
    }
  }
}
