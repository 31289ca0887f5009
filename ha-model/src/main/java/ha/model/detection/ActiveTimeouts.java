package ha.model.detection;

import ha.model.Durations;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.FenceDeviceDefinition;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Derives the active timing settings from the adaptive failure detection timeout. */
public final class ActiveTimeouts {

  /** The part of a device's {@code margin} that the lease cannot use. */
  public static final Duration CLOCKS = FenceDeviceDefinition.CLOCK_ALLOWANCE;

  private ActiveTimeouts() {}

  /** The configured settings with the active failure detection timeout and lease. */
  public static ClusterSettings of(Definitions definitions, Optional<Experience> experience) {
    ClusterSettings written = definitions.cluster();
    Duration detection = new Detection(written, experience).inForce();
    return written.with(detection, lease(definitions, detection));
  }

  /** An upper bound for every node's lease under this configuration, whatever its state. */
  public static Duration longestLease(Definitions definitions) {
    return lease(definitions, definitions.cluster().range().most());
  }

  /** The lease grows with the timeout, but only as far as configured device margins allow. */
  private static Duration lease(Definitions definitions, Duration detection) {
    ClusterSettings written = definitions.cluster();
    if (!written.range().leaveChoice()) {
      return written.lease();
    }
    Duration wanted = DetectionBounds.leaseOf(detection);
    Duration room =
        definitions.fenceDevices().values().stream()
            .filter(device -> device.parameters().containsKey("margin"))
            .flatMap(device -> device.coveredLease().stream())
            .map(covered -> Durations.max(covered, written.lease()))
            .min(Comparator.naturalOrder())
            .orElse(wanted);
    return Durations.min(wanted, room);
  }
}
