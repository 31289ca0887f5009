package ha.model.detection;

import ha.model.Durations;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;

/**
 * A time in which a node and its leader had no answer of each other, and after which the same life
 * was heard again, or might have been: to fence it for that would have been needless, or was.
 *
 * @param at when it ended
 * @param length counted as {@code detection} is: from sending the newest beat that was answered
 */
public record Silence(Instant at, NodeName node, Duration length, Kind kind) {
  /** What is known of it; a later one says more than an earlier one. */
  public enum Kind {
    /** Single beats get lost on all links, again and again. */
    LOSSY,
    /** Nobody knows whether the node or the network was at fault. */
    UNHEARD,
    /** The node's daemon found itself that it was not run. */
    PAUSED,
    /** It was heard again when it had been given up already. */
    LOST,
    /**
     * It stood still until it was switched off, so the length is only the least. Whether it would
     * have woken is not known: a kernel that has crashed looks the same.
     */
    HUNG
  }

  /** The same by another clock. */
  Silence endedAt(Instant moment) {
    return new Silence(moment, node, length, kind);
  }

  /** What happened, for people; without the moment. */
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
