package ha.model.definition;

import ha.model.DeviceId;
import ha.model.FixedMap;
import java.util.Set;
import java.util.SortedMap;

/**
 * A device that can switch nodes off.
 *
 * @param agent one of {@link #BUILT_IN}, or {@code fence_…} for a fence agent
 * @param parameters as written; secrets are named by file ({@code password-file}), never held
 */
public record FenceDeviceDefinition(
    DeviceId id, String agent, SortedMap<String, String> parameters, SourcePosition position) {
  /** Agents that come with the daemon. */
  public static final Set<String> BUILT_IN = Set.of("disk", "ipmi", "watchdog");

  public FenceDeviceDefinition {
    parameters = FixedMap.copyOf(parameters);
  }

  /**
   * True for {@code fence_redfish} without {@code systems-uri}. That agent then uses the last
   * system that the BMC lists, which may be another server in the same chassis.
   */
  public boolean guessesItsSystem() {
    return agent.equals("fence_redfish")
        && !parameters.containsKey("systems-uri")
        && !parameters.containsKey("systems_uri");
  }
}
