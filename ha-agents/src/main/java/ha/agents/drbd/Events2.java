package ha.agents.drbd;

import ha.agents.command.CommandOutcome;
import ha.agents.drbd.Drbd.Found;
import ha.agents.drbd.DrbdState.Connection;
import ha.agents.drbd.DrbdState.Volume;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Parses the output of {@code drbdsetup events2 --now all}: one line for each object, then {@code
 * exists -}. Unknown objects and fields are skipped, to support newer DRBD versions.
 */
final class Events2 {
  private static final String EXISTS = "exists";
  private static final String UNKNOWN = "Unknown";
  private static final String YES = "yes";

  private final String resource;
  private final IntPredicate wanted;
  private final List<Volume> volumes = new ArrayList<>();
  private final Map<String, Map<String, String>> connections = new LinkedHashMap<>();
  private final Map<String, List<String>> peerDisks = new LinkedHashMap<>();

  /** The peers that are not intentionally diskless. */
  private final Set<String> replicas = new HashSet<>();

  private Map<String, String> self = Map.of();
  private boolean complete;
  private boolean cut;

  private Events2(String resource, IntPredicate wanted) {
    this.wanted = wanted;
    this.resource = resource;
  }

  static Found read(String resource, String output) {
    return read(resource, output, _ -> true);
  }

  /** Ignores the volumes whose number is not {@code wanted}. */
  static Found read(String resource, String output, IntPredicate wanted) {
    Events2 events = new Events2(resource, wanted);
    try {
      output.lines().forEach(events::line);
      return events.reading();
    } catch (NumberFormatException e) {
      return Found.unknown("drbdsetup printed an invalid number: " + e.getMessage());
    }
  }

  private void line(String line) {
    cut |= CommandOutcome.isCut(line);
    List<String> words = words(line);
    if (words.size() < 2 || !words.getFirst().equals(EXISTS)) {
      return;
    }
    String object = words.get(1);
    if (object.equals("-")) {
      complete = true;
      return;
    }
    Map<String, String> values = values(words.subList(2, words.size()));
    if (!resource.equals(values.get("name")) || !concerns(values, wanted)) {
      return;
    }
    switch (object) {
      case "resource" -> self = values;
      case "device" ->
          volumes.add(
              new Volume(
                  number(values, "volume"),
                  number(values, "minor"),
                  word(values, "disk"),
                  YES.equals(values.get("client"))));
      case "connection" -> connections.put(peer(values), values);
      case "peer-device" -> {
        peerDisks
            .computeIfAbsent(peer(values), k -> new ArrayList<>())
            .add(word(values, "peer-disk"));
        if (!YES.equals(values.get("peer-client"))) {
          replicas.add(peer(values));
        }
      }
      default -> {}
    }
  }

  /** Splits a line into words, without the event number that early versions print. */
  static List<String> words(String line) {
    List<String> words = List.of(line.strip().split("\\s+"));
    return words.getFirst().matches("[0-9]+\\*?") ? words.subList(1, words.size()) : words;
  }

  /** False if the line describes a volume that is not wanted. */
  static boolean concerns(Map<String, String> values, IntPredicate wanted) {
    String volume = values.getOrDefault("volume", "");
    return !volume.matches("[0-9]{1,5}") || wanted.test(Integer.parseInt(volume));
  }

  /** Parses {@code key:value} pairs. */
  static Map<String, String> values(List<String> words) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String word : words) {
      int colon = word.indexOf(':');
      if (colon > 0) {
        values.put(word.substring(0, colon), word.substring(colon + 1));
      }
    }
    return values;
  }

  /** The key of a connection. DRBD 8.4 has only one for each resource, and may omit its name. */
  private static String peer(Map<String, String> values) {
    return values.getOrDefault("conn-name", values.getOrDefault("peer-node-id", ""));
  }

  private static int number(Map<String, String> values, String key) {
    return Integer.parseInt(values.getOrDefault(key, "0"));
  }

  private static String word(Map<String, String> values, String key) {
    return values.getOrDefault(key, UNKNOWN);
  }

  private Found reading() {
    if (!complete || cut) {
      return Found.unknown(
          cut
              ? "the output of drbdsetup is too long to read"
              : "the output of drbdsetup is incomplete");
    }
    if (self.isEmpty()) {
      return volumes.isEmpty() && connections.isEmpty()
          ? new Found.Absent()
          : Found.unknown("drbdsetup reported parts of " + resource + " only");
    }
    List<Connection> found = new ArrayList<>();
    connections.forEach((key, values) ->
        found.add(
            new Connection(
                values.getOrDefault("conn-name", ""),
                Integer.parseInt(values.getOrDefault("peer-node-id", "-1")),
                word(values, "connection"),
                word(values, "role"),
                peerDisks.getOrDefault(key, List.of()),
                peerDisks.containsKey(key) && !replicas.contains(key))));
    return new Found.There(
        new DrbdState(
            resource, word(self, "role"), self.getOrDefault("suspended", "no"), volumes, found));
  }
}
