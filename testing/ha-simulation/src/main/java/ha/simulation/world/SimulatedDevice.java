package ha.simulation.world;

import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceParameters;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.MonoTime;
import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A BMC or watchdog device of one daemon. A {@link PowerCall} performs its operations. */
final class SimulatedDevice implements FenceDevice {
  private final FenceDeviceDefinition definition;
  private final Duration lease;
  private final Map<Target, MonoTime> waits = new HashMap<>();

  /**
   * Builds the device.
   *
   * @param lease the longest lease that the configuration allows
   */
  SimulatedDevice(FenceDeviceDefinition definition, Duration lease) {
    this.definition = definition;
    this.lease = lease;
  }

  @Override
  public DeviceId id() {
    return definition.id();
  }

  boolean isBmc() {
    return definition.agent().equals("ipmi");
  }

  /** Starts to wait for the target's reset, unless the device is waiting for it already. */
  void beginWait(Target target, Duration resetWithin, SimulatedDaemon owner) {
    Duration margin = new DeviceParameters(definition, Path.of("/")).margin(lease);
    waits.putIfAbsent(target, owner.machine().mono().plus(resetWithin).plus(margin));
  }

  /** The rest of the wait for the target's reset; empty if no wait was started. */
  Optional<Duration> waitLeft(Target target, SimulatedDaemon owner) {
    MonoTime now = owner.machine().mono();
    return Optional.ofNullable(waits.get(target)).map(end -> end.max(now).since(now));
  }

  @Override
  public boolean readsPower() {
    return isBmc();
  }

  @Override
  public Duration timeout() {
    return isBmc() ? Duration.ofSeconds(20) : Duration.ofMinutes(5);
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    throw blocks();
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    throw blocks();
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    throw blocks();
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    throw blocks();
  }

  private static IllegalStateException blocks() {
    return new IllegalStateException("nobody blocks in virtual time");
  }
}
