package ha.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The evidence that a fence device controls the power of its node and not of another server.
 *
 * @param latency time from the last real power-off to the first reading of off
 * @param measured when the latency was measured (UTC)
 */
public record FenceIdentity(Proof proof, Optional<Duration> latency, Optional<Instant> measured) {
  /** No evidence exists. */
  public static final FenceIdentity UNPROVEN =
      new FenceIdentity(Proof.UNPROVEN, Optional.empty(), Optional.empty());

  /** For a device that switches no power. */
  public static final FenceIdentity NOT_NEEDED =
      new FenceIdentity(Proof.NOT_NEEDED, Optional.empty(), Optional.empty());

  /** From the weakest to the strongest. */
  public enum Proof {
    /** The device may belong to another server. */
    UNPROVEN,
    /** The BMC reports the system GUID of the node. */
    GUID,
    /** The node was online, and went offline when the device cut the power. */
    REAL_FENCE,
    /** The device switches no power: a watchdog, a shared disk or a storage fence. */
    NOT_NEEDED
  }
}
