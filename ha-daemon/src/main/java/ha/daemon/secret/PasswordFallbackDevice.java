package ha.daemon.secret;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A fence device that tolerates a password change in progress. If the login fails and a pending
 * password exists, it tries that password and keeps it if it works. An interrupted change therefore
 * never locks a node out.
 */
public final class PasswordFallbackDevice implements FenceDevice {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordFallbackDevice.class);

  private final FenceDeviceDefinition definition;
  private final FenceDevice device;
  private final PasswordFiles files;
  private final Function<FenceDeviceDefinition, DeviceBuild> build;

  private PasswordFallbackDevice(
      FenceDeviceDefinition definition,
      FenceDevice device,
      PasswordFiles files,
      Function<FenceDeviceDefinition, DeviceBuild> build) {
    this.definition = definition;
    this.device = device;
    this.files = files;
    this.build = build;
  }

  /** Wraps the device if it has a password file. */
  public static FenceDevice around(
      FenceDevice device,
      FenceDeviceDefinition definition,
      Path directory,
      Function<FenceDeviceDefinition, DeviceBuild> build) {
    return PasswordFiles.of(definition, directory)
        .<FenceDevice>map(files -> new PasswordFallbackDevice(definition, device, files, build))
        .orElse(device);
  }

  private FenceResult either(
      Predicate<FenceResult> again, Function<FenceDevice, FenceResult> operation) {
    FenceResult first = operation.apply(device);
    if (first.success()
        || first.cause() == Cause.CANCELLED
        || !again.test(first)
        || !files.isChanging()
        || !(build.apply(files.withNext(definition)) instanceof DeviceBuild.Built other)) {
      return first;
    }
    FenceResult second = operation.apply(other.device());
    if (!second.success()) {
      return first;
    }
    try {
      files.take();
      LOG.info(
          "{} accepts the new password, which is now stored in {}", definition.id(), files.file());
    } catch (IOException e) {
      LOG.warn(
          "{} accepts only the password that is stored in {}: {}",
          definition.id(),
          files.next(),
          e.getMessage());
    }
    return second;
  }

  /** Retries a power command only if the first attempt certainly had no effect. */
  private FenceResult switched(Function<FenceDevice, FenceResult> operation) {
    return either(first -> !first.cause().mayHaveActed(), operation);
  }

  @Override
  public DeviceId id() {
    return device.id();
  }

  @Override
  public boolean unfences() {
    return device.unfences();
  }

  @Override
  public Duration settle() {
    return device.settle();
  }

  @Override
  public Duration timeout() {
    return device.timeout();
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    return switched(d -> d.off(target, deadline, wanted));
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return switched(d -> d.on(target, deadline));
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return either(first -> true, d -> d.status(target, deadline));
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    return either(first -> true, d -> d.monitor(target, deadline));
  }

  @Override
  public FenceResult changePassword(Path fresh, Deadline deadline) {
    return device.changePassword(fresh, deadline);
  }
}
