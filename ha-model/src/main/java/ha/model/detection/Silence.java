package ha.model.detection;

import ha.model.Durations;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;

/**
 * A heartbeat gap between a node and its leader, after which the same incarnation recovered or
 * might have recovered. Such a gap does not justify fencing.
 *
 * @param at when the gap ended
 * @param length measured like {@code detection}, from sending the last acknowledged heartbeat
 */
public record Silence(Instant at, NodeName node, Duration length, Kind kind) {
  /** The kind of gap, from least to most informative. */
  public enum Kind {
    /** Individual heartbeats are repeatedly lost on all links. */
    LOSSY,
    /** The cause may be the node or the network. */
    UNHEARD,
    /** The node's daemon detected that it was paused. */
    PAUSED,
    /** The node responded again after it was declared lost. */
    LOST,
    /**
     * The node was frozen until it was fenced, so the length is a lower bound. It is unknown
     * whether it would have resumed, because a kernel crash looks the same.
     */
    HUNG
  }

  /** Returns a copy with the end time from another clock. */
  Silence endedAt(Instant moment) {
    return new Silence(moment, node, length, kind);
  }

  /** Describes the gap, without a timestamp. */
  public String text() {
    String time = Durations.rounded(length);
    return switch (kind) {
      case LOSSY -> "heartbeats of " + node + " were lost repeatedly";
      case UNHEARD -> "no heartbeat from " + node + " for " + time;
      case PAUSED -> node + " was paused and sent no heartbeat for " + time;
      case HUNG ->
          node
              + " was fenced while it was frozen, and this is not the first time that a frozen node"
              + " was fenced";
      case LOST -> node + " was declared lost, but its heartbeats resumed after " + time;
    };
  }
}
