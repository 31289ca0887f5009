package ha.core.blackbox;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/**
 * One entry of the black box.
 *
 * @param number an increasing sequence number
 * @param at this node's wall-clock time
 * @param boot the kernel's boot ID
 * @param text a description without secrets
 * @param order present for a power-off sent to a device that may be this node's own
 */
public record Note(
    long number,
    Instant at,
    Incarnation life,
    String boot,
    Kind kind,
    String text,
    Optional<Order> order) {
  /** A line that is not about a power-off. */
  public Note(long number, Instant at, Incarnation life, String boot, Kind kind, String text) {
    this(number, at, life, boot, kind, text, Optional.empty());
  }

  /**
   * A power-off.
   *
   * @param target the node to be fenced
   * @param level the key of the fencing level
   * @param init the start time of process 1, which also shows the restart of a container
   */
  public record Order(NodeName target, String level, String init) {}

  public enum Kind {
    /** The daemon started. */
    BEGAN,
    /** The loop ran at this moment. */
    BEAT,
    /** This node is in a term. */
    MEMBER,
    /** This node lost contact with the cluster. */
    ALONE,
    /** The watchdog was armed. */
    WATCHDOG_BEGUN,
    /** The watchdog is not fed any more. */
    WATCHDOG_STARVED,
    /** The watchdog is fed again. */
    WATCHDOG_SPARED,
    /** The watchdog was disarmed. */
    WATCHDOG_ENDED,
    /** The cluster decided to fence this node. */
    FENCE_ORDERED,
    /** The cluster has recorded this incarnation as powered off. */
    DISOWNED,
    /** The daemon exits cleanly. */
    ENDED,
    /** The daemon ends because of a bug. */
    BROKE,
    /** This node is about to send a power-off to a fence device. */
    POWER_OFF_BEGINS,
    /** This node still ran when that operation ended. */
    POWER_OFF_ENDED
  }
}
