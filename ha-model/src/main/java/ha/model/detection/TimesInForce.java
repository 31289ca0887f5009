package ha.model.detection;

import ha.model.Durations;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.FenceDeviceDefinition;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** The times that follow a detection which the cluster has chosen. */
public final class TimesInForce {

  /** What their {@code margin} holds beside the lease. */
  public static final Duration CLOCKS = FenceDeviceDefinition.CLOCK_ALLOWANCE;

  private TimesInForce() {}

  /** The settings of the definitions, with the detection and the lease that are in force. */
  public static ClusterSettings of(Definitions definitions, Optional<Experience> experience) {
    ClusterSettings written = definitions.cluster();
    Duration detection = new Detection(written, experience).inForce();
    return written.with(detection, lease(definitions, detection));
  }

  /** No node ever has a longer lease under these definitions, whatever it has heard of so far. */
  public static Duration longestLease(Definitions definitions) {
    return lease(definitions, definitions.cluster().range().most());
  }

  /** It grows with the detection, but never out of a margin that somebody has written. */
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
