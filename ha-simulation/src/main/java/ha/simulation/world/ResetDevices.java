package ha.simulation.world;

import ha.core.controller.event.CoreEffect;
import ha.fencing.device.Cause;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The rules of the {@code watchdog} and {@code disk} devices of one daemon. They are modeled after
 * {@code WatchdogDevice} and {@code DiskDevice}, which block and cannot run in virtual time.
 */
final class ResetDevices {
  private final SimulatedDaemon daemon;
  private final SharedDisk disk;
  private final Incarnation first;
  private Map<NodeName, CoreEffect.WatchdogInfo> watched = Map.of();

  ResetDevices(SimulatedDaemon daemon) {
    this.daemon = daemon;
    this.disk = daemon.world().sharedDisk();
    this.first = daemon.life();
  }

  void know(CoreEffect.WatchdogsChanged known) {
    watched = known.nodes();
  }

  /** Why the device cannot fence the target now; empty if it can. */
  Optional<Cause> obstacle(SimulatedDevice device, Target target) {
    if (device.isDisk() && !disk.isReachable(daemon.machine())) {
      return Optional.of(Cause.UNREACHABLE);
    }
    return resetWithin(device, target).isPresent()
        ? Optional.empty()
        : Optional.of(Cause.BAD_CONFIGURATION);
  }

  /** Starts the wait for the reset, or returns why that is not possible. */
  Optional<Cause> requestReset(SimulatedDevice device, Target target) {
    Optional<Cause> obstacle = obstacle(device, target);
    if (obstacle.isPresent()) {
      return obstacle;
    }
    if (device.isDisk()) {
      if (target.incarnation().equals(Incarnation.UNKNOWN)) {
        return Optional.of(Cause.BAD_CONFIGURATION);
      }
      if (disk.hasMessageFor(daemon.machine().name(), first)) {
        return Optional.of(Cause.CANCELLED);
      }
      disk.send(target);
    }
    device.beginWait(target, resetWithin(device, target).orElseThrow(), daemon);
    return Optional.empty();
  }

  boolean isMessageStillThere(Target target) {
    return disk.isReachable(daemon.machine()) && disk.holds(target);
  }

  private Optional<Duration> resetWithin(SimulatedDevice device, Target target) {
    if (device.isDisk()) {
      return disk.watchdogOf(target).map(SharedDisk.LOSS_TIMEOUT::plus);
    }
    boolean any = target.incarnation().equals(Incarnation.UNKNOWN);
    return Optional.ofNullable(watched.get(target.node()))
        .filter(known -> any || known.incarnation().equals(target.incarnation()))
        .map(CoreEffect.WatchdogInfo::resetWithin);
  }
}
