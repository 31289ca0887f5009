package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.Optional;

/**
 * One line of the history that people read.
 *
 * @param gravity absent in what an older daemon wrote
 */
public record HistoryEvent(
    Position position,
    Instant at,
    String text,
    Optional<ResourceId> resource,
    Optional<NodeName> node,
    String author,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Gravity> gravity) {
  public HistoryEvent withoutGravity() {
    return new HistoryEvent(position, at, text, resource, node, author, Optional.empty());
  }

  /** How much it matters to who looks back on a night. */
  public enum Gravity {
    /** The cluster did its work. */
    ROUTINE,
    /** Members, definitions or orders changed. */
    CHANGE,
    /** Something broke. */
    TROUBLE
  }
}
