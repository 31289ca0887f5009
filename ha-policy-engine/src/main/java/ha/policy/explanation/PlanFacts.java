package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.policy.facts.BundleParts;
import ha.policy.facts.NodeStateReader;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up parts of a plan and its inputs by name. */
final class PlanFacts {
  /** An override adds an attribute set whose ID is this prefix followed by the option name. */
  static final String ORDERED = "override-";

  final Definitions definitions;
  final Snapshot snapshot;
  final Instant now;
  final Plan plan;

  /** Voting-only nodes, which appear in none of the other inputs. */
  final SortedSet<NodeName> witnesses;

  /** The author and reason of each override, by key. */
  private final Map<String, String> orders;

  /** The path from the top-level ancestor down to each resource. */
  private final Map<ResourceId, List<ResourceDefinition>> chains = new LinkedHashMap<>();

  private final Map<String, Constraint> constraints = new TreeMap<>();

  PlanFacts(
      Definitions definitions,
      Snapshot snapshot,
      Instant now,
      Plan plan,
      Map<String, String> orders,
      Set<NodeName> witnesses) {
    this.definitions = definitions;
    this.snapshot = snapshot;
    this.now = now;
    this.plan = plan;
    this.witnesses = Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
    this.orders = Collections.unmodifiableMap(new TreeMap<>(orders));
    definitions.resources().values().forEach(r -> collect(r, List.of()));
    definitions.constraints().forEach(c -> constraints.put(c.id(), c));
  }

  private void collect(ResourceDefinition definition, List<ResourceDefinition> outer) {
    List<ResourceDefinition> chain = new ArrayList<>(outer);
    chain.add(definition);
    chains.put(definition.id(), List.copyOf(chain));
    definition.parts().forEach(part -> collect(part, chain));
  }

  /**
   * An explicitly set option.
   *
   * @param names the names of the resource that sets it, the usual one first; empty for the cluster
   */
  record Option(String value, SourcePosition position, boolean ordered, List<ResourceId> names) {}

  /** The option as set on the resource or its nearest ancestor. Empty if none sets it. */
  Optional<Option> option(ResourceId resource, String key) {
    for (ResourceDefinition definition : chain(resource).reversed()) {
      String value = values(definition.options()).get(key);
      if (value != null) {
        boolean ordered = isOrdered(definition.options(), key);
        return Optional.of(new Option(value, definition.position(), ordered, names(definition)));
      }
    }
    return Optional.empty();
  }

  /** The effective value: the resource's option, or else the resource default. */
  Optional<String> inForce(ResourceId resource, String key) {
    Optional<String> standard =
        Optional.ofNullable(values(definitions.resourceDefaults()).get(key));
    return option(resource, key).map(Option::value).or(() -> standard);
  }

  Optional<Option> clusterOption(String key) {
    List<AttributeSet> sets = definitions.clusterOptions();
    return Optional.ofNullable(values(sets).get(key))
        .map(value -> new Option(value, SourcePosition.NONE, isOrdered(sets, key), List.of()));
  }

  /** The current values, evaluated without node attributes. */
  SortedMap<String, String> values(List<AttributeSet> sets) {
    return AttributeSets.values(sets, RuleContext.at(now));
  }

  private static boolean isOrdered(List<AttributeSet> sets, String key) {
    return sets.stream().anyMatch(set -> set.id().equals(ORDERED + key));
  }

  /** The definitions of the resource and its ancestors, outermost first. */
  List<ResourceDefinition> chain(ResourceId resource) {
    List<ResourceDefinition> found = chains.get(resource);
    return found == null
        ? chains.getOrDefault(new ResourceId(resource.base()), partOf(resource))
        : found;
  }

  /** The bundle that implicitly defines this container, virtual IP or connection. */
  private List<ResourceDefinition> partOf(ResourceId resource) {
    return definitions.resources().values().stream()
        .filter(d -> d instanceof ResourceDefinition.Bundle b && isPart(b, resource.value()))
        .toList();
  }

  private static boolean isPart(ResourceDefinition.Bundle bundle, String name) {
    String connection = bundle.id() + "-";
    return name.startsWith(BundleParts.containerPrefix(bundle))
        || name.startsWith(BundleParts.addressPrefix(bundle))
        || (name.startsWith(connection) && name.substring(connection.length()).matches("\\d{1,4}"));
  }

  /** The name to use in commands: the enclosing clone, group or bundle, or the resource itself. */
  ResourceId top(ResourceId resource) {
    List<ResourceDefinition> chain = chain(resource);
    return chain.isEmpty() ? new ResourceId(resource.base()) : names(chain.getFirst()).getFirst();
  }

