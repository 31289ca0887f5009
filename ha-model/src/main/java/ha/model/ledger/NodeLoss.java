package ha.model.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The facts of the loss of a node. The survivor of two nodes can record the loss only after the
 * fence, so these times may be long before the time of the log entry.
 *
 * @param lastHeartbeat absent if the recording node has not received one from that incarnation
 * @param fenceBegan when the survivor of two nodes began to fence the node
 * @param failedFences attempts that failed while there was no leader, oldest first
 */
public record NodeLoss(
    Cause cause,
    Optional<Instant> lastHeartbeat,
    Instant detected,
    Optional<Instant> fenceBegan,
    List<FailedFence> failedFences) {
  public NodeLoss {
    failedFences = List.copyOf(failedFences);
  }

  /** A loss after which no fence has begun yet. */
  public NodeLoss(Cause cause, Optional<Instant> lastHeartbeat, Instant detected) {
    this(cause, lastHeartbeat, detected, Optional.empty(), List.of());
  }

  /** How the loss was noticed. */
  public enum Cause {
    /** Heartbeats stopped, and nothing else is known. */
    NO_HEARTBEAT,
    PORT_CLOSED,
    POWER_OFF,
    BAD_DISK,
    /** A new incarnation has joined, and the former one did not shut down cleanly. */
    RESTARTED,
    NOT_CONFIGURED
  }

  /** A failed attempt to fence the node. */
  public record FailedFence(Instant at, String device, String cause) {}

  /** The best estimate of when the node stopped working. */
  public Instant began() {
    return lastHeartbeat.filter(detected::isAfter).orElse(detected);
  }
}
