package ha.fencing.device;

import ha.model.DeviceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Something that can power off nodes.
 *
 * <p>Every operation returns by its deadline, tells its outcome as a value and throws nothing. An
 * operation is blocking and belongs on a virtual thread of its own; devices may be used by several
 * threads at once and themselves let only one operation at a time through where the hardware needs
 * it. No operation but {@link #off}, {@link #on} and {@link #changePassword} changes anything.
 */
public interface FenceDevice {
  /** Name in the definitions. */
  DeviceId id();

  /**
   * Whether a node switches itself on at this device when it joins: it cuts a node off from disks
   * or networks and must not let it back before the node is known to be sane.
   */
  default boolean unfences() {
    return false;
  }

  /** How long an {@link #off} of this device may take by its definition. */
  Duration timeout();

  /**
   * Whether {@link #status} reads the power. A device that only waits for a reset reports off for
   * the incarnation that it waited for, which says nothing about a later one.
   */
  default boolean readsPower() {
    return true;
  }

  /** How long the device must report off before that is believed. */
  default Duration settle() {
    return Duration.ZERO;
  }

  /**
   * Sends the power-off, unless nobody wants it any more, and returns success only after several
   * readings of off in a row. It is sent also if the device reports off already, because that
   * reading may be false.
   *
   * @param wanted asked last before each order to switch, which may be long after the call: a
   *     device that does not answer is asked until the deadline, and the node may be back by then
   */
  FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted);

  /** The same, whatever happens meanwhile. */
  default FenceResult off(Target target, Deadline deadline) {
    return off(target, deadline, () -> true);
  }

  /** Switches on and returns success only after on was read back. */
  FenceResult on(Target target, Deadline deadline);

  /** Reads the power state. */
  FenceResult status(Target target, Deadline deadline);

  /**
   * Has the device itself take another password for the account that this node logs in with; not
   * every device can be told. A failure that {@link Cause#mayHaveActed} leaves it open which of the
   * two it has.
   *
   * @param fresh file with the other password
   */
  default FenceResult changePassword(Path fresh, Deadline deadline) {
    return FenceResult.failed(
        Cause.BAD_CONFIGURATION, "this agent cannot change the password at the device");
  }

  /** Proves without changing anything that {@link #off} would be let through: login, rights. */
  FenceResult monitor(Target target, Deadline deadline);
}
