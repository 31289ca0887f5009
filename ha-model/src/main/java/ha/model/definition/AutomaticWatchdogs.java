package ha.model.definition;

import ha.model.Durations;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Optional;

/** The setting that makes nodes arm a watchdog without an entry in their {@code had.yaml}. */
public final class AutomaticWatchdogs {
  /** The parameter of a self-fencing device. */
  public static final String PARAMETER = "auto-timeout";

  private AutomaticWatchdogs() {}

  /** The timeout in whole seconds; empty unless one of the node's fencing levels sets it. */
  public static Optional<Duration> timeout(Definitions definitions, NodeName name) {
    NodeDefinition node = definitions.nodes().get(name);
    if (node == null || node.kind() != NodeDefinition.Kind.MEMBER) {
      return Optional.empty();
    }
    return definitions.fencingTopology().stream()
        .filter(level -> level.isFor(name, node.attributes()))
        .flatMap(level -> level.devices().stream())
        .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
        .flatMap(device -> timeout(device).stream())
        .findFirst();
  }

  private static Optional<Duration> timeout(FenceDeviceDefinition device) {
    return Optional.ofNullable(device.parameters().get(PARAMETER))
        .filter(_ -> device.has(DeviceTrait.SELF_FENCING))
        .flatMap(Durations::readAny)
        .map(time -> Duration.ofSeconds(Math.ceilDiv(time.toMillis(), 1000)));
  }
}
