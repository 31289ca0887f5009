package ha.pacemaker.importing;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/** Translates one {@code vrrp_instance} into a group of virtual IPs. */
final class KeepalivedInstance {
  private static final List<String> ADDRESS_LISTS =
      List.of("virtual_ipaddress", "virtual_ipaddress_excluded");

  /** The options of an address that the agent {@code ip} has, with its names for them. */
  private static final Map<String, String> OPTIONS = Map.of("dev", "interface", "label", "label");

  private static final int DEFAULT_PRIORITY = 100;

  private final DraftDefinitions draft;
  private final InputStatements statements;
  private final SequencedMap<String, KeepalivedBlock> byNode;
  private final int nodesWithFile;
  private final Map<InetAddress, VirtualIp> addresses = new LinkedHashMap<>();

  /** An address with the parameters of its first statement, and the nodes that list it. */
  private record VirtualIp(
      InputStatement first, Map<String, String> parameters, Set<String> nodes) {}

  /**
   * Prepares the translation.
   *
   * @param byNode the instance as each node sees it
   * @param nodesWithFile the number of nodes whose configuration is known
   */
  KeepalivedInstance(
      DraftDefinitions draft, SequencedMap<String, KeepalivedBlock> byNode, int nodesWithFile) {
    this.draft = draft;
    this.statements = draft.statements;
    this.byNode = byNode;
    this.nodesWithFile = nodesWithFile;
  }

  /**
   * Adds the group and returns its name, unless the instance has no address.
   *
   * @param used the addresses of the other instances; those of this one are added
   */
  Optional<String> add(Set<InetAddress> used) {
    byNode.forEach((node, instance) -> readAddresses(node, instance, used));
    used.addAll(addresses.keySet());
    InputStatement header = byNode.firstEntry().getValue().statement();
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Map<String, Object>> members = new LinkedHashMap<>();
    for (VirtualIp ip : addresses.values()) {
      String name = draft.unused("ip-" + ip.parameters().get("address"));
      members.put(name, DraftDefinitions.resource("ip", ip.parameters()));
      if (ip.nodes().size() < nodesWithFile) {
        statements.toDo(
            ip.first(),
            "keepalived has this address only on " + String.join(", ", ip.nodes()),
            "add a location constraint if the address must not run on the other nodes");
      }
    }
    byNode.values().forEach(instance -> statements.valueHandled(instance.statement()));
    String name = draft.unused(header.value());
    if (!name.equals(header.value())) {
      statements.changed(header, "the group is named " + name, "");
    }
    Map<String, Integer> scores = byNode.size() > 1 ? scoresByPriority() : scoreByState(header);
    draft.group(name, members, scores, stays(scores));
    return Optional.of(name);
  }

  private void readAddresses(String node, KeepalivedBlock instance, Set<InetAddress> used) {
    for (KeepalivedBlock list : instance.inside()) {
      if (!ADDRESS_LISTS.contains(list.statement().keyword())) {
        continue;
      }
      if (!list.inside().isEmpty() && list.statement().arguments().isEmpty()) {
        statements.handled(list.statement());
      }
      list.inside().forEach(entry -> readAddress(node, instance, entry.statement(), used));
    }
  }

  /** {@code ADDRESS[/PREFIX] [dev INTERFACE] [label LABEL]}, and options without a counterpart. */
  private void readAddress(
      String node, KeepalivedBlock instance, InputStatement entry, Set<InetAddress> used) {
    String[] parts = entry.keyword().split("/", 2);
    Optional<InetAddress> address = AddressSyntax.address(parts[0]);
    // Without a prefix, keepalived adds a host address. The agent would use the network's prefix.
    Optional<Integer> prefix =
        address.flatMap(a ->
            parts.length == 1
                ? Optional.of(AddressSyntax.bits(a))
                : AddressSyntax.prefix(a, parts[1]));
    if (address.isEmpty() || prefix.isEmpty()) {
      statements.toDo(
          entry,
          "this is not an IP address with a valid prefix, so it is not imported",
          "correct the address or define the keepalived parameter ($NAME) that it uses, and import"
              + " again");
      return;
    }
    VirtualIp known = addresses.get(address.get());
    if (used.contains(address.get()) || (known != null && known.nodes().contains(node))) {
      statements.leftOut(entry, "the address is already imported from an earlier line");
      return;
    }
    statements.handled(entry);
    Map<String, String> parameters = options(entry);
    parameters.put("address", parts[0]);
    parameters.put("prefix", prefix.get().toString());
    if (!parameters.containsKey("interface")) {
      instance.last("interface").ifPresent(device -> device(device, parameters));
    }
    if (known == null) {
      known = new VirtualIp(entry, parameters, new TreeSet<>());
      addresses.put(address.get(), known);
    } else if (!known.parameters().equals(parameters)) {
      differs(node, instance, entry, known, parameters);
    }
    known.nodes().add(node);
  }

