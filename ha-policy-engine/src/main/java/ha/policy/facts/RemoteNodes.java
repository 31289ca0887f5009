package ha.policy.facts;

import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OperationRecord;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds remote and guest nodes. A resource with the agent {@value #AGENT} defines a remote node of
 * the same name. The option {@code remote-node} names a guest node inside a resource.
 */
public final class RemoteNodes {
  /** The agent whose resources are connections. */
  public static final String AGENT = "ocf:pacemaker:remote";

  private static final AgentRef CONNECTION = AgentRef.parse(AGENT);

  private final RuleContext rules;
  private final SortedMap<NodeName, Node.Kind> kinds = new TreeMap<>();

  private RemoteNodes(RuleContext rules) {
    this.rules = rules;
  }

  static RemoteNodes of(DecisionFacts facts) {
    RemoteNodes found = new RemoteNodes(facts.rules);
    facts.definitions.resources().values().forEach(found::add);
    found.forgotten(facts);
    return found;
  }

  /** The remote and guest nodes in a configuration, independent of the current time. */
  public static SortedSet<NodeName> defined(Definitions definitions) {
    RemoteNodes found = new RemoteNodes(RuleContext.at(Instant.EPOCH));
    definitions.resources().values().forEach(found::add);
    return found.names();
  }

  /** Whether resources of this agent are connections. */
  public static boolean connects(AgentRef agent) {
    return agent.type().equals(CONNECTION.type()) && agent.equals(CONNECTION);
  }

  /** The guest node inside the resource, if any. */
  static Optional<NodeName> guestIn(ResourceDefinition.Primitive definition, RuleContext context) {
    return Optional.ofNullable(
            AttributeSets.values(definition.options(), context.forAgent(definition.agent()))
                .get(OptionNames.Resource.REMOTE_NODE))
        .map(NodeName::new);
  }

  private void add(ResourceDefinition definition) {
    if (definition instanceof ResourceDefinition.Bundle bundle) {
      BundleParts parts = new BundleParts(bundle);
      for (int i = 0; bundle.child().isPresent() && i < bundle.container().replicas(); i++) {
        kinds.put(parts.guest(i), Node.Kind.GUEST);
      }
    }
    single(definition).forEach(this::reachedBy);
  }

  /** The primitives outside clones and bundles. Only these can declare a remote or guest node. */
  static List<ResourceDefinition.Primitive> single(ResourceDefinition top) {
    boolean copied =
        top instanceof ResourceDefinition.Clone || top instanceof ResourceDefinition.Bundle;
    return copied ? List.of() : top.primitives();
  }

  private void reachedBy(ResourceDefinition.Primitive primitive) {
    if (connects(primitive.agent())) {
      kinds.put(new NodeName(primitive.id().value()), Node.Kind.REMOTE);
    }
    guestIn(primitive, rules).ifPresent(guest -> kinds.put(guest, Node.Kind.GUEST));
  }

  /** Adds connections that are in the history but no longer configured. */
  private void forgotten(DecisionFacts facts) {
    Set<NodeName> defined = facts.definitions.nodes().keySet();
    Collection<NodeState> states = facts.snapshot.nodes().values();
    for (NodeState state : states) {
      for (OperationRecord op : state.history()) {
        if (connects(op.agent())) {
          NodeName name = new NodeName(op.resource().value());
          if (!defined.contains(name)) {
            kinds.putIfAbsent(name, Node.Kind.REMOTE);
          }
        }
      }
    }
  }

  SortedSet<NodeName> names() {
    return new TreeSet<>(kinds.keySet());
  }

  Node.Kind kind(NodeName name, Optional<NodeDefinition> definition) {
    Node.Kind kind = kinds.get(name);
    if (kind != null) {
      return kind;
    }
    return definition.map(d -> d.kind() == NodeDefinition.Kind.REMOTE).orElse(false)
        ? Node.Kind.REMOTE
        : Node.Kind.MEMBER;
  }
}
