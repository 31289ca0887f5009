package ha.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The evidence that a fence device really powers off or resets its node.
 *
 * @param latency time from the last real power-off to the first reading of off
 * @param measured when the latency was measured, or the watchdog was tested (UTC)
 */
public record FenceIdentity(Proof proof, Optional<Duration> latency, Optional<Instant> measured) {
  /** No evidence exists. */
  public static final FenceIdentity UNPROVEN =
      new FenceIdentity(Proof.UNPROVEN, Optional.empty(), Optional.empty());

  /** For a storage fence. */
  public static final FenceIdentity NOT_NEEDED =
      new FenceIdentity(Proof.NOT_NEEDED, Optional.empty(), Optional.empty());

  /** From the weakest to the strongest. */
  public enum Proof {
    /** The device may belong to another server, or the watchdog may not reset its server. */
    UNPROVEN,
    /** The BMC reports the system GUID of the node. */
    GUID,
    /** The online node went offline when the device cut the power, or its watchdog reset it. */
    REAL_FENCE,
    /** The device only blocks the node's access to its storage. */
    NOT_NEEDED;

    /** False until the device has been seen to work. A matching GUID does not show that. */
    public boolean isSufficient() {
      return this == REAL_FENCE || this == NOT_NEEDED;
    }
  }
}
