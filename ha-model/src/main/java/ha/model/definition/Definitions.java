package ha.model.definition;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.DeviceId;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.definition.Constraint.Preference.ScoredRule;
import ha.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A validated configuration, in which every referenced name is defined.
 *
 * @param clusterOptions options of the whole cluster, such as {@code no-quorum-policy}; see {@link
 *     OptionNames}
 * @param resources top-level resources in the order written
 * @param tags names for several resources
 * @param access the holders of each role in addition to root: {@code user:NAME} and {@code
 *     group:NAME}
 * @param alerts the alert recipients, by name
 * @param vms the typed VMs; {@code resources} includes the resources that they expand to
 * @param backup absent if the cluster makes no backups
 */
public record Definitions(
    ClusterSettings cluster,
    List<AttributeSet> clusterOptions,
    SortedMap<NodeName, NodeDefinition> nodes,
    Map<ResourceId, ResourceDefinition> resources,
    List<Constraint> constraints,
    SortedMap<DeviceId, FenceDeviceDefinition> fenceDevices,
    List<FencingLevel> fencingTopology,
    List<AttributeSet> resourceDefaults,
    List<AttributeSet> operationDefaults,
    SortedMap<String, List<ResourceId>> tags,
    SortedMap<AccessRole, List<String>> access,
    SortedMap<String, AlertDefinition> alerts,
    SortedMap<ResourceId, VmSpec> vms,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<BackupSettings> backup) {
  public Definitions {
    clusterOptions = List.copyOf(clusterOptions);
    nodes = FixedMap.copyOf(nodes);
    resources = Collections.unmodifiableMap(new LinkedHashMap<>(resources));
    constraints = List.copyOf(constraints);
    fenceDevices = FixedMap.copyOf(fenceDevices);
    fencingTopology = List.copyOf(fencingTopology);
    resourceDefaults = List.copyOf(resourceDefaults);
    operationDefaults = List.copyOf(operationDefaults);
    tags = FixedMap.copyOf(tags);
    access = FixedMap.copyOf(access);
    alerts = FixedMap.copyOf(alerts);
    vms = FixedMap.copyOf(vms);
  }

  /** A configuration without typed VMs and backups. */
  public Definitions(
      ClusterSettings cluster,
      List<AttributeSet> clusterOptions,
      SortedMap<NodeName, NodeDefinition> nodes,
      Map<ResourceId, ResourceDefinition> resources,
      List<Constraint> constraints,
      SortedMap<DeviceId, FenceDeviceDefinition> fenceDevices,
      List<FencingLevel> fencingTopology,
      List<AttributeSet> resourceDefaults,
      List<AttributeSet> operationDefaults,
      SortedMap<String, List<ResourceId>> tags,
      SortedMap<AccessRole, List<String>> access,
      SortedMap<String, AlertDefinition> alerts) {
    this(
        cluster,
        clusterOptions,
        nodes,
        resources,
        constraints,
        fenceDevices,
        fencingTopology,
        resourceDefaults,
        operationDefaults,
        tags,
        access,
        alerts,
        new TreeMap<>(),
        Optional.empty());
  }

  /** Every primitive, also those in groups, clones and bundles, in the order written. */
  public List<ResourceDefinition.Primitive> primitives() {
    return resources.values().stream().flatMap(r -> r.primitives().stream()).toList();
  }

  /** The primitives that run a VM, typed or not. */
  public Stream<ResourceDefinition.Primitive> vmResources() {
    return primitives().stream().filter(one -> one.agent().has(AgentTrait.VIRTUAL_MACHINE));
  }

  /** The constraints of one kind, in the order written. */
  public <C extends Constraint> Stream<C> constraints(Class<C> kind) {
    return constraints.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** All attribute sets in the configuration. */
  public Stream<AttributeSet> sets() {
    return Stream.of(
            Stream.of(clusterOptions, resourceDefaults, operationDefaults),
            nodes.values().stream().flatMap(n -> Stream.of(n.attributes(), n.utilization())),
            resources.values().stream()
                .flatMap(r -> r.withParts().stream())
                .map(ResourceDefinition::sets))
        .flatMap(lists -> lists)
        .flatMap(List::stream);
  }

  /** All top-level rules of attribute sets and location constraints. */
  public Stream<Rule> rules() {
    return Stream.concat(
        sets().flatMap(set -> set.rule().stream()),
        constraints.stream().flatMap(c -> c.rules().stream()).map(ScoredRule::rule));
  }

  /** Maps a clone's child to the clone, because users treat both as one resource. */
  public ResourceId whole(ResourceId id) {
    return resources.values().stream()
        .filter(top -> top instanceof ResourceDefinition.Clone c && c.child().id().equals(id))
        .map(ResourceDefinition::id)
        .findFirst()
        .orElse(id);
  }

  /** The resources that have this tag or use this template. Empty for other names. */
  public List<ResourceId> meantBy(ResourceId name) {
    List<ResourceId> tagged = tags.get(name.value()); // A fast path for the frequent case.
    return tagged != null ? tagged : collectiveNames().getOrDefault(name, List.of());
  }

  /** All tags and templates, with their resources. */
  public Map<ResourceId, List<ResourceId>> collectiveNames() {
    Map<ResourceId, List<ResourceId>> names = new LinkedHashMap<>();
    tags.forEach((tag, members) -> names.put(new ResourceId(tag), members));
    for (ResourceDefinition.Primitive primitive : primitives()) {
      primitive
          .fromTemplate()
          .filter(template -> !tags.containsKey(template))
          .map(ResourceId::new)
          .ifPresent(template ->
              names.computeIfAbsent(template, t -> new ArrayList<>()).add(primitive.id()));
    }
    return names;
  }

  public Definitions withClusterOptions(List<AttributeSet> sets) {
    return with(sets, nodes, operationDefaults);
  }

  public Definitions withConstraints(List<Constraint> others) {
    return withPlacement(resources, others);
  }

  public Definitions withResources(Map<ResourceId, ResourceDefinition> others) {
    return withPlacement(others, constraints);
  }

  private Definitions withPlacement(
      Map<ResourceId, ResourceDefinition> resources, List<Constraint> others) {
    return new Definitions(
        cluster,
        clusterOptions,
        nodes,
        resources,
        others,
        fenceDevices,
        fencingTopology,
        resourceDefaults,
        operationDefaults,
        tags,
        access,
        alerts,
        vms,
        backup);
  }

  /** Returns a copy without the alerts, which affect no plan and whose URLs are secrets. */
  public Definitions withoutAlerts() {
    return new Definitions(
        cluster,
        clusterOptions,
        nodes,
        resources,
        constraints,
        fenceDevices,
        fencingTopology,
        resourceDefaults,
        operationDefaults,
        tags,
        access,
        new TreeMap<>(),
        vms,
        backup);
  }

  public Definitions withOperationDefaults(List<AttributeSet> sets) {
    return with(clusterOptions, nodes, sets);
  }

  /** The nodes that only vote. */
  public Set<NodeName> witnesses() {
    TreeSet<NodeName> found = new TreeSet<>();
    nodes.forEach((name, node) -> {
      if (node.kind() == NodeDefinition.Kind.WITNESS) {
        found.add(name);
      }
    });
    return found;
  }

  /** Returns a copy without witnesses, for planning. */
  public Definitions withoutWitnesses() {
    Set<NodeName> witnesses = witnesses();
    if (witnesses.isEmpty()) {
      return this;
    }
    TreeMap<NodeName, NodeDefinition> rest = new TreeMap<>(nodes);
    rest.keySet().removeAll(witnesses);
    return with(clusterOptions, rest, operationDefaults);
  }

  private Definitions with(
      List<AttributeSet> clusterOptions,
      SortedMap<NodeName, NodeDefinition> nodes,
      List<AttributeSet> operationDefaults) {
    return new Definitions(
        cluster,
        clusterOptions,
        nodes,
        resources,
        constraints,
        fenceDevices,
        fencingTopology,
        resourceDefaults,
        operationDefaults,
        tags,
        access,
        alerts,
        vms,
        backup);
  }

  /** The first value of a cluster option, regardless of its rule. Empty if it is not set. */
  public Optional<String> clusterOption(String name) {
    return AttributeSet.first(clusterOptions, name);
  }

  /** The value of a cluster option that depends on no rule, or else its default. */
  public String clusterOptionWithoutRule(String name) {
    return AttributeSet.withoutRule(clusterOptions, name)
        .or(() -> DefinitionKeys.CLUSTER_OPTIONS.get(name).usual())
        .orElse("");
  }

  /** The nodes that can run resources. */
  public List<NodeName> servers() {
    return nodes.values().stream()
        .filter(node -> node.kind() == NodeDefinition.Kind.MEMBER)
        .map(NodeDefinition::name)
        .toList();
  }
}
