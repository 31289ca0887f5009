package ha.policy.facts;

import ha.model.NodeName;
import ha.model.definition.NodeDefinition;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.Standing;
import ha.policy.options.AttributeSets;
import ha.policy.options.OptionValues;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Phase: creates the nodes and determines their state. */
public final class NodeStateReader {
  /**
   * Attribute of a lost node that the membership layer still lists. The node is in this partition,
   * so it may be fenced without quorum.
   */
  public static final String STILL_MEMBER = "#still-member";

  /**
   * Node attribute: the node's partition had quorum earlier. Only such nodes are fenced for lack of
   * quorum. Otherwise, a cluster that starts node by node would never reach quorum.
   */
  public static final String HAD_QUORUM = "#had-quorum";

  private NodeStateReader() {}

  public static void read(DecisionFacts facts) {
    RemoteNodes reached = RemoteNodes.of(facts);
    TreeSet<NodeName> names = new TreeSet<>(NameSorting::compare);
    names.addAll(facts.definitions.nodes().keySet());
    names.addAll(facts.snapshot.nodes().keySet());
    names.addAll(reached.names());
    for (NodeName name : names) {
      Optional<NodeState> state = Optional.ofNullable(facts.snapshot.nodes().get(name));
      Optional<NodeDefinition> definition =
          Optional.ofNullable(facts.definitions.nodes().get(name));
      Node node =
          new Node(
              facts.nodes.size(),
              name,
              state.map(NodeState::standing).orElse(Standing.UNSEEN),
              reached.kind(name, definition),
              state,
              definition);
      facts.nodes.add(node);
      facts.nodesByName.put(name, node);
      state.ifPresent(known -> node.attributes.putAll(transientAttributes(known)));
      defined(facts, node);
      standing(facts, node);
      node.health = health(facts.options, node);
    }
  }

  /**
   * Discards the transient attributes and failures of an earlier incarnation. Standby and
   * maintenance are kept.
   */
  static void forgetEarlierActivation(DecisionFacts facts, Node node) {
    node.attributes.clear();
    node.forgetFailures();
    node.shutdown = false;
    node.discovery = true;
    defined(facts, node);
    node.health = health(facts.options, node);
  }

  /** Whether the {@code terminate} attribute is true or a timestamp. */
  public static boolean asksForFence(@Nullable String terminate) {
    return OptionValues.flag(terminate, false)
        || (terminate != null && terminate.matches("[1-9].*"));
  }

  /**
   * The node's transient attributes for rule evaluation. Fail counts are included under their CIB
   * attribute names.
   */
  public static SortedMap<String, String> transientAttributes(NodeState state) {
    SortedMap<String, String> said = new TreeMap<>(state.attributes());
    for (FailureCount failure : state.failures()) {
      if (!failure.operation().isEmpty()) { // an old CIB has only per-resource counts
        String operation = failure.operation() + "_" + failure.interval().toMillis();
        said.putIfAbsent(
            "fail-count-" + failure.resource() + "#" + operation, failure.count().toString());
      }
    }
    return said;
  }

  private static void defined(DecisionFacts facts, Node node) {
    node.attributes.put("#uname", node.name.value());
    node.attributes.put("#kind", kindWord(node));
    // Rules in a node's own attribute sets cannot refer to its attributes.
    node.definition.ifPresent(d -> {
      AttributeSets.addMissing(node.attributes, d.attributes(), facts.rules);
      Map<String, String> capacity = AttributeSets.values(d.utilization(), facts.rules);
      capacity.forEach((k, v) -> node.capacity.put(k, OptionValues.amount(v)));
    });
    String site = node.attributes.get("site-name");
    if (site != null) {
      node.attributes.putIfAbsent("#site-name", site);
    }
    String cluster = facts.definitions.cluster().name();
    if (!cluster.isEmpty()) { // a CIB may have no cluster name
      node.attributes.put("#cluster-name", cluster);
      node.attributes.putIfAbsent("#site-name", cluster);
    }
  }

  private static String kindWord(Node node) {
    return switch (node.kind) {
      case MEMBER -> "cluster";
      case REMOTE -> "remote";
      case GUEST -> "container";
    };
  }

  private static void standing(DecisionFacts facts, Node node) {
    node.standby = OptionValues.flag(node.attributes, "standby", false);
    node.maintenance = OptionValues.flag(node.attributes, "maintenance", false);
    if (node.remote()) {
      node.discovery =
          (node.kind == Node.Kind.REMOTE && !facts.options.fencing())
              || OptionValues.flag(node.attributes, "resource-discovery-enabled", true);
      node.unseen = node.standing == Standing.UNSEEN;
      node.shutdown = node.standing == Standing.LEAVING;
      return;
    }
    switch (node.standing) {
      case MEMBER -> node.online = true;
      case LEAVING -> {
        node.online = true;
        node.shutdown = true;
      }
      case JOINING -> {
        node.online = true;
        node.pending = true;
        node.standby = true;
      }
      case LEFT, FENCED -> node.online = false;
      case LOST -> facts.lost(node);
      case UNSEEN -> {
        node.unseen = true;
        if (facts.options.startupFencing() && facts.options.fencing()) {
          facts.mustFence(node, "it has not joined since the cluster started");
        }
      }
    }
    if (node.online && mayNotGoOn(facts, node)) {
      facts.mustFence(node, "its partition has lost quorum");
    }
    boolean asked =
        asksForFence(node.attributes.get("terminate"))
            && facts.options.fencing()
            && node.online
            && node.standing != Standing.LEAVING;
    if (asked || node.state.map(NodeState::fenceWanted).orElse(false)) {
      facts.mustFence(node, "fencing was requested");
    }
  }

  private static boolean mayNotGoOn(DecisionFacts facts, Node node) {
    return !facts.quorate
        && facts.options.quorumPolicy() == ClusterOptions.QuorumPolicy.FENCE
        && OptionValues.flag(node.attributes, HAD_QUORUM, false);
  }

  /** Numeric health attributes are added under every health strategy. */
  private static int health(ClusterOptions options, Node node) {
    Map<String, Integer> colours = options.healthColours();
    if (colours.isEmpty()) {
      return 0;
    }
    int sum = options.healthBase();
    for (Map.Entry<String, String> attribute : node.attributes.entrySet()) {
      if (attribute.getKey().startsWith("#health")) {
        String value = attribute.getValue().toLowerCase(Locale.ROOT);
        Integer colour = colours.get(value);
        sum = Scores.sum(sum, colour == null ? OptionValues.score(value, 0) : colour);
      }
    }
    return sum;
  }

  /** For a trial plan that shows whether the standby of these nodes is the cause of a stop. */
  public static void ignoreStandby(DecisionFacts facts, Set<NodeName> nodes) {
    facts.nodes.forEach(node -> node.standby &= !nodes.contains(node.name));
  }
}
