package ha.core.api.view;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.plan.Decision;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Plan;
import ha.model.plan.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The nodes on which each resource can never run, given its constraints and colocations. */
public final class ForbiddenNodes {
  private final Definitions definitions;
  private final Map<ResourceId, List<ResourceId>> parts = new TreeMap<>();
  private final Map<ResourceId, Set<NodeName>> nodes = new TreeMap<>();

  /** A mandatory colocation between two lists of primitives. */
  private record Tie(List<ResourceId> dependent, List<ResourceId> with) {}

  /**
   * @param plan any plan for this configuration
   */
  public ForbiddenNodes(Definitions definitions, Plan plan) {
    this.definitions = definitions;
    definitions.resources().values().stream()
        .flatMap(resource -> resource.withParts().stream())
        .forEach(part -> parts.putIfAbsent(part.id(), primitives(part)));
    for (Decision decision : plan.decisions()) {
      Set<NodeName> own = nodes.computeIfAbsent(decision.base(), r -> new TreeSet<>());
      decision.nodes().stream()
          .filter(verdict -> verdict.contributions().stream().anyMatch(ForbiddenNodes::forbids))
          .map(NodeVerdict::node)
          .forEach(own::add);
    }
    List<Tie> ties = ties();
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Tie tie : ties) {
        changed |= spread(tie);
      }
    }
  }

  public boolean contain(ResourceId resource, NodeName node) {
    return nodes.getOrDefault(resource, Set.of()).contains(node);
  }

  private static boolean forbids(Reason reason) {
    return reason.rule().equals("asymmetric")
        || (reason.rule().equals("location")
            && reason.score().filter(Score.MINUS_INFINITY::equals).isPresent());
  }

  private boolean spread(Tie tie) {
    Set<NodeName> all = new TreeSet<>();
    tie.with().forEach(r -> all.addAll(nodes.getOrDefault(r, Set.of())));
    boolean changed = false;
    for (ResourceId dependent : tie.dependent()) {
      changed |= nodes.computeIfAbsent(dependent, r -> new TreeSet<>()).addAll(all);
    }
    return changed;
  }

  private List<Tie> ties() {
    List<Tie> ties = new ArrayList<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      for (ResourceDefinition part : resource.withParts()) {
        if (part instanceof Group group) {
          chain(group.members().stream().map(ForbiddenNodes::primitives).toList(), ties);
        }
      }
    }
    for (Constraint constraint : definitions.constraints()) {
      if (constraint instanceof Constraint.Colocation c && c.score().equals(Score.INFINITY)) {
        ties.add(new Tie(named(c.dependent().resource()), named(c.with().resource())));
      } else if (constraint instanceof Constraint.ColocationSets sets
          && sets.score().equals(Score.INFINITY)) {
        // The direction of the dependency does not affect whether all can run on a node.
        List<List<ResourceId>> members =
            sets.sets().stream().flatMap(set -> set.members().stream()).map(this::named).toList();
        chain(members, ties);
        chain(members.reversed(), ties);
      }
    }
    return ties;
  }

  /** Ties each member to the previous one. */
  private static void chain(List<List<ResourceId>> members, List<Tie> ties) {
    for (int i = 1; i < members.size(); i++) {
      ties.add(new Tie(members.get(i), members.get(i - 1)));
    }
  }

  private List<ResourceId> named(ResourceId id) {
    List<ResourceId> known = parts.get(id);
    return known == null ? definitions.meantBy(id) : known;
  }

  private static List<ResourceId> primitives(ResourceDefinition resource) {
    return resource.primitives().stream().map(Primitive::id).toList();
  }
}
