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

/**
 * What a resource must come after, and with whom it must run: by groups and by constraints that
 * hold without exception, directly or through other resources.
 */
final class ConstraintGraph {
  /** From each moment to those that are over by then. */
  private final Digraph<ActionTime> earlier = new Digraph<>();

  /** From each resource to those that are where it is. */
  private final Digraph<Reference> company = new Digraph<>();

  private final Map<ResourceId, ResourceId> wholes = new HashMap<>();
  private final Map<ResourceId, ResourceId> copied = new HashMap<>();

  /** What may run on several nodes. */
  private final Set<ResourceId> spread = new HashSet<>();

  /** What tags and templates stand for. */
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
    ActionTime.order(resource, (before, after) -> earlier.edge(after, before));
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

  /** What moves as one with it: its group, or itself; a clone by the name of what it copies. */
  ResourceId whole(ResourceId resource) {
    return wholes.getOrDefault(resource, resource);
  }

  /** Whether it has copies on several nodes. */
  boolean isSpread(ResourceId resource) {
    return spread.contains(whole(resource));
  }

  /** The resources that a name in a constraint stands for: itself, or all of a tag or template. */
  List<ResourceId> meantBy(ResourceId name) {
    return several.getOrDefault(name, List.of(name));
  }

  /** The last thing of a kind that is certain to be over by then. */
  Optional<ActionTime> before(ActionTime moment, Predicate<ActionTime> wanted) {
    return earlier.nearest(moment, wanted);
  }

  /**
   * One of a kind that is certain to be on each node on which the resource is; with a role where it
   * is that copy.
   */
  Optional<Reference> beside(ResourceId resource, Predicate<Reference> wanted) {
    return company.nearest(anywhere(whole(resource)), wanted);
  }

  /** Whether the one is wherever the other is. */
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

  /** The moments of a name begin before and end after those of what it stands for. */
  private void around(ResourceId name, List<ResourceId> members, String action) {
    for (ResourceId member : members) {
      earlier.edge(begin(member, action), begin(name, action));
      earlier.edge(end(name, action), end(member, action));
    }
  }

  ActionTime begin(ResourceId resource, String action) {
    return ActionTime.begin(copied.getOrDefault(resource, resource), action);
  }

  ActionTime end(ResourceId resource, String action) {
    return ActionTime.end(copied.getOrDefault(resource, resource), action);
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

  /** Stopped in reverse: who stops first starts last. */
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
    Optional<ActionTime> last = Optional.empty();
    for (ResourceSet set : inOrder) {
      String action = set.action().orElse(START);
      ResourceId name = nameless();
      around(name, set.members(), action);
      for (int i = 1; set.sequential() && i < set.members().size(); i++) {
        earlier.edge(begin(set.members().get(i), action), end(set.members().get(i - 1), action));
      }
      last.ifPresent(moment -> earlier.edge(begin(name, action), moment));
      if (set.requireAll() || set.members().size() == 1) {
        last = Optional.of(end(name, action)); // Else it goes on after any of them.
      }
    }
  }

  /** No resource has a name that ends like this one. */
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

  /** Who follows whom does not matter here: all of them are on one node. */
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

  /** Where a copy in that role is, there is a copy. */
  private Reference place(ResourceId resource, Optional<Role> role) {
    Reference one = anywhere(whole(resource));
    Optional<Role> certain = role.filter(Role::ofPromotable);
    certain.ifPresent(r -> company.edge(in(one.resource(), r), one));
    return certain.map(r -> in(one.resource(), r)).orElse(one);
  }
}
