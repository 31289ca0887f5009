package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/** A configuration with indexes, so that per-operation lookups stay fast in large clusters. */
public final class IndexedDefinitions {
  private final Definitions definitions;
  private final TreeMap<String, Primitive> primitives = new TreeMap<>();
  private final Map<ResourceId, List<Primitive>> primitivesOf = new HashMap<>();
  private final Map<ResourceId, ResourceDefinition> topLevel = new HashMap<>();
  private final Map<String, Integer> promotedMax = new HashMap<>();
  private final Priorities priorities;
  private final RelatedResources related;
  private final Map<ResourceId, ResourceId> vmOfVolume;

  /** By primitive: the options of itself, its group and its clone that set migration-threshold. */
  private final Map<String, List<AttributeSet>> thresholds = new HashMap<>();

  public IndexedDefinitions(Definitions definitions) {
    this.definitions = definitions;
    this.priorities = Priorities.in(definitions);
    this.related = new RelatedResources(definitions);
    this.vmOfVolume = MigrationVolumes.of(definitions);
    definitions.primitives().forEach(p -> primitives.putIfAbsent(p.id().value(), p));
    for (ResourceDefinition resource : definitions.resources().values()) {
      resource.withParts().forEach(part -> primitivesOf.put(part.id(), part.primitives()));
      resource.primitives().forEach(primitive -> topLevel.put(primitive.id(), resource));
      resource.withParts().forEach(this::indexThresholds);
      if (resource instanceof Clone clone) {
        int most = promotedMax(clone);
        clone.child().primitives().forEach(p -> promotedMax.merge(p.id().base(), most, Math::max));
      }
    }
  }

  private void indexThresholds(ResourceDefinition part) {
    for (AttributeSet set : part.options()) {
      if (set.values().containsKey(OptionNames.Resource.MIGRATION_THRESHOLD)) {
        part.primitives()
            .forEach(
                p -> thresholds.computeIfAbsent(p.id().value(), _ -> new ArrayList<>()).add(set));
      }
    }
  }

  /** Whether the configuration sets {@code migration-threshold} for the resource at that time. */
  public boolean hasMigrationThreshold(ResourceId instance, Instant at) {
    RuleContext context =
        primitive(instance)
            .map(p -> RuleContext.at(at).forAgent(p.agent()))
            .orElseGet(() -> RuleContext.at(at));
    Map<String, String> options = new TreeMap<>();
    AttributeSets.addMissing(options, thresholds.getOrDefault(instance.base(), List.of()), context);
    AttributeSets.addMissing(options, definitions.resourceDefaults(), context);
    return options.containsKey(OptionNames.Resource.MIGRATION_THRESHOLD);
  }

  public Definitions definitions() {
    return definitions;
  }

  public RelatedResources related() {
    return related;
  }

  public Priorities priorities() {
    return priorities;
  }

  /** The names of all primitives, without instance numbers. */
  public SortedSet<String> names() {
    return Collections.unmodifiableSortedSet(primitives.navigableKeySet());
  }

  /** The definition of an instance's primitive. */
  public Optional<Primitive> primitive(ResourceId instance) {
    return Optional.ofNullable(primitives.get(instance.base()));
  }

  /** The group, clone or bundle that contains a primitive, or else the primitive itself. */
  public Optional<ResourceDefinition> topLevel(ResourceId primitive) {
    return Optional.ofNullable(topLevel.get(primitive));
  }

  /** The primitives in a resource. A primitive contains itself. */
  public List<Primitive> primitivesOf(ResourceId resource) {
    return primitivesOf.getOrDefault(resource, List.of());
  }

  /** The resource for whose live migration this one is promoted on two nodes. */
  public Optional<ResourceId> vmOf(ResourceId volume) {
    return Optional.ofNullable(vmOfVolume.get(new ResourceId(volume.base())));
  }

  /** The highest promoted-max that any rule allows for a primitive. The default is 1. */
  public int promotedMax(String primitive) {
    return promotedMax.getOrDefault(primitive, 1);
  }

  private static int promotedMax(Clone clone) {
    int most = 1;
    for (AttributeSet options : clone.options()) {
      String value = options.values().get(OptionNames.Resource.PROMOTED_MAX);
      if (value != null && value.matches("[0-9]{1,6}")) {
        most = Math.max(most, Integer.parseInt(value));
      }
    }
    return most;
  }
}
