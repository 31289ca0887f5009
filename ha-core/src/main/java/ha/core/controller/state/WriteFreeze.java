package ha.core.controller.state;

import ha.api.Replica;
import ha.model.NodeName;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The latest period in which a volume completed no writes on a node. The node keeps it in an
 * attribute, so that the next leader learns of a freeze that happened without quorum.
 */
public record WriteFreeze(Instant began, Optional<Instant> ended, String cause) {
  private static final String PREFIX = "#frozen-";

  /** The attribute to set, if a new value of another attribute starts or ends a freeze. */
  public static Optional<Map.Entry<String, String>> update(
      NodeName node, String changed, SortedMap<String, String> attributes, Instant now) {
    String name = PREFIX + changed.substring(Replica.PREFIX.length());
    Replica replica = Replica.read(node, attributes.getOrDefault(changed, ""));
    Optional<WriteFreeze> open =
        parse(attributes.getOrDefault(name, "")).filter(freeze -> freeze.ended.isEmpty());
    if (replica.isFrozen() == open.isPresent()) {
      return Optional.empty();
    }
    String value =
        open.map(freeze -> freeze.began + " " + now + " " + freeze.cause)
            .orElseGet(() -> now + " - " + replica.freezeCause());
    return Optional.of(Map.entry(name, value));
  }

  /** The freezes in the attributes of one node, by volume. */
  public static SortedMap<String, WriteFreeze> in(SortedMap<String, String> attributes) {
    SortedMap<String, WriteFreeze> all = new TreeMap<>();
    attributes.forEach((name, value) -> {
      if (name.startsWith(PREFIX)) {
        parse(value).ifPresent(freeze -> all.put(name.substring(PREFIX.length()), freeze));
      }
    });
    return all;
  }

  private static Optional<WriteFreeze> parse(String value) {
    String[] parts = value.split(" ", 3);
    try {
      return parts.length < 3
          ? Optional.empty()
          : Optional.of(
              new WriteFreeze(
                  Instant.parse(parts[0]),
                  Optional.of(parts[1]).filter(end -> !end.equals("-")).map(Instant::parse),
                  parts[2]));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
