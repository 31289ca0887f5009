package ha.core.identity;

import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.UnreliableFenceAgent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The devices of one fencing level that switch a node's power. Evidence applies to a whole level,
 * because one of two power supplies may be off while the node runs.
 *
 * @param key changes only if the devices may now address other hardware
 */
public record PowerLevel(NodeName node, List<DeviceId> devices, String key) {
  /** These parameters do not select the hardware, so a change keeps the evidence. */
  private static final Set<String> NEUTRAL =
      Set.of(
          "certificate",
          "cipher",
          "connect-timeout",
          "delay",
          "kg-file",
          "login-timeout",
          "passwd-file",
          "password-file",
          "power-timeout",
          "power-wait",
          "privilege",
          "privlvl",
          "settle",
          "shell-timeout",
          "timeout",
          "user",
          "verbose");

  public PowerLevel {
    devices = List.copyOf(devices);
  }

  /** The levels of all nodes. */
  public static List<PowerLevel> all(Definitions definitions) {
    return definitions.nodes().keySet().stream().flatMap(n -> of(definitions, n).stream()).toList();
  }

  /** The levels of one node that have a power device. */
  public static List<PowerLevel> of(Definitions definitions, NodeName node) {
    return FenceTopology.levels(definitions, node).stream()
        .flatMap(ids -> of(definitions, node, ids).stream())
        .toList();
  }

  /** The level that consists of these devices; empty if none of them switches power. */
  public static Optional<PowerLevel> of(
      Definitions definitions, NodeName node, List<DeviceId> ids) {
    List<FenceDeviceDefinition> power =
        ids.stream()
            .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
            .filter(PowerLevel::switchesPower)
            .toList();
    if (power.isEmpty()) {
      return Optional.empty();
    }
    String hardware = node + " " + power.stream().map(d -> hardware(d, node)).sorted().toList();
    String key = UUID.nameUUIDFromBytes(hardware.getBytes(StandardCharsets.UTF_8)).toString();
    return Optional.of(
        new PowerLevel(node, power.stream().map(FenceDeviceDefinition::id).toList(), key));
  }

  private static boolean switchesPower(FenceDeviceDefinition device) {
    return !device.has(DeviceTrait.SELF_FENCING)
        && !Set.of("true", "yes").contains(device.parameters().getOrDefault("unfence", ""))
        && UnreliableFenceAgent.of(device.agent()).isEmpty();
  }

  private static String hardware(FenceDeviceDefinition device, NodeName node) {
    TreeMap<String, String> selecting = new TreeMap<>();
    device.parameters().forEach((name, value) -> selecting.put(name.replace('_', '-'), value));
    selecting.keySet().removeAll(NEUTRAL);
    selecting.computeIfPresent("host-map", (_, map) -> entriesOf(node, map));
    return device.agent() + selecting;
  }

  /** Adding another node to a shared device must not discard the evidence for this node. */
  private static String entriesOf(NodeName node, String hostMap) {
    return Stream.of(hostMap.split("[; ]+", -1))
        .filter(entry -> entry.startsWith(node + ":"))
        .toList()
        .toString();
  }

  /** The device names, for messages. */
  public String names() {
    return Phrases.list(devices);
  }
}
