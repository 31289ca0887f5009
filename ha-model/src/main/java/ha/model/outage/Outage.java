package ha.model.outage;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period during which a service did not run. A service is a primitive resource. A clone is down
 * while none of its instances runs, a promotable clone while none is promoted.
 *
 * @param node where the service ran, or where it failed to start
 * @param detail the agent's reason, the reason of the request, or why the node was lost; may be
 *     empty
 * @param began if a node was lost, the time of its last heartbeat
 * @param detected when the cluster declared the node lost
 * @param fenced when the node was confirmed off
 * @param ended absent while the service is down
 * @param resumedOn where the service runs again; absent if the outage ended in another way, for
 *     example because an administrator stopped or removed the service
 */
public record Outage(
    ResourceId service,
    Cause cause,
    NodeName node,
    String detail,
    Instant began,
    Optional<Instant> detected,
    Optional<Instant> fenced,
    Optional<Instant> ended,
    Optional<NodeName> resumedOn) {
  /** Why a service went down. */
  public enum Cause {
    NODE_LOST,
    /** Its node was fenced while it was online, for example after a failed stop. */
    NODE_FENCED,
    RESOURCE_FAILED,
    /** It was stopped while the cluster recovered another resource. */
    RECOVERY,
    NO_QUORUM,
    /** It was stopped for a move, restart, standby, shutdown or configuration change. */
    PLANNED_STOP,
    FENCE_TEST,
    /** It ran, but a volume that it depends on completed no writes. */
    WRITES_FROZEN,
    /** The VM ran, but one of its networks had no uplink. */
    UPLINK_LOST;

    /** Whether this is a planned interruption and not a failure. */
    public boolean isPlanned() {
      return this == PLANNED_STOP || this == FENCE_TEST;
    }
  }

  /**
   * How the time of an outage divides; the parts add up to its duration.
   *
   * @param detection until the node was declared lost
   * @param fencing from then until the node was confirmed off
   * @param start the rest, until the service ran again
   */
  public record Phases(Duration detection, Duration fencing, Duration start) {}

  /** An outage that has just begun. */
  public static Outage open(
      ResourceId service, Cause cause, NodeName node, String detail, Instant began) {
    return new Outage(
        service,
        cause,
        node,
        detail,
        began,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Whether the service kept running but could not write. */
  public boolean frozen() {
    return cause == Cause.WRITES_FROZEN;
  }

  /** Whether the VM kept running but was disconnected from a network. */
  public boolean unreachable() {
    return cause == Cause.UPLINK_LOST;
  }

  public boolean isLossOf(NodeName lost) {
    return cause == Cause.NODE_LOST && node.equals(lost);
  }

  public boolean ongoing() {
    return ended.isEmpty();
  }

  /** Whether the service cannot start elsewhere because its node is not confirmed off yet. */
  public boolean awaitsFencing() {
    return ongoing() && detected.isPresent() && fenced.isEmpty();
  }

  public Duration duration(Instant now) {
    return between(began, ended.orElse(now));
  }

  public Phases phases(Instant now) {
    Duration total = duration(now);
    Duration untilDetected = Durations.min(total, between(began, detected.orElse(began)));
    Instant off = fenced.orElse(awaitsFencing() ? now : began);
    Duration untilOff = Durations.max(untilDetected, Durations.min(total, between(began, off)));
    return new Phases(untilDetected, untilOff.minus(untilDetected), total.minus(untilOff));
  }

  /** The cause in words, such as "node alice was lost". */
  public String why() {
    return why(cause, node, detail);
  }

  /** As {@link #why()}. */
  public static String why(Cause cause, NodeName node, String detail) {
    String more = detail.isEmpty() ? "" : " (" + detail + ")";
    return switch (cause) {
      case NODE_LOST -> "node " + node + " was lost";
      case NODE_FENCED -> "node " + node + " was fenced";
      case RESOURCE_FAILED -> "it failed on " + node + more;
      case RECOVERY -> "it was stopped on " + node + " to recover " + detail;
      case NO_QUORUM -> "it was stopped because " + node + " lost quorum";
      case PLANNED_STOP -> "planned stop on " + node + more;
      case WRITES_FROZEN -> "writes were frozen on " + node + more;
      case UPLINK_LOST -> node + " lost its network uplink" + more;
      case FENCE_TEST -> "fence test of " + node;
    };
  }

  Outage beganAt(Instant at) {
    return new Outage(service, cause, node, detail, at, detected, fenced, ended, resumedOn);
  }

  Outage detectedAt(Optional<Instant> at) {
    return new Outage(service, cause, node, detail, began, at, fenced, ended, resumedOn);
  }

  Outage fencedAt(Instant at) {
    return new Outage(
        service, cause, node, detail, began, detected, Optional.of(at), ended, resumedOn);
  }

  Outage endedAt(Instant at, Optional<NodeName> on) {
    Instant end = at.isBefore(began) ? began : at;
    return new Outage(service, cause, node, detail, began, detected, fenced, Optional.of(end), on);
  }

  /** Never negative: the clocks of two nodes may differ. */
  private static Duration between(Instant from, Instant to) {
    return Durations.max(Duration.ZERO, Duration.between(from, to));
  }
}
