package ha.host.drbd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the lines of {@code drbdsetup events2} that should trigger a monitor of one resource.
 * Ignores the frequent resynchronization progress updates.
 */
public final class EventFilter {
  private static final Set<String> OBJECTS =
      Set.of("resource", "connection", "device", "peer-device");

  /** The fields that affect the monitor result or the published attributes. */
  private static final Set<String> TELLING =
      Set.of(
          "role",
          "suspended",
          "connection",
          "disk",
          "quorum",
          "replication",
          "peer-disk",
          "blocked");

  /** The fields that identify an object. */
  private static final List<String> NAMING = List.of("conn-name", "peer-node-id", "peer", "volume");

  private final String resource;
  private final Map<String, String> known = new HashMap<>();

  public EventFilter(String resource) {
    this.resource = resource;
  }

  public boolean worthALook(String line) {
    List<String> words = Events2.words(line);
    if (words.size() < 2) {
      return false;
    }
    String verb = words.getFirst();
    String object = words.get(1);
    if (verb.equals("exists") && object.equals("-")) {
      // The stream has started or restarted, so events may have been missed.
      return true;
    }
    Map<String, String> values = Events2.values(words.subList(2, words.size()));
    if (!OBJECTS.contains(object) || !resource.equals(values.get("name"))) {
      return false;
    }
    boolean told = differs(object, values);
    return switch (verb) {
      case "change" -> told;
      case "create", "destroy" -> true;
      default -> false;
    };
  }

  /**
   * The connection state that the line reports for the resource. A query would miss a state such as
   * {@code Timeout}, which lasts only a moment.
   */
  public Optional<String> connectionState(String line) {
    Map<String, String> values = Events2.values(Events2.words(line));
    return Optional.ofNullable(values.get("connection"))
        .filter(_ -> resource.equals(values.get("name")));
  }

  private boolean differs(String object, Map<String, String> values) {
    StringBuilder name = new StringBuilder(object);
    for (String key : NAMING) {
      name.append(' ').append(values.getOrDefault(key, ""));
    }
    boolean differs = false;
    for (String key : TELLING) {
      String value = values.get(key);
      if (value != null) {
        differs |= !value.equals(known.put(name + " " + key, value));
      }
    }
    return differs;
  }
}
