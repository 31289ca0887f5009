package ha.policy.ordering;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.ImpliedDependencies;
import ha.model.definition.ImpliedDependency;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The dependencies that parameters imply, such as that of a mount on its DRBD device. */
final class ImplicitDependencies {
  private final List<ImpliedDependency> foundations;

  /** Maps each primitive to its direct predecessors in ordering constraints. */
  private final Map<ResourceId, Set<ResourceId>> declared = new HashMap<>();

  private final Map<ResourceId, List<ResourceId>> users = new HashMap<>();
  private final ActionGraph graph;

  ImplicitDependencies(ActionGraph graph) {
    this.graph = graph;
    foundations = ImpliedDependencies.of(graph.facts.definitions);
    for (Constraint.Order order :
        graph.facts.definitions.constraints(Constraint.Order.class).toList()) {
      for (ResourceId then : names(order.then().resource())) {
        declared
            .computeIfAbsent(then, _ -> new HashSet<>())
            .addAll(names(order.first().resource()));
      }
    }
    for (ImpliedDependency dependency : foundations) {
      List<ResourceId> providers = providers(dependency);
      if (providers.size() == 1) {
        users
            .computeIfAbsent(providers.getFirst(), _ -> new ArrayList<>())
            .add(dependency.of().id());
      }
    }
  }

  private List<ResourceId> names(ResourceId resource) {
    return graph.facts.expand(resource).stream()
        .flatMap(r -> r.primitives().stream())
        .map(Resource::base)
        .toList();
  }

  /** Makes each provider wait for the stop of its users, if both stop. */
  void order() {
    for (ImpliedDependency dependency : foundations) {
      List<Action> stops = graph.actions(instances(dependency.of().id()), "stop");
      for (ResourceId provider : providers(dependency)) {
        graph.order(stops, graph.actions(instances(provider), "demote"), Flag.GIVES_WAY);
        graph.order(stops, graph.actions(instances(provider), "stop"), Flag.GIVES_WAY);
      }
    }
  }

  /** The resources with a parameter that refers to this provider, and cannot mean another one. */
  List<ResourceId> users(ResourceId provider) {
    return users.getOrDefault(provider, List.of());
  }

  /** A device number fits every DRBD resource, so constraints narrow the choice. */
  private List<ResourceId> providers(ImpliedDependency dependency) {
    Set<ResourceId> firsts = declared.getOrDefault(dependency.of().id(), Set.of());
    List<ResourceId> ordered = dependency.providers().stream().filter(firsts::contains).toList();
    return ordered.isEmpty() ? List.copyOf(dependency.providers()) : ordered;
  }

  private List<Resource> instances(ResourceId name) {
    return graph.facts.expand(name).stream()
        .flatMap(r -> r.primitives().stream())
        .filter(r -> r.base().equals(name))
        .toList();
  }
}