  private void device(InputStatement device, Map<String, String> parameters) {
    if (device.value().isEmpty() || device.value().contains("$")) {
      statements.toDo(
          device,
          "this is not an interface name",
          "set the 'interface' parameter of each virtual IP in the group");
    } else {
      parameters.put("interface", device.value());
      statements.valueHandled(device);
    }
  }

  private void differs(
      String node,
      KeepalivedBlock instance,
      InputStatement entry,
      VirtualIp known,
      Map<String, String> parameters) {
    String problem = node + " has " + parameters + ", but " + known.parameters() + " is imported";
    String advice =
        "use the same settings on all nodes, or add a rule under 'with' that tests the node name"
            + " ('#uname')";
    statements.toDo(entry, problem, advice);
    if (!String.valueOf(parameters.get("interface")).equals(known.parameters().get("interface"))) {
      instance.last("interface").ifPresent(device -> statements.toDo(device, problem, advice));
    }
  }

  private Map<String, String> options(InputStatement entry) {
    Map<String, String> parameters = new LinkedHashMap<>();
    List<String> others = new ArrayList<>();
    List<String> words = entry.arguments();
    int i = 0;
    while (i < words.size()) {
      String parameter = OPTIONS.get(words.get(i));
      boolean valid = i + 1 < words.size() && !words.get(i + 1).contains("$");
      if (parameter != null && valid && !parameters.containsKey(parameter)) {
        parameters.put(parameter, words.get(++i));
      } else {
        others.add(words.get(i));
      }
      i++;
    }
    if (!others.isEmpty()) {
      draft.notes.leftOut(
          entry.at(),
          "'" + String.join(" ", others) + "' of address " + entry.keyword(),
          "the ip agent has no such option");
    }
    return parameters;
  }

  private static boolean startsActive(KeepalivedBlock instance) {
    return instance.last("state").filter(state -> state.value().equals("MASTER")).isPresent();
  }

  private static Optional<InputStatement> priority(KeepalivedBlock instance) {
    return instance.last("priority").filter(priority -> priority.value().matches("\\d{1,3}"));
  }

  /** The priorities of the other nodes are not known, so the initial state is the only hint. */
  private Map<String, Integer> scoreByState(InputStatement header) {
    KeepalivedBlock instance = byNode.firstEntry().getValue();
    if (startsActive(instance)) {
      instance.last("state").ifPresent(statements::valueHandled);
      return Map.of(byNode.firstEntry().getKey(), DraftDefinitions.PREFERRED);
    }
    statements.toDo(
        header,
        "the preferred node cannot be determined from this node's keepalived configuration file",
        "set 'prefers: {NODE: 100}' on the group if the group has a preferred node");
    return Map.of();
  }

  /** Scores from 100 down in the order of the priorities. The lowest priority gets none. */
  private Map<String, Integer> scoresByPriority() {
    Map<String, Integer> priorities = new LinkedHashMap<>();
    byNode.forEach((node, instance) ->
        priorities.put(
            node,
            priority(instance).map(p -> Integer.parseInt(p.value())).orElse(DEFAULT_PRIORITY)));
    if (new HashSet<>(priorities.values()).size() == 1) {
      byNode.forEach((node, instance) -> priorities.put(node, startsActive(instance) ? 1 : 0));
    }
    List<Integer> ranks = List.copyOf(new TreeSet<>(priorities.values()));
    Map<String, Integer> scores = new LinkedHashMap<>();
    priorities.forEach((node, priority) -> {
      int rank = ranks.indexOf(priority);
      if (rank > 0) {
        scores.put(node, DraftDefinitions.PREFERRED * rank / (ranks.size() - 1));
      }
    });
    byNode.forEach((node, instance) ->
        priority(instance)
            .ifPresent(p ->
                statements.changed(
                    p,
                    node
                        + " has the score "
                        + scores.getOrDefault(node, 0)
                        + " in the group's 'prefers' setting",
                    "")));
    return scores;
  }

  /** Whether a preferred node leaves the group where it runs. */
  private boolean stays(Map<String, Integer> scores) {
    boolean stays = false;
    for (var entry : byNode.entrySet()) {
      Optional<InputStatement> nopreempt = entry.getValue().last("nopreempt");
      if (nopreempt.isEmpty()) {
        continue;
      }
      if (startsActive(entry.getValue())) {
        statements.leftOut(
            nopreempt.get(), "keepalived ignores this setting when 'state' is MASTER");
      } else if (!scores.isEmpty() && !scores.containsKey(entry.getKey())) {
        statements.leftOut(
            nopreempt.get(), "it has no effect on the node with the lowest priority");
      } else {
        stays = true;
        statements.changed(
            nopreempt.get(), "this setting is imported as the group's 'stickiness'", "");
      }
    }
    return stays;
  }
}
