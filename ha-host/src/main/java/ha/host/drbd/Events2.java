package ha.host.drbd;

import ha.agents.command.CommandOutcome;
import ha.host.ToolText;
import ha.host.drbd.DrbdState.Connection;
import ha.host.drbd.DrbdState.Volume;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Parses the output of {@code drbdsetup events2 --now all}: one line for each object, then {@code
 * exists -}. Unknown objects and fields are skipped, to support newer DRBD versions.
 */
public final class Events2 {
  private static final String EXISTS = "exists";
  private static final String UNKNOWN = "Unknown";
  private static final String YES = "yes";
  private static final Pattern SPACES = Pattern.compile("\\s+");
  private static final Pattern EVENT_NUMBER = Pattern.compile("[0-9]+\\*?");
  private static final Pattern VOLUME_NUMBER = Pattern.compile("[0-9]{1,5}");
  private static final Pattern NAME = Pattern.compile(" name:(\\S+)");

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

  /**
   * Empty if the resource certainly does not exist in the kernel.
   *
   * @throws IllegalArgumentException if the output is incomplete or malformed
   */
  public static Optional<DrbdState> read(String resource, String output) {
    return read(resource, output, _ -> true);
  }

  /** Ignores the volumes whose number is not {@code wanted}. */
  public static Optional<DrbdState> read(String resource, String output, IntPredicate wanted) {
    Events2 events = new Events2(resource, wanted);
    try {
      output.lines().forEach(events::line);
      return events.reading();
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "drbdsetup printed an invalid number: " + e.getMessage(), e);
    }
  }

  /**
   * The part of the output for each resource. Lines without a name, such as the last, are in all
   * parts.
   */
  static Map<String, String> byResource(String output) {
    Map<String, String> parts = new LinkedHashMap<>();
    output
        .lines()
        .forEach(line ->
            parts.merge(
                ToolText.found(NAME, line).findFirst().orElse(""), line + "\n", String::concat));
    String common = Objects.requireNonNullElse(parts.remove(""), "");
    parts.replaceAll((_, own) -> own + common);
    return parts;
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
    List<String> words = List.of(SPACES.split(line.strip()));
    return EVENT_NUMBER.matcher(words.getFirst()).matches()
        ? words.subList(1, words.size())
        : words;
  }

  /** False if the line describes a volume that is not wanted. */
  static boolean concerns(Map<String, String> values, IntPredicate wanted) {
    String volume = values.getOrDefault("volume", "");
    return !VOLUME_NUMBER.matcher(volume).matches() || wanted.test(Integer.parseInt(volume));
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

  private Optional<DrbdState> reading() {
    if (!complete || cut) {
      throw new IllegalArgumentException(
          cut
              ? "the output of drbdsetup is too long to read"
              : "the output of drbdsetup is incomplete");
    }
    if (self.isEmpty()) {
      if (volumes.isEmpty() && connections.isEmpty()) {
        return Optional.empty();
      }
      throw new IllegalArgumentException("drbdsetup reported parts of " + resource + " only");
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
    return Optional.of(
        new DrbdState(
            resource, word(self, "role"), self.getOrDefault("suspended", "no"), volumes, found));
  }
}
