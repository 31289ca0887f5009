package ha.pacemaker.importing;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FenceSuccessor;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.definition.UnreliableFenceAgent;
import ha.pacemaker.cib.Cib;
import ha.pacemaker.cib.CibPositions;
import ha.policy.options.OptionValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Imports fence devices, which Pacemaker configures as resources. */
final class ImportedDevices {
  private static final String MAP = "pcmk_host_map";
  private static final String LIST = "pcmk_host_list";
  private static final String PRIORITY = "priority";

  /** The parameters for a fence delay: Pacemaker's, and the fence agent's own. */
  private static final List<String> DELAYS = List.of("pcmk_delay_base", "delay");

  /** The parameters with which legacy agents list the nodes of a device. */
  private static final List<String> OLD_LISTS =
      List.of("hostlist", "HOSTLIST", "nodelist", "hostname", "nodename");

  private static final DeviceId WATCHDOG = new DeviceId("watchdog");

  private final Notes notes;
  private final CibPositions positions;

  /** Maps a node name in any letter case to its configured spelling. */
  private final SortedMap<String, String> nodes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  private final SortedMap<DeviceId, FenceDeviceDefinition> devices = new TreeMap<>();
  private final List<Use> uses = new ArrayList<>();

  ImportedDevices(Notes notes, CibPositions positions, Collection<NodeName> nodes) {
    this.positions = positions;
    this.notes = notes;
    nodes.forEach(node -> this.nodes.put(node.value(), node.value()));
  }

  /**
   * How a device is used if there is no fencing topology.
   *
   * @param nodes the nodes that it fences, each with its plug name or an empty string; an empty map
   *     means all nodes
   * @param delay the fence delay, for all nodes or per node
   */
  record Use(DeviceId device, Map<String, String> nodes, int priority, String delay) {
    boolean isFor(NodeName node) {
      return nodes.isEmpty() || nodes.containsKey(node.value());
    }

    /** This device's fence delay for a node. */
    Duration delayOf(NodeName node) {
      SortedMap<String, String> each = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      each.putAll(HostMap.read(delay));
      return Durations.readAny(each.getOrDefault(node.value(), delay)).orElse(Duration.ZERO);
    }
  }

  SortedMap<DeviceId, FenceDeviceDefinition> devices() {
    return devices;
  }

  List<Use> uses() {
    return uses;
  }

  /** Whether the resource is a fence device. */
  static boolean isOne(Primitive resource) {
    return resource.agent().standard().equals("fence");
  }

  /** Imports a fence device resource. */
  void add(Primitive resource) {

    Map<String, String> options = Cib.values(resource.options());
    SourcePosition position = resource.position();
    String named = "fence device " + resource.id();
    if ("stopped".equalsIgnoreCase(options.get(OptionNames.Resource.TARGET_ROLE))) {
      notes.leftOut(position, named + ": it was disabled (target-role=Stopped)");
      return;
    }
    SortedMap<String, String> given = Cib.values(resource.parameters());
    DeviceId id = new DeviceId(resource.id().value());
    notes.changed(
        position,
        named + " was a resource in Pacemaker and is now defined under 'fence-devices'",
        resource.operations().isEmpty()
            ? ""
            : "ha checks fence devices automatically, so the operations of this device are not"
                + " imported");
    if (options.containsKey("provides")) {
      notes.toDo(
          position,
          named + " provides unfencing, which restores a node's access to a disk",
          "set 'unfence: true' on the device");
    }
    Map<String, String> served = served(given, named, position);
    for (String node : served.keySet()) {
      if (!nodes.containsKey(node)) {
        notes.leftOut(
            position(resource, given.containsKey(LIST) ? LIST : MAP),
            named + " lists " + node + ", which is not listed under 'nodes'",
            "if the name is misspelled, add the device to the 'fence' list of the correct node");
      }
    }
    unused(resource, named, options, given);
    String priority = options.getOrDefault(PRIORITY, given.getOrDefault(PRIORITY, "0"));
    String delay =
        DELAYS.stream().flatMap(name -> Stream.ofNullable(given.get(name))).findFirst().orElse("");
    uses.add(new Use(id, served, OptionValues.score(priority, 0), delay.strip()));
    devices.put(id, device(resource, given, served));
  }

  /** Reports the resource settings that have no equivalent for a fence device. */
  private void unused(
      Primitive resource, String named, Map<String, String> options, Map<String, String> given) {
    resource
        .operations()
        .forEach(op -> notes.leftOut(op.position(), "operation " + op.name() + " of " + named));
    Map<String, String> used = new TreeMap<>(options);
    used.keySet().retainAll(Set.of(PRIORITY, "provides"));
    unused(resource, resource.options(), used, named);
    unused(resource, resource.utilization(), Map.of(), named);
    used = new TreeMap<>(given);
    used.remove("pcmk_host_check");
    if (options.containsKey(PRIORITY)) {
      used.remove(PRIORITY);
    }
    if (!given.getOrDefault(MAP, "").isBlank() || !given.getOrDefault(LIST, "").isBlank()) {
      OLD_LISTS.forEach(used::remove);
    }
    unused(resource, resource.parameters(), used, named);
  }

