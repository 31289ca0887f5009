package ha.core.controller.plan;

import ha.api.Replica;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Applies the overrides to the configuration. */
public final class EffectiveConfig {
  /** Outweighs stickiness and ordinary preferences, but yields to pins and manual moves. */
  private static final Score STRONG_PREFERENCE = new Score(100_000);

  private final List<AttributeSet> clusterOptions;
  private final Map<ResourceId, ResourceDefinition> resources;
  private final List<Constraint> constraints;

  private EffectiveConfig(Definitions definitions) {
    clusterOptions = new ArrayList<>(definitions.clusterOptions());
    resources = new LinkedHashMap<>(definitions.resources());
    constraints = new ArrayList<>(definitions.constraints());
  }

  /** The configuration with all overrides from the cluster state applied. */
  public static Definitions apply(Definitions definitions, ClusterRecord record, Instant at) {
    return apply(definitions, overrides(definitions, record), at);
  }

  /** The configuration with the given overrides applied, if they are active at {@code at}. */
  public static Definitions apply(
      Definitions definitions, List<OverrideFact> overrides, Instant at) {
    EffectiveConfig overlay = new EffectiveConfig(definitions);
    overrides.stream()
        .filter(fact -> fact.override().isActiveAt(at))
        .forEach(fact -> overlay.add(fact.override()));
    return new Definitions(
        definitions.cluster(),
        overlay.clusterOptions,
        definitions.nodes(),
        overlay.resources,
        overlay.constraints,
        definitions.fenceDevices(),
        definitions.fencingTopology(),
        definitions.resourceDefaults(),
        definitions.operationDefaults(),
        definitions.tags(),
        definitions.access(),
        definitions.alerts(),
        definitions.vms(),
        definitions.backup());
  }

  /**
   * The recorded overrides plus implicit ones. A resource that stayed active on a node that left is
   * unmanaged until that node returns or is off. Unlimited anonymous clones are exempt, so their
   * other instances stay managed.
   */
  static List<OverrideFact> overrides(Definitions definitions, ClusterRecord record) {
    List<OverrideFact> all = new ArrayList<>(record.overrides());
    all.removeIf(fact -> EvacuationGuard.hasFailed(fact, definitions, record));
    all.removeIf(fact -> marksConnectedPrimary(fact, record));
    if (record.nodes().values().stream().allMatch(fact -> fact.keeps().isEmpty())) {
      return all;
    }
    Set<String> copies = copies(definitions);
    record
        .nodes()
        .forEach((node, fact) -> {
          if (fact.standing() == Standing.LEFT) {
            fact.keeps().stream()
                .filter(kept -> !copies.contains(kept.value()))
                .forEach(kept ->
                    all.add(
                        new OverrideFact(
                            new OperatorOverride.Unmanaged(kept, Optional.empty()),
                            fact.since(),
                            "cluster",
                            node + " was still running this resource when it left the cluster")));
          }
        });
    return all;
  }

  /** A Primary with a failed disk works through its peer. Its mark must not stop the VM (S16). */
  private static boolean marksConnectedPrimary(OverrideFact fact, ClusterRecord record) {
    return fact.override() instanceof OperatorOverride.ReplicaBehind mark
        && Replica.of(record.attributes(), mark.resource(), mark.node())
            .filter(
                own -> own.isPrimary() && own.peers().stream().anyMatch(Replica.Peer::isConnected))
            .isPresent();
  }

  /** The primitives of anonymous, non-promotable clones without an instance limit. */
  private static Set<String> copies(Definitions definitions) {
    return definitions.resources().values().stream()
        .filter(
            r -> r instanceof Clone && r.options().stream().noneMatch(o -> tellsApart(o.values())))
        .flatMap(r -> r.primitives().stream())
        .map(p -> p.id().base())
        .collect(Collectors.toSet());
  }

  private static boolean tellsApart(Map<String, String> options) {
    return options.containsKey(OptionNames.Resource.CLONE_MAX)
        || "true".equals(options.get(OptionNames.Resource.GLOBALLY_UNIQUE))
        || "true".equals(options.get(OptionNames.Resource.PROMOTABLE));
  }

