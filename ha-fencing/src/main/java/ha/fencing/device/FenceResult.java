package ha.fencing.device;

import java.time.Duration;
import java.util.Optional;

/**
 * How one operation of a device ended.
 *
 * @param power the last reading; UNKNOWN if there is none, or if a command was sent since
 * @param detail a message with the result and any advice; never contains a secret
 * @param latency time from the power-off to the first reading of off, if the power was on before
 */
public record FenceResult(
    Cause cause, PowerState power, String detail, Optional<Duration> latency) {
  /** A result without a measured latency. */
  public FenceResult(Cause cause, PowerState power, String detail) {
    this(cause, power, detail, Optional.empty());
  }

  /** This result, with the latency if the device switched the power from on to off. */
  public FenceResult timed(Duration took) {
    return cause == Cause.OFF_CONFIRMED
        ? new FenceResult(cause, power, detail, Optional.of(took))
        : this;
  }

  /** A result that read no power state. */
  public static FenceResult failed(Cause cause, String detail) {
    return new FenceResult(cause, PowerState.UNKNOWN, detail);
  }

  /** The result of a power-off that was canceled just before the command would have been sent. */
  public static FenceResult unwanted() {
    return failed(Cause.CANCELLED, "canceled before any power command was sent");
  }

  /** The result of reading the power state without switching anything. */
  public static FenceResult read(PowerState power, String detail) {
    return switch (power) {
      case ON -> new FenceResult(Cause.ON_CONFIRMED, power, detail);
      case OFF -> new FenceResult(Cause.ALREADY_OFF, power, detail);
      case UNKNOWN -> new FenceResult(Cause.CHECKED, power, detail);
    };
  }

  /** Whether the node's power was read as off. */
  public boolean off() {
    return cause.off();
  }

  /** Whether the operation did what was asked. */
  public boolean success() {
    return cause.success();
  }

  @Override
  public String toString() {
    return detail.isEmpty() ? cause.name() : cause + " (" + detail + ")";
  }
}
