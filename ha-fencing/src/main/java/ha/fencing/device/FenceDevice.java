package ha.fencing.device;

import ha.model.DeviceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A device that can power off nodes.
 *
 * <p>Every operation returns by its deadline, and reports failure as a result instead of throwing.
 * Operations block, so run each on its own virtual thread. Implementations must be thread-safe, and
 * must serialize operations if the hardware requires it. Only {@link #off}, {@link #on} and {@link
 * #changePassword} have side effects.
 */
public interface FenceDevice {
  /** The device's name in the configuration. */
  DeviceId id();

  /**
   * Whether the node itself calls {@link #on} when it joins. Such a device isolates a node from
   * storage or the network, and must not restore access until the node is known to be healthy.
   */
  default boolean unfences() {
    return false;
  }

  /** The configured time limit for {@link #off}. */
  Duration timeout();

  /**
   * Whether {@link #status} reads the power. A device that only waits for a reset reports off for
   * the incarnation that it waited for, which says nothing about a later one.
   */
  default boolean readsPower() {
    return true;
  }

  /** How long the device must report off before the node is confirmed off. */
  default Duration settle() {
    return Duration.ZERO;
  }

  /**
   * Sends the power-off command, and succeeds only after several consecutive readings of off. The
   * command is sent even if the device already reports off, because that reading may be false.
   *
   * @param wanted checked immediately before each power command; an unresponsive device is retried
   *     until the deadline, and the node may have returned by then
   */
  FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted);

  /** Powers off unconditionally. */
  default FenceResult off(Target target, Deadline deadline) {
    return off(target, deadline, () -> true);
  }

  /** Powers on, and succeeds only after the device reports on. */
  FenceResult on(Target target, Deadline deadline);

  /** Reads the power state. */
  FenceResult status(Target target, Deadline deadline);

  /**
   * Changes the password of the login account on the device, if the device supports that. After a
   * failure that {@link Cause#mayHaveActed}, either password may be valid.
   *
   * @param fresh the file with the new password
   */
  default FenceResult changePassword(Path fresh, Deadline deadline) {
    return FenceResult.failed(
        Cause.BAD_CONFIGURATION, "this agent cannot change the password at the device");
  }

  /** Verifies the login and privileges that {@link #off} needs, without changing anything. */
  FenceResult monitor(Target target, Deadline deadline);
}
