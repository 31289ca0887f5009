package ha.fencing;

import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The result of a fence request.
 *
 * @param mode the effective mode; among merged requests, OFF overrides REBOOT
 * @param confirmedBy the devices that reported the node off, or on for mode ON; empty unless {@link
 *     Ending#CONFIRMED}
 * @param on the state of the subsequent power-on
 * @param attempts in order of completion; the oldest are dropped from a long list
 * @param summary one sentence for the log
 * @param poweredOff whether this fence may have cut the power; present if off was confirmed
 */
public record FenceOutcome(
    NodeName node,
    Incarnation incarnation,
    FenceMode mode,
    Ending ending,
    List<DeviceId> confirmedBy,
    OnPhase on,
    List<FenceAttempt> attempts,
    Duration took,
    String summary,
    Optional<Boolean> poweredOff) {
  public FenceOutcome {
    confirmedBy = List.copyOf(confirmedBy);
    attempts = List.copyOf(attempts);
  }

  /** How a request ended. */
  public enum Ending {
    /** The requested power state was confirmed. */
    CONFIRMED,
    /** The deadline came first. The node's power is unknown. */
    FAILED,
    /** Withdrawn before off was confirmed. A reboot that may have cut the power restores it. */
    CANCELLED,
    /** Ended because the node is known to be off by other means; a device may have switched it. */
    BROKEN_OFF,
    /** Refused, because it would power off a later incarnation than the requested one. */
    STALE,
    /** Replaced by a request for a later incarnation or for the opposite power state. */
    SUPERSEDED,
    /** Refused by the rate limit: too many power-offs, or too soon after an unconfirmed one. */
    LIMITED
  }

  /** The state of the power-on that follows a fence. */
  public enum OnPhase {
    NOT_ASKED,
    PENDING,
    DONE,
    FAILED
  }

  /** Whether the requested power state was confirmed. */
  public boolean confirmed() {
    return ending == Ending.CONFIRMED;
  }
}
