package ha.model.definition;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.FixedMap;
import ha.model.NfsShare;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The configuration of a fence device.
 *
 * @param agent one of {@link #BUILT_IN}, or {@code fence_…} for a fence agent
 * @param parameters as configured; secrets appear only as file names ({@code password-file})
 */
public record FenceDeviceDefinition(
    DeviceId id, String agent, SortedMap<String, String> parameters, SourcePosition position) {
  /** Agents that come with the daemon. */
  public static final Set<String> BUILT_IN =
      Collections.unmodifiableSet(new TreeSet<>(DeviceTrait.BUILT_IN.agents()));

  /** The name of the built-in Redfish agent. */
  public static final String REDFISH = "redfish";

  /** The {@code margin} of a self-fencing device that sets none, unless the lease needs more. */
  public static final Duration DEFAULT_MARGIN = Duration.ofSeconds(5);

  /** The part of a {@code margin} that is reserved for differences between clocks. */
  public static final Duration CLOCK_ALLOWANCE = Duration.ofSeconds(1);

  public FenceDeviceDefinition {
    parameters = FixedMap.copyOf(parameters);
  }

  public boolean isRedfish() {
    return agent.equals(REDFISH);
  }

  public boolean has(DeviceTrait trait) {
    return trait.appliesTo(agent);
  }

  /** The longest lease that the margin covers; empty if the device does not wait for a lease. */
  public Optional<Duration> coveredLease() {
    Duration margin =
        Durations.readAny(parameters.getOrDefault("margin", "")).orElse(DEFAULT_MARGIN);
    return Optional.of(margin.minus(CLOCK_ALLOWANCE)).filter(_ -> has(DeviceTrait.SELF_FENCING));
  }

  /**
   * True for {@code fence_redfish} without {@code systems-uri}. That agent then uses the last
   * system that the BMC lists, which may be another server in the same chassis.
   */
  public boolean guessesItsSystem() {
    return has(DeviceTrait.GUESSES_SYSTEM)
        && !parameters.containsKey("systems-uri")
        && !parameters.containsKey("systems_uri");
  }

  /** Present for a fence disk on an NFS share. */
  public Optional<NfsShare> nfsShare() {
    return Optional.ofNullable(parameters.get(NfsShare.PARAMETER))
        .filter(_ -> has(DeviceTrait.MESSAGE_DISK))
        .flatMap(NfsShare::parse);
  }
}
