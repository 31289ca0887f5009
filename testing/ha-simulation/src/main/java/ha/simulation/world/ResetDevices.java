package ha.simulation.world;

import ha.core.controller.event.CoreEffect;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The rules of the {@code watchdog} devices of one daemon, modeled after {@code WatchdogDevice}.
 */
final class ResetDevices {
  private Map<NodeName, CoreEffect.WatchdogInfo> watched = Map.of();

  void know(CoreEffect.WatchdogsChanged known) {
    watched = known.nodes();
  }

  /** Empty if the target has no known watchdog. */
  Optional<Duration> resetWithin(Target target) {
    boolean any = target.incarnation().equals(Incarnation.UNKNOWN);
    return Optional.ofNullable(watched.get(target.node()))
        .filter(known -> any || known.incarnation().equals(target.incarnation()))
        .map(CoreEffect.WatchdogInfo::resetWithin);
  }
}
