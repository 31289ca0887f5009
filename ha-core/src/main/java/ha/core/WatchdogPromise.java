package ha.core;

import ha.fencing.FenceTopology;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The guarantee that lets other nodes treat this one as fenced without reading its power state. */
public enum WatchdogPromise {
  /** None. Fencing powers the node off and confirms that. */
  NOTHING,
  /** The node resets if it has no lease and may have active resources. */
  AUTHORITY,
  /** The node resets on a fence disk message, or if it has neither a lease nor disk access. */
  DISK;

  /** The guarantee that the fence devices of {@code node} require. */
  public static WatchdogPromise of(Definitions definitions, NodeName node) {
    Set<String> agents =
        FenceTopology.levels(definitions, node).stream()
            .flatMap(List::stream)
            .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
            .map(FenceDeviceDefinition::agent)
            .collect(Collectors.toSet());
    if (agents.stream().anyMatch(DeviceTrait.WATCHDOG::appliesTo)) {
      return AUTHORITY;
    }
    return agents.stream().anyMatch(DeviceTrait.MESSAGE_DISK::appliesTo) ? DISK : NOTHING;
  }
}
