package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import ha.model.json.Json;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A configuration under construction, in its YAML structure, with the import notes. */
final class DraftDefinitions {
  /** A score above the default stickiness. */
  static final int PREFERRED = 100;

  /** Keeps a resource where it runs when its preferred node comes back. */
  private static final int STICKY = 10 * PREFERRED;

  /** The limit for node names. */
  private static final int MAX_NAME_LENGTH = 63;

  final Notes notes = new Notes();
  final InputStatements statements = new InputStatements(notes);
  private final Map<String, Object> cluster = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> nodes = new LinkedHashMap<>();
  private final Map<String, Object> devices = new LinkedHashMap<>();

  /** Fence devices by the nodes that they are for. */
  private final Map<String, List<String>> fences = new LinkedHashMap<>();

  private final Map<String, Object> resources = new LinkedHashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Set<Map<String, Object>> constraints = new LinkedHashSet<>();

  DraftDefinitions(String name) {
    cluster.put("name", name);
  }

  /** Disables failback: a resource returns to its preferred node only if no other is left. */
  void stay() {
    cluster.put("default-stickiness", STICKY);
  }

  /** Sets the failure detection timeout. */
  void detection(String duration) {
    cluster.put("detection", duration);
  }

  void node(String name, List<String> links) {
    nodes.put(name, new LinkedHashMap<>(Map.of("links", links)));
  }

  /** The node with this name in any letter case. */
  Optional<String> findNode(String written) {
    return nodes.keySet().stream().filter(named(written)::equalsIgnoreCase).findFirst();
  }

  /** A valid name that no node has yet. A changed name is reported. */
  String unusedNode(SourcePosition at, String wanted) {
    String name = named(wanted);
    for (int i = 2; findNode(name).isPresent(); i++) {
      name = named(wanted) + "-" + i;
    }
    if (!name.equals(wanted)) {
      notes.changed(at, "node '" + wanted + "' is named " + name, "");
    }
    return name;
  }

  /** The host name that stands in for the unknown address of a node. */
  static String hostName(String node) {
    boolean valid =
        node.matches("(?i)[a-z]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*");
    return valid ? node : named("host-" + node.replaceAll("[._]", "-")).replaceFirst("-+$", "");
  }

  /** Adds a fence device for a node, unless an identical one exists. */
  void device(String node, String name, String agent, Map<String, String> parameters) {
    Map<String, Object> device = new LinkedHashMap<>(parameters);
    device.put("agent", agent);
    String free = name;
    for (int i = 2; !devices.getOrDefault(free, device).equals(device); i++) {
      free = name + "-" + i;
    }
    if (devices.put(free, device) == null) {
      fences.computeIfAbsent(node, n -> new ArrayList<>()).add(free);
    }
  }

  Collection<String> nodes() {
    return nodes.keySet();
  }

  /** The closest valid name. */
  static String named(String wanted) {
    String name = wanted.isEmpty() ? "unnamed" : wanted.replaceAll("[^A-Za-z0-9._-]", "-");
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
  }

  /** Reserves a valid name that is not in use yet. */
  String unused(String wanted) {
    String name = named(wanted);
    for (int i = 2; !taken.add(name); i++) {
      name = named(wanted) + "-" + i;
    }
    return name;
  }

  /** A primitive resource. */
  static Map<String, Object> resource(String agent, Map<String, ?> parameters) {
    Map<String, Object> resource = new LinkedHashMap<>();
    resource.put("agent", agent);
    if (!parameters.isEmpty()) {
      resource.put("with", parameters);
    }
    return resource;
  }

  void add(String name, Map<String, Object> resource) {
    resources.put(name, resource);
  }

  /**
   * Adds resources that run on one node, in their order.
   *
   * @param scores the preferred nodes; may be empty
   * @param stays whether the group stays where it runs when a preferred node comes back
   */
  void group(
      String name,
      Map<String, Map<String, Object>> members,
      Map<String, Integer> scores,
      boolean stays) {
    Map<String, Object> group = new LinkedHashMap<>(Map.of("group", members));
    if (!scores.isEmpty()) {
      group.put("prefers", scores);
    }
    if (stays) {
      group.put("stickiness", STICKY);
    }
    resources.put(name, group);
  }

  /** Colocates the first resource with the second. */
  void together(String first, String second) {
    constraints.add(Map.of("together", List.of(first, second)));
  }

  void order(String first, String second) {
    constraints.add(Map.of("order", List.of(first, second)));
  }

  private void fences(SourcePosition start) {
    fences.forEach((node, names) -> nodes.getOrDefault(node, new HashMap<>()).put("fence", names));
    List<String> without = nodes.keySet().stream().filter(n -> !fences.containsKey(n)).toList();
    if (!without.isEmpty()) {
      cluster.put("fencing", false);
      notes.toDo(
          start,
          "these nodes have no fence device, so their resources cannot fail over: "
              + String.join(", ", without),
          "add a fence device for each node, and remove 'fencing: false'");
    }
  }

  /**
   * Builds the configuration.
   *
   * @param start where the file begins
   * @param advice for each statement that the importer has not handled
   * @throws IllegalArgumentException with the reason, if the configuration is invalid
   */
  Imported done(SourcePosition start, Function<InputStatement, String> advice) {
    statements.reportRest(advice);
    fences(start);
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("cluster", cluster);
    root.put("nodes", nodes);
    root.put("fence-devices", devices);
    root.put("resources", resources);
    root.put("constraints", constraints);
    // JSON is YAML.
    ReadResult read = new YamlReader().lenient().read(start.file(), Json.pretty(root));
    return new Imported(
        read.definitions()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    start.file() + ": " + read.error().orElseThrow().message())),
        notes.sorted());
  }
}
