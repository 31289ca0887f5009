package ha.simulation.world;

import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.device.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of a {@code watchdog} device. It switches nothing, and waits until the target's watchdog
 * must have reset it.
 */
final class ResetCall extends PowerCall {
  private final SimulatedDevice device;
  private final ResetDevices devices;

  ResetCall(
      SimulatedDaemon daemon,
      FenceEffect.Call call,
      Consumer<FenceEvent> fencer,
      SimulatedDevice device,
      ResetDevices devices) {
    super(daemon, call, fencer);
    this.device = device;
    this.devices = devices;
  }

  @Override
  void begin() {
    switch (call.step()) {
      case ON -> end(Cause.ON_CONFIRMED, "it restarts after the reset");
      case OFF -> askPermission();
      case WATCH, VERIFY -> {
        if (device.waitLeft(call.target(), daemon).filter(Duration::isZero).isPresent()) {
          confirmReset(Cause.ALREADY_OFF);
        } else {
          end(Cause.CHECKED, "this device reads no power state");
        }
      }
    }
  }

  @Override
  void mayOrder(boolean wanted) {
    Optional<Duration> resetWithin = devices.resetWithin(call.target());
    if (!wanted || resetWithin.isEmpty()) {
      end(wanted ? Cause.BAD_CONFIGURATION : Cause.CANCELLED, "no reset was requested");
      return;
    }
    device.beginWait(call.target(), resetWithin.get(), daemon);
    Duration left = device.waitLeft(call.target(), daemon).orElseThrow();
    if (left.compareTo(timeLeft()) > 0) {
      daemon.later(timeLeft(), () -> end(Cause.BUSY, "the watchdog has not expired yet"));
    } else {
      daemon.later(left, () -> confirmReset(Cause.OFF_CONFIRMED));
    }
  }
}
