package ha.simulation.world;

import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.device.Cause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of a {@code watchdog} or {@code disk} device. These devices switch nothing: they wait
 * until the target's watchdog must have reset it.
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
          confirm(Cause.ALREADY_OFF);
        } else {
          end(Cause.CHECKED, "this device reads no power state");
        }
      }
    }
  }

  @Override
  void mayOrder(boolean wanted) {
    Optional<Cause> refusal =
        wanted ? devices.requestReset(device, call.target()) : Optional.of(Cause.CANCELLED);
    if (refusal.isPresent()) {
      end(refusal.get(), "no reset was requested");
      return;
    }
    Duration left = device.waitLeft(call.target(), daemon).orElseThrow();
    if (left.compareTo(timeLeft()) > 0) {
      Cause cause = device.isDisk() ? Cause.TIMEOUT : Cause.BUSY;
      daemon.later(timeLeft(), () -> end(cause, "the watchdog has not expired yet"));
    } else {
      daemon.later(left, this::waited);
    }
  }

  private void waited() {
    if (device.isDisk() && !devices.isMessageStillThere(call.target())) {
      end(Cause.FAILED, "the message cannot be read back");
    } else if (!isOver()) {
      confirm(Cause.OFF_CONFIRMED);
    }
  }

  private void confirm(Cause cause) {
    world.counters().count("resets waited for");
    world.observer().presumedReset(target);
    end(cause, "its watchdog must have reset it");
  }
}
