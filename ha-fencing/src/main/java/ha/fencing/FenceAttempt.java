package ha.fencing;

import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import java.time.Duration;
import java.time.Instant;

/**
 * One device operation during a fence.
 *
 * @param level the fence level, starting at 1
 * @param at the start time, for display
 */
public record FenceAttempt(
    int level, DeviceId device, Step step, Instant at, Duration took, FenceResult result) {
  /** The kind of operation. */
  public enum Step {
    /** Reading the power state while waiting. */
    WATCH,
    /** Powering off and confirming the result. */
    OFF,
    /** Verifying that all devices of the level report off at the same time. */
    VERIFY,
    /** Powering on again. */
    ON
  }

  @Override
  public String toString() {
    return device + " " + step + ": " + result + " after " + took.toMillis() + " ms";
  }
}
