package ha.policy.facts;

import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Phase: restores the former definitions of removed resources that nodes still report. A removed
 * clone is then demoted and notified as a clone, and each stop has its former timeout.
 */
public final class OrphanDefinitions {
  /** A removal stops the resource regardless of these options. */
  private static final Set<String> OVERRULED =
      Set.of(
          OptionNames.Resource.MANAGED,
          OptionNames.Resource.MAINTENANCE,
          OptionNames.Resource.TARGET_ROLE);

  private final DecisionFacts facts;
  private final Map<String, AgentRef> reported = new HashMap<>();

  private OrphanDefinitions(DecisionFacts facts) {
    this.facts = facts;
  }

  public static void read(DecisionFacts facts) {
    if (facts.snapshot.formerConfigurations().isEmpty()) {
      return;
    }
    OrphanDefinitions reader = new OrphanDefinitions(facts);
    for (Node node : facts.nodes) {
      node.history().forEach(op -> reader.reported.put(op.resource().base(), op.agent()));
    }
    facts.snapshot.formerConfigurations().forEach(reader::restore);
  }

  private void restore(Definitions former) {
    int first = facts.all.size();
    for (ResourceDefinition resource : former.resources().values()) {
      removedPart(resource).ifPresent(part -> DefinedResources.orphan(facts, part));
    }
    facts.all.subList(first, facts.all.size()).forEach(r -> r.removedFrom = Optional.of(former));
  }

  private Optional<? extends ResourceDefinition> removedPart(ResourceDefinition resource) {
    return switch (resource) {
      case Primitive p -> ifRemoved(p);
      case Group g ->
          Optional.of(g.members().stream().flatMap(p -> ifRemoved(p).stream()).toList())
              .filter(members -> !members.isEmpty())
              .map(members -> new Group(g.id(), members, g.parameters(), options(g), g.position()));
      case Clone c ->
          removedPart(c.child())
              .map(child -> new Clone(c.id(), child, c.parameters(), options(c), c.position()));
      case Bundle _ -> Optional.empty();
    };
  }

  private Optional<Primitive> ifRemoved(Primitive p) {
    String name = p.id().value();
    if (facts.byName.containsKey(name) || !p.agent().equals(reported.get(name))) {
      return Optional.empty();
    }
    return Optional.of(
        new Primitive(
            p.id(),
            p.agent(),
            p.parameters(),
            options(p),
            List.of(),
            p.operations(),
            p.fromTemplate(),
            p.position()));
  }

  private static List<AttributeSet> options(ResourceDefinition resource) {
    return resource.options().stream()
        .map(set -> set.changed(values -> values.keySet().removeAll(OVERRULED)))
        .toList();
  }
}
