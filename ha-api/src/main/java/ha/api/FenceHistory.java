package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The fence history, newest first. */
public record FenceHistory(List<FenceRecord> fencings) {
  public FenceHistory {
    fencings = List.copyOf(fencings);
  }

  /**
   * The fencing of one incarnation of a node.
   *
   * @param ended when the node was confirmed off
   * @param by the device that confirmed it or was tried last, or the person who confirmed it; empty
   *     before the first attempt
   * @param author who requested it, {@code cluster} or {@code user@node}
   * @param detail how it was confirmed, or why it failed
   * @param outcomeUnknown true if the fence was interrupted or canceled before a device reported a
   *     result; the outcome is {@code FAILED} then, because older clients know no other value
   */
  public record FenceRecord(
      NodeName node,
      Incarnation incarnation,
      Instant ordered,
      Optional<Instant> ended,
      Outcome outcome,
      String by,
      String author,
      String reason,
      String detail,
      int attempts,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> outcomeUnknown) {}

  /** The state of a fence. */
  public enum Outcome {
    UNDER_WAY,
    /** The node is confirmed off. */
    CONFIRMED,
    /** The last attempt failed or was interrupted; the node may still run. */
    FAILED
  }
}
