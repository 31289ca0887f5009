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
import ha.policy.facts.NodeStandings;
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

/** A plan with all that it was made from, by name. */
final class PlanFacts {
  /** Sets that orders lay over the definitions are called so, before the option's name. */
  static final String ORDERED = "override-";

  final Definitions definitions;
  final Snapshot snapshot;
  final Instant now;
  final Plan plan;

  /** They only vote: nothing else here knows of them. */
  final SortedSet<NodeName> witnesses;

  /** By an order's key, who gave it and why. */
  private final Map<String, String> orders;

  /** From the outermost to the one itself. */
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
   * An option as somebody set it.
   *
   * @param names of the resource that has it, the one that people use first; none: the cluster
   */
  record Option(String value, SourcePosition position, boolean ordered, List<ResourceId> names) {}

  /** The option of the resource or of what it is in, the innermost first; empty if none says it. */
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

  /** What holds for the resource: its option, or else the default of all. */
  Optional<String> inForce(ResourceId resource, String key) {
    Optional<String> standard =
        Optional.ofNullable(values(definitions.resourceDefaults()).get(key));
    return option(resource, key).map(Option::value).or(() -> standard);
  }

  /** The option of the cluster. */
  Optional<Option> clusterOption(String key) {
    List<AttributeSet> sets = definitions.clusterOptions();
    return Optional.ofNullable(values(sets).get(key))
        .map(value -> new Option(value, SourcePosition.NONE, isOrdered(sets, key), List.of()));
  }

  /** The values that hold now, on whatever node. */
  SortedMap<String, String> values(List<AttributeSet> sets) {
    return AttributeSets.values(sets, RuleContext.at(now));
  }

  private static boolean isOrdered(List<AttributeSet> sets, String key) {
    return sets.stream().anyMatch(set -> set.id().equals(ORDERED + key));
  }

  /** The definitions of the resource and what it is in, the outermost first. */
  List<ResourceDefinition> chain(ResourceId resource) {
    List<ResourceDefinition> found = chains.get(resource);
    return found == null
        ? chains.getOrDefault(new ResourceId(resource.base()), partOf(resource))
        : found;
  }

  /** The bundle of which the resource is a part that nobody wrote: a container, an address. */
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

  /** What an operator has to name: the clone, group or bundle that it is in, or itself. */
  ResourceId top(ResourceId resource) {
    List<ResourceDefinition> chain = chain(resource);
    return chain.isEmpty() ? new ResourceId(resource.base()) : names(chain.getFirst()).getFirst();
  }

  /** A clone and what it copies are one under two names; the one that was written comes first. */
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

  /** Whether its instances can be promoted. */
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

  /** Decisions that a name means: the instance, or all of a resource, clone, group or bundle. */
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

  /** Instances that are alike together, in the order of the plan. */
  static Collection<List<Decision>> alike(List<Decision> decisions) {
    return decisions.stream()
        .collect(Collectors.groupingBy(Decision::base, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** The node on which it is going to be. */
  static Optional<NodeName> destination(Decision decision) {
    return decision
        .to()
        .or(() -> decision.kind() == Decision.Kind.STAY ? decision.from() : Optional.empty());
  }

  /** What counted for or against the node. */
  static Stream<Reason> contributions(Decision decision, NodeName node) {
    return decision.nodes().stream()
        .filter(v -> v.node().equals(node))
        .flatMap(v -> v.contributions().stream());
  }

  /** What the reason added to a node's score; nothing where it does not say. */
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

  /** An attribute that agents or orders set on the node. */
  Optional<String> transientAttribute(NodeName name, String key) {
    return state(name).map(state -> NodeStandings.transientAttributes(state).get(key));
  }

  /** Attributes of the node; what agents say of it counts more than what is defined. */
  SortedMap<String, String> attributes(NodeName name) {
    SortedMap<String, String> all = new TreeMap<>();
    node(name).ifPresent(d -> all.putAll(values(d.attributes())));
    state(name).ifPresent(state -> all.putAll(NodeStandings.transientAttributes(state)));
    all.put("#uname", name.value());
    return all;
  }

  /** The fence of the node in the plan. */
  Optional<PlannedAction.Fence> fence(NodeName name) {
    return plan.actions().stream()
        .filter(a -> a instanceof PlannedAction.Fence f && f.node().equals(name))
        .map(PlannedAction.Fence.class::cast)
        .filter(f -> f.mode() != PlannedAction.FenceMode.ON)
        .findFirst();
  }

  /** {@code ", requested by root@alice: new disk"}, or nothing where no such order is known. */
  String ordered(String key) {
    String by = orders.get(key);
    return by == null ? "" : ", requested by " + by;
  }

  /** The same of the order of this kind that made the option what it is. */
  String ordered(String kind, Option option) {
    return option.names().stream()
        .map(name -> ordered(kind + "/" + name))
        .filter(by -> !by.isEmpty())
        .findFirst()
        .orElse("");
  }
}