  /** A clone and its child are two names for one resource. The configured name comes first. */
  private List<ResourceId> names(ResourceDefinition definition) {
    ResourceId id = definition.id();
    return chain(id).stream()
        .filter(ResourceDefinition.Clone.class::isInstance)
        .map(ResourceDefinition.Clone.class::cast)
        .filter(clone -> id.equals(clone.id()) || id.equals(clone.child().id()))
        .findFirst()
        .map(clone -> List.of(clone.child().id(), clone.id()))
        .orElse(List.of(id));
  }

  boolean isPromotable(ResourceId resource) {
    return option(resource, OptionNames.Resource.PROMOTABLE)
        .filter(o -> o.value().equals("true"))
        .isPresent();
  }

  /** Whether the instance will be promoted, or stays so. */
  boolean isPromoted(Decision decision) {
    return plan.placement().stream()
        .anyMatch(p -> p.resource().equals(decision.resource()) && p.role() == Role.PROMOTED);
  }

  SourcePosition position(ResourceId resource) {
    List<ResourceDefinition> chain = chain(resource);
    return chain.isEmpty() ? SourcePosition.NONE : chain.getLast().position();
  }

  /** Where the node is defined. */
  SourcePosition position(NodeName name) {
    return node(name).map(NodeDefinition::position).orElse(SourcePosition.NONE);
  }

  Optional<Constraint> constraint(Optional<String> id) {
    return id.map(constraints::get);
  }

  /** The decision for an instance, or all decisions for a resource, clone, group or bundle. */
  List<Decision> decisions(String name) {
    List<Decision> exact =
        plan.decisions().stream().filter(d -> d.resource().value().equals(name)).toList();
    if (!exact.isEmpty()) {
      return exact;
    }
    return plan.decisions().stream().filter(d -> belongs(d, name)).toList();
  }

  private boolean belongs(Decision decision, String name) {
    return decision.base().value().equals(name)
        || decision.resource().base().equals(name)
        || chain(decision.base()).stream().anyMatch(d -> d.id().value().equals(name));
  }

  /** Groups the instances of each anonymous clone, in plan order. */
  static Collection<List<Decision>> alike(List<Decision> decisions) {
    return decisions.stream()
        .collect(Collectors.groupingBy(Decision::base, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** The node on which the resource will run. */
  static Optional<NodeName> destination(Decision decision) {
    return decision
        .to()
        .or(() -> decision.kind() == Decision.Kind.STAY ? decision.from() : Optional.empty());
  }

  /** The contributions to the node's score. */
  static Stream<Reason> contributions(Decision decision, NodeName node) {
    return decision.nodes().stream()
        .filter(v -> v.node().equals(node))
        .flatMap(v -> v.contributions().stream());
  }

  /** The reason's contribution to a node's score, or zero if it has none. */
  static Score score(Reason reason) {
    return reason.score().orElse(Score.ZERO);
  }

  Optional<NodeDefinition> node(NodeName name) {
    return Optional.ofNullable(definitions.nodes().get(name));
  }

  Standing standing(NodeName name) {
    return state(name).map(NodeState::standing).orElse(Standing.UNSEEN);
  }

  Optional<NodeState> state(NodeName name) {
    return Optional.ofNullable(snapshot.nodes().get(name));
  }

  /** An attribute that agents or overrides set on the node. */
  Optional<String> transientAttribute(NodeName name, String key) {
    return state(name).map(state -> NodeStateReader.transientAttributes(state).get(key));
  }

  /** The node's attributes. Transient values take precedence over configured ones. */
  SortedMap<String, String> attributes(NodeName name) {
    SortedMap<String, String> all = new TreeMap<>();
    node(name).ifPresent(d -> all.putAll(values(d.attributes())));
    state(name).ifPresent(state -> all.putAll(NodeStateReader.transientAttributes(state)));
    all.put("#uname", name.value());
    return all;
  }

  /** The planned fence action for the node. */
  Optional<PlannedAction.Fence> fence(NodeName name) {
    return plan.actions().stream()
        .filter(a -> a instanceof PlannedAction.Fence f && f.node().equals(name))
        .map(PlannedAction.Fence.class::cast)
        .filter(f -> f.mode() != PlannedAction.FenceMode.ON)
        .findFirst();
  }

  /** For example, {@code ", requested by root@alice: new disk"}. Empty for an unknown override. */
  String ordered(String key) {
    String by = orders.get(key);
    return by == null ? "" : ", requested by " + by;
  }

  /** Describes who requested the override of this kind that set the option. */
  String ordered(String kind, Option option) {
    return option.names().stream()
        .map(name -> ordered(kind + "/" + name))
        .filter(by -> !by.isEmpty())
        .findFirst()
        .orElse("");
  }
}
