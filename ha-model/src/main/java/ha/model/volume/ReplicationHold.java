package ha.model.volume;

import ha.model.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A node's report that it keeps a replica disconnected, because the connection has stalled writes.
 *
 * @param addresses the ends of the replication link
 */
public record ReplicationHold(Cause cause, List<String> addresses) {
  private static final String PREFIX = "#replication-hold/";

  public ReplicationHold {
    addresses = addresses.stream().sorted().toList();
  }

  /** The reason for a hold, which also determines its end. */
  public enum Cause {
    /** The link's probe of full size fails. The hold ends when it passes. */
    LARGE_PACKETS_DROPPED,
    /** The hold ends after a time that grows with each stall. */
    REPEATED_STALLS
  }

  public static String attribute(ResourceId resource) {
    return PREFIX + resource.base();
  }

  /** Names the link and the likely cause. */
  public String text() {
    String link =
        "the replication link"
            + (addresses.isEmpty() ? "" : " between " + String.join(" and ", addresses));
    return switch (cause) {
      case LARGE_PACKETS_DROPPED -> link + " drops packets of its full MTU";
      case REPEATED_STALLS -> "writes have stalled repeatedly on " + link;
    };
  }

  /** The value of the attribute. */
  public String write() {
    return (cause + " " + String.join(" ", addresses)).strip();
  }

  /** The holds in the attributes of one node. */
  public static List<ReplicationHold> in(Map<String, String> attributes) {
    return attributes.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(PREFIX))
        .flatMap(entry -> read(List.of(entry.getValue().split(" ", -1))))
        .toList();
  }

  private static Stream<ReplicationHold> read(List<String> words) {
    return Stream.of(Cause.values())
        .filter(cause -> cause.name().equals(words.getFirst()))
        .map(cause -> new ReplicationHold(cause, words.subList(1, words.size())));
  }
}
