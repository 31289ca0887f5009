package ha.setup;

import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.AutomaticWatchdogs;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.NodeDefinition;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds a device that relies on the watchdog as the last fencing level of each server. */
public final class WatchdogLevel {
  /** A crashed daemon can rejoin in this time, and a failover still takes less than a minute. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** No node feeds its watchdog until a failed leader has been replaced. */
  private static final Duration ELECTION = Duration.ofSeconds(3);

  private WatchdogLevel() {}

  /** The new configuration. Servers that already have such a level are not changed. */
  public static String addTo(String text) throws SetupFailure {
    return addTo(text, "watchdog", DeviceTrait.WATCHDOG, "agent: watchdog");
  }

  /** The same for a fence disk in a file on a NAS. */
  public static String addTo(String text, NfsShare share, String file) throws SetupFailure {
    return addTo(
        text,
        "nas",
        DeviceTrait.MESSAGE_DISK,
        "agent: disk, nfs: \"%s\", device: %s, %s: false"
            .formatted(share, file, NfsShare.VERSION_4_PARAMETER));
  }

  /** Points a fence disk to another file, and keeps its levels and its timeout. */
  static String withFile(String text, DeviceId device, NfsShare share, String file)
      throws SetupFailure {
    String name = device.value();
    try {
      return YamlEdit.of(text)
          .orElseThrow()
          .put(List.of("fence-devices", name, "nfs"), share.toString())
          .put(List.of("fence-devices", name, "device"), file)
          .put(List.of("fence-devices", name, NfsShare.VERSION_4_PARAMETER), "false")
          .text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot change the fence device " + name + " without changing other settings",
          "write that device without YAML anchors: hactl config edit; then repeat the command");
    }
  }

  /**
   * Removes the watchdog devices and fence disks that {@code before} lacks, and keeps other
   * changes.
   */
  public static String removeAddedSince(String before, String text) throws SetupFailure {
    Set<DeviceId> known = NodeAdmission.read(before).fenceDevices().keySet();
    String changed = text;
    for (FenceDeviceDefinition device : NodeAdmission.read(text).fenceDevices().values()) {
      if (!known.contains(device.id())
          && (device.has(DeviceTrait.WATCHDOG) || device.has(DeviceTrait.MESSAGE_DISK))) {
        changed = NodeYaml.withoutDevice(changed, device.id());
      }
    }
    return changed;
  }

  private static String addTo(String text, String name, DeviceTrait kind, String keys)
      throws SetupFailure {
    Definitions definitions = NodeAdmission.read(text);
    String device = name;
    for (int n = 2; definitions.fenceDevices().containsKey(new DeviceId(device)); n++) {
      device = name + n;
    }
    List<NodeName> servers =
        definitions.nodes().values().stream()
            .filter(node -> node.kind() == NodeDefinition.Kind.MEMBER)
            .map(NodeDefinition::name)
            .filter(node -> !hasLevel(definitions, node, kind))
            .toList();
    if (servers.isEmpty()) {
      return text;
    }
    Duration timeout = Durations.max(TIMEOUT, definitions.cluster().range().most().plus(ELECTION));
    String entry =
        "{%s, %s: %ds}".formatted(keys, AutomaticWatchdogs.PARAMETER, timeout.toSeconds());
    String changed = YamlEdit.add(text, "fence-devices", device, entry);
    for (NodeName server : servers) {
      changed = NodeYaml.withLevel(changed, server.value(), new DeviceId(device));
    }
    return changed;
  }

  private static boolean hasLevel(Definitions definitions, NodeName node, DeviceTrait kind) {
    return FenceTopology.levels(definitions, node).stream()
        .flatMap(List::stream)
        .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
        .anyMatch(device -> device.has(kind));
  }
}