  private void add(OperatorOverride override) {
    switch (override) {
      case OperatorOverride.Standby o when o.offline().orElse(false) -> banClones(o);
      // The snapshot carries these, with standby and maintenance as node attributes.
      case OperatorOverride.Standby ignored -> {}
      case OperatorOverride.NodeMaintenance ignored -> {}
      case OperatorOverride.FenceWanted ignored -> {}
      case OperatorOverride.Ticket ignored -> {}
      case OperatorOverride.ClusterShutdown ignored -> {}
      case OperatorOverride.ClusterMaintenance ignored ->
          clusterOptions.addFirst(overriding(OptionNames.Cluster.MAINTENANCE, "true"));
      case OperatorOverride.TargetRole o -> targetRole(o.resource(), o.role());
      case OperatorOverride.Unmanaged o ->
          option(o.resource(), OptionNames.Resource.MANAGED, "false");
      case OperatorOverride.Displacement o ->
          option(o.resource(), OptionNames.Internal.DISPLACEABLE, "true");
      case OperatorOverride.Move o -> move(o);
      case OperatorOverride.ReplicaBehind o ->
          locate(o.key(), o.resource(), Optional.of(Role.PROMOTED), o.node(), Score.MINUS_INFINITY);
      case OperatorOverride.Restart o -> {
        targetRole(o.resource(), Role.STOPPED);
        option(o.resource(), OptionNames.Internal.RESTARTING, "true");
      }
    }
  }

  private void banClones(OperatorOverride.Standby standby) {
    for (ResourceDefinition resource : resources.values()) {
      if (resource instanceof Clone) {
        String id = standby.key() + "/" + resource.id();
        locate(id, resource.id(), Optional.empty(), standby.node(), Score.MINUS_INFINITY);
      }
    }
  }

  private void targetRole(ResourceId resource, Role role) {
    String text = role.name().charAt(0) + role.name().substring(1).toLowerCase(Locale.ROOT);
    option(resource, OptionNames.Resource.TARGET_ROLE, text);
  }

  private void option(ResourceId resource, String key, String value) {
    resources.replaceAll((id, definition) -> withOption(definition, resource, key, value));
  }

  private static ResourceDefinition withOption(
      ResourceDefinition definition, ResourceId resource, String key, String value) {
    boolean itself = definition.id().equals(resource);
    return switch (definition) {
      case Primitive p -> primitiveWith(p, resource, key, value);
      case Group g ->
          new Group(
              g.id(),
              g.members().stream().map(m -> primitiveWith(m, resource, key, value)).toList(),
              g.parameters(),
              itself ? with(g.options(), key, value) : g.options(),
              g.position());
      case Clone c -> {
        // Either name refers to both. Set the child too, because its own option takes precedence.
        ResourceId copies = c.child().id();
        boolean mine = itself || copies.equals(resource);
        yield new Clone(
            c.id(),
            withOption(c.child(), mine ? copies : resource, key, value),
            c.parameters(),
            mine ? with(c.options(), key, value) : c.options(),
            c.position());
      }
      case ResourceDefinition.Bundle b ->
          new ResourceDefinition.Bundle(
              b.id(),
              b.container(),
              b.network(),
              b.storage(),
              b.child().map(p -> primitiveWith(p, resource, key, value)),
              itself ? with(b.options(), key, value) : b.options(),
              b.position());
    };
  }

  private static Primitive primitiveWith(
      Primitive p, ResourceId resource, String key, String value) {
    if (!p.id().equals(resource)) {
      return p;
    }
    return new Primitive(
        p.id(),
        p.agent(),
        p.parameters(),
        with(p.options(), key, value),
        p.utilization(),
        p.operations(),
        p.fromTemplate(),
        p.position());
  }

  private static List<AttributeSet> with(List<AttributeSet> sets, String key, String value) {
    List<AttributeSet> all = new ArrayList<>(sets);
    all.addFirst(overriding(key, value));
    return all;
  }

  private static AttributeSet overriding(String key, String value) {
    return new AttributeSet(
        "override-" + key, Score.INFINITY, Optional.empty(), new TreeMap<>(Map.of(key, value)));
  }

  private void move(OperatorOverride.Move move) {
    Optional<Role> role =
        isPromotable(move.resource()) ? Optional.of(Role.PROMOTED) : Optional.empty();
    Score attraction = move.evacuates() ? STRONG_PREFERENCE : Score.INFINITY;
    Score score = move.to().isPresent() ? attraction : Score.MINUS_INFINITY;
    move.to()
        .or(move::from)
        .ifPresent(node -> locate(move.key(), move.resource(), role, node, score));
  }

  private boolean isPromotable(ResourceId resource) {
    return resources.values().stream()
        .anyMatch(d ->
            d instanceof Clone c
                && (c.id().equals(resource) || c.child().id().equals(resource))
                && AttributeSet.says(c.options(), OptionNames.Resource.PROMOTABLE, "true"));
  }

  private void locate(
      String id, ResourceId resource, Optional<Role> role, NodeName node, Score score) {
    constraints.add(
        new Location(
            id,
            new Selector.Ids(List.of(resource)),
            role,
            new Preference.OfNode(node, score),
            Constraint.Discovery.ALWAYS,
            SourcePosition.NONE));
  }
}
