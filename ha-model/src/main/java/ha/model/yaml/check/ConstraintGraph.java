package ha.model.yaml.check;

import static ha.model.yaml.read.ConstraintReader.START;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.ColocationSets;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The transitive orderings and colocations that follow from groups and mandatory constraints. */
final class ConstraintGraph {
  /** Edges from each action time to the times that precede it. */
  private final Digraph<ActionBoundary> earlier = new Digraph<>();

  /** Edges from each resource to the resources that must run on its node. */
  private final Digraph<Reference> company = new Digraph<>();

  private final Map<ResourceId, ResourceId> wholes = new HashMap<>();
  private final Map<ResourceId, ResourceId> copied = new HashMap<>();

  /** The resources that can run on several nodes. */
  private final Set<ResourceId> spread = new HashSet<>();

  /** The members of each tag and template. */
  private final Map<ResourceId, List<ResourceId>> several;

  private int sets;

  ConstraintGraph(Definitions definitions) {
    definitions.resources().values().forEach(this::resource);
    several = definitions.collectiveNames();
    several.forEach((name, members) -> {
      for (String action : Constraint.ACTIONS) {
        around(name, members, action);
      }
    });
    definitions.constraints().forEach(this::constraint);
  }

  private void resource(ResourceDefinition resource) {
    ActionBoundary.order(resource, (before, after) -> earlier.edge(after, before));
    ResourceDefinition one = resource;
    if (resource instanceof Clone clone) {
      one = clone.child();
      copied.put(clone.id(), one.id());
      wholes.put(clone.id(), one.id());
      spread.add(one.id());
    }
    if (one instanceof Bundle bundle) {
      bundle.withParts().forEach(part -> spread.add(part.id()));
    }
    if (one instanceof Group group) {
      group.members().forEach(member -> wholes.put(member.id(), group.id()));
    }
  }

  /** The resource's group, or else the resource itself. A clone is identified by its child. */
  ResourceId whole(ResourceId resource) {
    return wholes.getOrDefault(resource, resource);
  }

  /** Whether the resource has instances on several nodes. */
  boolean isSpread(ResourceId resource) {
    return spread.contains(whole(resource));
  }

  /** Expands a tag or template to its members. Any other name refers to itself. */
  List<ResourceId> meantBy(ResourceId name) {
    return several.getOrDefault(name, List.of(name));
  }

  /** The nearest matching action time that cannot be later than {@code moment}. */
  Optional<ActionBoundary> before(ActionBoundary moment, Predicate<ActionBoundary> wanted) {
    return earlier.nearest(moment, wanted);
  }

  /**
   * A matching resource that must run on each node that runs {@code resource}. The result has a
   * role if the colocation is with that role.
   */
  Optional<Reference> beside(ResourceId resource, Predicate<Reference> wanted) {
    return company.nearest(anywhere(whole(resource)), wanted);
  }

  /** Whether either resource must run with the other. */
  boolean together(ResourceId one, ResourceId other) {
    return beside(one, anywhere(whole(other))::equals).isPresent()
        || beside(other, anywhere(whole(one))::equals).isPresent();
  }

  static Reference in(ResourceId whole, Role role) {
    return new Reference(whole, Optional.of(role), Optional.empty());
  }

  static Reference anywhere(ResourceId whole) {
    return new Reference(whole, Optional.empty(), Optional.empty());
  }

  /** An action of a tag or template begins before and ends after the actions of its members. */
  private void around(ResourceId name, List<ResourceId> members, String action) {
    for (ResourceId member : members) {
      earlier.edge(begin(member, action), begin(name, action));
      earlier.edge(end(name, action), end(member, action));
    }
  }

  ActionBoundary begin(ResourceId resource, String action) {
    return ActionBoundary.begin(copied.getOrDefault(resource, resource), action);
  }

  ActionBoundary end(ResourceId resource, String action) {
    return ActionBoundary.end(copied.getOrDefault(resource, resource), action);
  }

  private void constraint(Constraint constraint) {
    switch (constraint) {
      case Order order when order.kind() == OrderingKind.MANDATORY -> order(order);
      case OrderSets order when order.kind() == OrderingKind.MANDATORY -> order(order.sets());
      case Colocation together when together.score().isInfinite() && together.ofNodes() ->
          together(together);
      case ColocationSets together when together.score().isInfinite() -> together(together.sets());
      case Constraint other -> {}
    }
  }

  /** A symmetrical ordering also applies in reverse to the inverse actions. */
  private void order(Order order) {
    ResourceId first = order.first().resource();
    ResourceId then = order.then().resource();
    String one = order.first().action();
    String next = order.then().action();
    earlier.edge(begin(then, next), end(first, one));
    if (order.symmetrical().orElse(true)) {
      earlier.edge(begin(first, Constraint.inverse(one)), end(then, Constraint.inverse(next)));
    }
  }

  private void order(List<ResourceSet> inOrder) {
    Optional<ActionBoundary> last = Optional.empty();
    for (ResourceSet set : inOrder) {
      String action = set.action().orElse(START);
      ResourceId name = nameless();
      around(name, set.members(), action);
      for (int i = 1; set.sequential() && i < set.members().size(); i++) {
        earlier.edge(begin(set.members().get(i), action), end(set.members().get(i - 1), action));
      }
      last.ifPresent(moment -> earlier.edge(begin(name, action), moment));
      if (set.requireAll() || set.members().size() == 1) {
        last = Optional.of(end(name, action)); // Otherwise any one member is enough.
      }
    }
  }

  /** A synthetic ID. Its instance suffix cannot occur in a configured name. */
  private ResourceId nameless() {
    return new ResourceId("set").instance(sets++);
  }

  private void together(Colocation together) {
    ResourceId with = together.with().resource();
    for (ResourceId leader : meantBy(with)) {
      Reference there = place(leader, together.with().role());
      meantBy(together.dependent().resource())
          .forEach(one -> company.edge(anywhere(whole(one)), there));
    }
  }

  /** The direction does not matter here, because all members run on one node. */
  private void together(List<ResourceSet> all) {
    Reference node = anywhere(nameless());
    for (ResourceSet set : all) {
      for (ResourceId name : set.members()) {
        for (ResourceId member : meantBy(name)) {
          company.edge(anywhere(whole(member)), node);
          company.edge(node, place(member, set.role()));
        }
      }
    }
  }

  /** A colocation with a role implies a colocation with the resource. */
  private Reference place(ResourceId resource, Optional<Role> role) {
    Reference one = anywhere(whole(resource));
    Optional<Role> certain = role.filter(Role::ofPromotable);
    certain.ifPresent(r -> company.edge(in(one.resource(), r), one));
    return certain.map(r -> in(one.resource(), r)).orElse(one);
  }
}
