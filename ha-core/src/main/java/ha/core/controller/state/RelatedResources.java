package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The resources that groups, orderings and colocations connect. Two resources are not related
 * merely because they share a dependency.
 */
public final class RelatedResources {
  private final Map<ResourceId, List<ResourceId>> dependencies = new HashMap<>();
  private final Map<ResourceId, List<ResourceId>> dependents = new HashMap<>();

  RelatedResources(Definitions definitions) {
    for (ResourceDefinition resource : definitions.resources().values()) {
      resource.withParts().forEach(part -> join(resource.id(), part.id()));
    }
    Map<ResourceId, List<ResourceId>> collective = definitions.collectiveNames();
    for (Constraint constraint : definitions.constraints()) {
      List<ResourceId> named = constraint.named();
      switch (constraint) {
        case Constraint.Order _, Constraint.Colocation _ -> link(named.getLast(), named.getFirst());
        case Constraint.OrderSets _, Constraint.ColocationSets _ ->
            named.forEach(id -> join(named.getFirst(), id));
        case Constraint.Location _, Constraint.Ticket _ -> {
          continue;
        }
      }
      named.forEach(
          id -> collective.getOrDefault(id, List.of()).forEach(member -> join(id, member)));
    }
  }

  private void join(ResourceId one, ResourceId other) {
    if (!one.equals(other)) {
      link(one, other);
      link(other, one);
    }
  }

  private void link(ResourceId dependent, ResourceId dependency) {
    dependencies.computeIfAbsent(dependent, _ -> new ArrayList<>()).add(dependency);
    dependents.computeIfAbsent(dependency, _ -> new ArrayList<>()).add(dependent);
  }

  /** These resources with their direct and indirect dependencies and dependents, by base name. */
  public Set<ResourceId> of(Collection<ResourceId> resources) {
    Set<ResourceId> all = reachable(resources, dependencies);
    all.addAll(reachable(resources, dependents));
    return all;
  }

  private static Set<ResourceId> reachable(
      Collection<ResourceId> from, Map<ResourceId, List<ResourceId>> edges) {
    Set<ResourceId> found = new HashSet<>();
    Deque<ResourceId> open = new ArrayDeque<>();
    from.forEach(id -> open.add(new ResourceId(id.base())));
    while (!open.isEmpty()) {
      ResourceId next = open.remove();
      if (found.add(next)) {
        open.addAll(edges.getOrDefault(next, List.of()));
      }
    }
    return found;
  }
}
