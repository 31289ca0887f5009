package ha.fencing;

import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What became of a fence request.
 *
 * @param mode what was done in the end: of merged requests OFF wins over REBOOT
 * @param confirmedBy devices that read the node as off (or, of mode ON, as on); empty unless {@link
 *     Ending#CONFIRMED}
 * @param on how switching on again went
 * @param attempts in the order in which they ended; the oldest readings of a long wait are left out
 * @param summary one sentence for the log
 * @param poweredOff of a node that is confirmed off: whether this fence may have cut the power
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

  /** An outcome that does not confirm a power-off. */
  public FenceOutcome(
      NodeName node,
      Incarnation incarnation,
      FenceMode mode,
      Ending ending,
      List<DeviceId> confirmedBy,
      OnPhase on,
      List<FenceAttempt> attempts,
      Duration took,
      String summary) {
    this(
        node,
        incarnation,
        mode,
        ending,
        confirmedBy,
        on,
        attempts,
        took,
        summary,
        Optional.empty());
  }

  /** How a request ended. */
  public enum Ending {
    /** The node's power was read as asked for. */
    CONFIRMED,
    /** The deadline came first. The node's power is unknown. */
    FAILED,
    /** Withdrawn, and the node was not read as off; if a device had its order, it is on again. */
    CANCELLED,
    /** Ended because the node is known to be off by other means; a device may have switched it. */
    BROKEN_OFF,
    /** A later incarnation of the node is known: this one must not be shot for it. */
    STALE,
    /** A request for a later incarnation, or the opposite one, took over. */
    SUPERSEDED,
    /** The node was ordered off too often within the hour, or in vain too short a time ago. */
    LIMITED
  }

  /** How far switching on again came. */
  public enum OnPhase {
    NOT_ASKED,
    PENDING,
    DONE,
    FAILED
  }

  /** Whether what was asked for was read back. */
  public boolean confirmed() {
    return ending == Ending.CONFIRMED;
  }
}