  private void unused(
      Primitive resource, List<AttributeSet> sets, Map<String, String> used, String named) {
    for (AttributeSet set : sets) {
      set.values()
          .forEach((name, value) -> {
            SourcePosition at = positions.pair(set.id(), name).orElse(resource.position());
            String text = positions.written(set.id(), name) + " of " + named;
            if (set.rule().isPresent()) {
              notes.toDo(
                  at,
                  text + " depends on a rule, but fence devices have no rules",
                  "check the value in the result; if the value differs between nodes, use one"
                      + " device for each node");
            } else if (!value.equals(used.get(name))) {
              notes.leftOut(at, text + ": fence devices do not use this setting");
            }
          });
    }
  }

  /** The position of a parameter of a resource. */
  private SourcePosition position(Primitive resource, String parameter) {
    return resource.parameters().stream()
        .filter(set -> set.values().containsKey(parameter))
        .flatMap(set -> positions.pair(set.id(), parameter).stream())
        .findFirst()
        .orElse(resource.position());
  }

  /**
   * Imports watchdog fencing, which needs no resource in Pacemaker. A two-node cluster cannot rely
   * on it, so it is imported there only if no other device exists.
   */
  void addWatchdogs(SourcePosition position, Collection<NodeName> members) {
    if (devices.containsKey(WATCHDOG) || (members.size() < 3 && !devices.isEmpty())) {
      return;
    }
    notes.toDo(
        position,
        "nodes are considered fenced after their watchdog timeout; this is handled by the fence"
            + " device "
            + WATCHDOG
            + " now",
        FenceSuccessor.of("fence_watchdog").orElseThrow().advice());
    uses.add(new Use(WATCHDOG, Map.of(), Integer.MIN_VALUE, ""));
    devices.put(
        WATCHDOG, new FenceDeviceDefinition(WATCHDOG, "watchdog", new TreeMap<>(), position));
  }

  private Map<String, String> served(
      SortedMap<String, String> given, String named, SourcePosition position) {
    Map<String, String> served = new LinkedHashMap<>();
    HostMap.read(given.getOrDefault(MAP, ""))
        .forEach((node, plug) -> served.put(defined(node), plug));
    words(given.getOrDefault(LIST, "")).forEach(node -> served.putIfAbsent(defined(node), ""));
    if (served.isEmpty()) {
      OLD_LISTS.stream()
          .flatMap(name -> words(given.getOrDefault(name, "")).stream())
          .filter(word -> !word.equals("AUTO"))
          .map(word -> word.split("[:=]", 2))
          .forEach(word -> served.put(defined(word[0]), word.length > 1 ? word[1] : ""));
    }
    if (served.isEmpty()) {
      notes.changed(
          position,
          named + " does not list the nodes that it can fence; it is used for all nodes",
          "remove the device from the 'fence' list of each node that it cannot fence");
    }
    return served;
  }

  private String defined(String node) {
    return nodes.getOrDefault(node, node);
  }

  /** Whether a parameter only says which nodes a device is for, and in which order it is used. */
  static boolean isOfUse(String parameter) {
    return Set.of(MAP, LIST, "pcmk_host_check", PRIORITY).contains(parameter)
        || OLD_LISTS.contains(parameter);
  }

  static List<String> words(String text) {
    return Arrays.stream(text.split("[,;\\s]+")).filter(w -> !w.isEmpty()).toList();
  }

  private FenceDeviceDefinition device(
      Primitive resource, SortedMap<String, String> given, Map<String, String> served) {
    DeviceId id = new DeviceId(resource.id().value());
    String type = resource.agent().type();
    SourcePosition position = resource.position();
    Optional<FenceSuccessor> successor =
        FenceSuccessor.of(type).filter(_ -> !RedfishImport.needsExternalAgent(type, given));
    Optional<UnreliableFenceAgent> unreliable =
        UnreliableFenceAgent.of(type).filter(u -> successor.isEmpty());
    String agent =
        successor.map(FenceSuccessor::agent).orElse(type.replaceAll("[^A-Za-z0-9_.-]", "-"));
    if (successor.isPresent()) {
      String text = type + " of fence device " + id + " is replaced by the agent " + agent + " now";
      String advice = successor.get().advice();
      if (advice.isEmpty()) {
        notes.changed(position, text, "");
      } else {
        notes.toDo(position, text, advice);
      }
    } else if (unreliable.isPresent()) {
      notes.toDo(
          position,
          "fence device " + id + " has the type '" + type + "', which " + unreliable.get().why(),
          unreliable.get().instead());
    } else if (!type.startsWith("fence_")) {
      notes.toDo(
          position,
          "fence device " + id + " has the type '" + type + "', which ha does not support",
          "use the built-in ipmi agent or a fence agent (fence_…)");
    }
    FenceParameters parameters =
        new FenceParameters(notes, id, name -> position(resource, name), agent, successor);
    return new FenceDeviceDefinition(id, agent, parameters.take(given, served), position);
  }

  /**
   * The node preferences for a network split. A node with a longer fence delay is preferred, and
   * the value is the extra delay in seconds.
   */
  SortedMap<NodeName, Integer> preferences(Collection<NodeName> members) {
    SortedMap<NodeName, Integer> seconds = new TreeMap<>();
    for (NodeName node : members) {
      long most =
          uses.stream()
              .filter(use -> use.isFor(node))
              .mapToLong(use -> use.delayOf(node).toSeconds())
              .max()
              .orElse(0);
      seconds.put(node, Math.clamp(most, 0, 1000));
    }
    int least = seconds.values().stream().mapToInt(n -> n).min().orElse(0);
    seconds.replaceAll((node, delay) -> delay - least);
    return seconds;
  }
}
