package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.ClusterEvents;
import ha.model.event.NodeEvents;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.message.Described;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One line of the history. One log entry can cause several, with the same position.
 *
 * @param at when it happened; for a loss, this can be earlier than the events before it
 * @param gravity absent in events of older versions
 * @param code the kind of event (see {@code ha.model.event}); absent in events of older versions
 */
public record HistoryEvent(
    Position position,
    Instant at,
    String text,
    Optional<ResourceId> resource,
    Optional<NodeName> node,
    String author,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Gravity> gravity,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Code> code,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> fields) {
  public HistoryEvent {
    fields = FixedMap.copyOf(fields);
  }

  HistoryEvent withText(String other) {
    return new HistoryEvent(position, at, other, resource, node, author, gravity, code, fields);
  }

  public HistoryEvent withoutGravity() {
    return new HistoryEvent(
        position, at, text, resource, node, author, Optional.empty(), code, fields);
  }

  /** Whether the event is of this kind. */
  public boolean is(Class<? extends Described> kind) {
    return code.isPresent() && code.get().equals(Coded.of(kind));
  }

  /** The value of a field; empty if the event has none of that name. */
  public String field(String name) {
    return fields.getOrDefault(name, "");
  }

  /** Whether the event describes the cluster's own bookkeeping, which most readers can skip. */
  public boolean describesInternals() {
    return is(NodeEvents.TermBegan.class) || is(ClusterEvents.OverrideCompleted.class);
  }

  /** The importance of an event. */
  public enum Gravity {
    /** Normal work of the cluster. */
    ROUTINE,
    /** The members, the configuration or an override changed. */
    CHANGE,
    /** Something failed. */
    TROUBLE
  }
}
