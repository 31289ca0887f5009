package ha.fencing.disk;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/**
 * The message in a node's slot.
 *
 * @param sequence increases with each message in the slot
 * @param incarnation the target incarnation
 * @param from the author: a node name or {@code user@node}
 * @param signature see {@link FenceSignatures}
 */
public record DiskMessage(
    long sequence,
    NodeName node,
    Kind kind,
    Incarnation incarnation,
    String from,
    Instant at,
    String reason,
    Optional<String> signature) {
  /** The requested action. */
  public enum Kind {
    /** No action. */
    CLEAR,
    /** The node must let its watchdog reset it. */
    RESET
  }

  /** Whether this is a reset message for incarnation {@code first} or a later one. */
  public boolean isFor(Incarnation first) {
    return kind == Kind.RESET && !first.newerThan(incarnation);
  }
}
