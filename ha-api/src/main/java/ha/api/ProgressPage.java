package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The progress events after a cursor.
 *
 * @param cursor the position for the next request
 * @param gap true if earlier events are no longer available, or the leader has changed
 * @param settled true if all changes up to {@code cursor} are applied, no action is running and the
 *     plan is empty
 * @param busy the resources with a planned or running operation; absent if the cluster has settled,
 *     while a plan is computed or a node is fenced
 */
public record ProgressPage(
    String cursor,
    boolean gap,
    boolean settled,
    List<ProgressEvent> events,
    Optional<List<ResourceId>> busy) {
  public ProgressPage {
    events = List.copyOf(events);
  }

  /** A page that does not name the busy resources. */
  public ProgressPage(String cursor, boolean gap, boolean settled, List<ProgressEvent> events) {
    this(cursor, gap, settled, events, Optional.empty());
  }

  /**
   * One line of progress.
   *
   * @param text {@code "start web on bob"}
   * @param detail why it failed, how long it took; may be empty
   */
  public record ProgressEvent(
      Instant at,
      Kind kind,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      String text,
      String detail) {}

  public enum Kind {
    NOTE,
    BEGAN,
    DONE,
    FAILED
  }
}
