package ha.daemon.runtime.fence;

import ha.core.identity.PowerLevel;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A power device whose readings and power-off commands pass through a {@link PowerOffGuard}.
 *
 * @param all the power devices of {@code level}, including this one
 */
record GuardedDevice(
    FenceDevice device, PowerLevel level, List<FenceDevice> all, PowerOffGuard guard)
    implements FenceDevice {
  @Override
  public DeviceId id() {
    return device.id();
  }

  @Override
  public Duration timeout() {
    return device.timeout();
  }

  @Override
  public Duration settle() {
    return device.settle();
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    return guard.off(this, target, deadline, wanted);
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return device.on(target, deadline);
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return guard.reading(this, device.status(target, deadline));
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    return device.monitor(target, deadline);
  }
}
