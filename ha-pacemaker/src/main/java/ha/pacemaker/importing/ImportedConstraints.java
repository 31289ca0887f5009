package ha.pacemaker.importing;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.ColocationSets;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Reference;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Constraint.Ticket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Imports constraints, and drops references to resources and nodes that do not exist. */
record ImportedConstraints(Notes notes, ImportedRules rules, Known known) {

  /**
   * The names that constraints may use.
   *
   * @param resources includes group members, clones and tags
   * @param promotable the promotable resources; tags are assumed to be promotable
   * @param devices the resources that became fence devices
   */
  record Known(
      Set<ResourceId> resources,
      Set<ResourceId> promotable,
      Set<NodeName> nodes,
      Set<ResourceId> devices) {}

  List<Constraint> take(List<Constraint> constraints) {
    List<Constraint> taken = new ArrayList<>();
    for (Constraint constraint : constraints) {
      Optional<? extends Constraint> here =
          switch (constraint) {
            case Location location -> location(location);
            case Colocation colocation -> colocation(colocation);
            case ColocationSets sets -> colocationSets(sets);
            case Order order -> order(order);
            case OrderSets sets -> orderSets(sets);
            case Ticket ticket -> ticket(ticket);
          };
      here.ifPresent(taken::add);
    }
    return taken;
  }

  /** Notes that the constraint is dropped, and returns empty. */
  private <T> Optional<T> leftOut(Constraint constraint, String why) {
    notes.leftOut(constraint.position(), "constraint " + constraint.id() + ": " + why);
    return Optional.empty();
  }

  private boolean has(Constraint constraint, ResourceId resource) {
    if (known.resources().contains(resource)) {
      return true;
    }
    leftOut(
        constraint,
        known.devices().contains(resource)
            ? "fence devices are not resources in ha, so constraints do not apply to them"
            : "there is no resource " + resource);
    return false;
  }

  /** Whether the resource can have that role. True if no role is given. */
  private boolean suits(ResourceId resource, Optional<Role> role) {
    boolean promoting = role.map(Role::ofPromotable).orElse(false);
    return !promoting || known.promotable().contains(resource);
  }

  private boolean suits(ResourceId resource, String action) {
    boolean promoting = action.equals("promote") || action.equals("demote");
    return !promoting || known.promotable().contains(resource);
  }

  // ---- location

  private Optional<Location> location(Location l) {
    Optional<Selector> selector = selector(l);
    Optional<Preference> preference = selector.flatMap(s -> preference(l));
    return preference.map(
        p -> new Location(l.id(), selector.get(), l.role(), p, l.discovery(), l.position()));
  }

  private Optional<Selector> selector(Location l) {
    return switch (l.resources()) {
      case Selector.Ids ids -> {
        List<ResourceId> here = ids.ids().stream().filter(id -> has(l, id)).toList();
        if (ids.ids().isEmpty()) {
          leftOut(l, "it does not refer to any resource");
        }
        List<ResourceId> suited = here.stream().filter(id -> suits(id, l.role())).toList();
        if (suited.size() < here.size()) {
          leftOut(l, "it applies to a role that its resource never has");
        }
        yield suited.isEmpty() ? Optional.empty() : Optional.of(new Selector.Ids(suited));
      }
      case Selector.Pattern pattern -> {
        try {
          Pattern.compile(pattern.expression());
          yield Optional.of(pattern);
        } catch (PatternSyntaxException e) {
          yield leftOut(
              l,
              "'"
                  + pattern.expression()
                  + "' is not a valid regular expression: "
                  + e.getDescription());
        }
      }
    };
  }

  /** Whether any resource of the location constraint can have the role. */
  private boolean suits(Location l, Optional<Role> role) {
    return !role.equals(Optional.of(Role.PROMOTED))
        || !(l.resources() instanceof Selector.Ids named)
        || named.ids().stream().anyMatch(id -> suits(id, role));
  }

  private Optional<Preference> preference(Location l) {
    return switch (l.preference()) {
      case Preference.OfNode of ->
          known.nodes().contains(of.node())
              ? Optional.of(of)
              : leftOut(l, "there is no node " + of.node());
      case Preference.ByRule by -> {
        List<Preference.ScoredRule> scored = new ArrayList<>();
        for (Preference.ScoredRule rule : by.rules()) {
          if (ImportedRules.neverHolds(rule.rule()) || !suits(l, rule.rule().role())) {
            notes.leftOut(
                l.position(),
                "constraint " + l.id() + ": Pacemaker ignores it for this role",
                "to make the constraint take effect, remove its role and import again");
            if (l.discovery() != Constraint.Discovery.EXCLUSIVE) {
              continue;
            }
          }
          String id = l.id() + "-rule-" + (scored.size() + 1);
          scored.add(
              new Preference.ScoredRule(
                  rules.clean(rule.rule(), id, l.position()), rule.score(), rule.scoreAttribute()));
        }
        if (by.rules().isEmpty()) {
          leftOut(l, "it has no node and no rule");
        }
        yield scored.isEmpty() ? Optional.empty() : Optional.of(new Preference.ByRule(scored));
      }
    };
  }

  // ---- colocation

  private Optional<Colocation> colocation(Colocation c) {
    if (!has(c, c.dependent().resource()) || !has(c, c.with().resource())) {
      return Optional.empty();
    }
    if (c.dependent().resource().equals(c.with().resource())) {
      return leftOut(c, c.with().resource() + " is on both sides of the constraint");
    }
    if (!suits(c.with().resource(), c.with().role())
        || !suits(c.dependent().resource(), c.dependent().role())) {
      return leftOut(
          c,
          "it applies to a role that one of its resources never has"
              + (c.score().isInfinite()
                  ? ", so " + c.dependent().resource() + " never ran with Pacemaker"
                  : ""));
    }
    if (c.score().value() == 0) {
      return leftOut(
          c,
          "it has no effect in Pacemaker: its score is 0, or both of its sides are tags or"
              + " templates");
    }
    return Optional.of(
        new Colocation(
            c.id(),
            plain(c.dependent()),
            plain(c.with()),
            c.score(),
            c.nodeAttribute().isEmpty() ? "#uname" : c.nodeAttribute(),
            c.influence(),
            c.position()));
  }

  private static Reference plain(Reference reference) {
    return new Reference(
        reference.resource(), reference.role(), reference.instance().filter(n -> n >= 0));
  }

  private Optional<ColocationSets> colocationSets(ColocationSets c) {
    List<ResourceSet> sets = sets(c, c.sets());
    return sets.isEmpty()
        ? Optional.empty()
        : Optional.of(new ColocationSets(c.id(), c.score(), sets, c.influence(), c.position()));
  }

  // ---- order

  private Optional<Order> order(Order o) {
    if (!has(o, o.first().resource()) || !has(o, o.then().resource())) {
      return Optional.empty();
    }
    if (o.first().equals(o.then())) {
      return leftOut(o, o.then().resource() + " is on both sides of the constraint");
    }
    for (ActionReference end : List.of(o.first(), o.then())) {
      if (!Constraint.ACTIONS.contains(end.action())) {
        return leftOut(
            o, "'" + end.action() + "' is not an action that an order constraint can use");
      }
      if (!suits(end.resource(), end.action())) {
        return leftOut(
            o, end.resource() + " is not promotable, so " + end.action() + " never happens");
      }
    }
    return Optional.of(o);
  }

  private Optional<OrderSets> orderSets(OrderSets o) {
    List<ResourceSet> sets = sets(o, o.sets());
    return sets.isEmpty()
        ? Optional.empty()
        : Optional.of(new OrderSets(o.id(), o.kind(), o.symmetrical(), sets, o.position()));
  }

  /** The members of a set that exist and support its role and action. */
  private List<ResourceId> members(Constraint constraint, ResourceSet set) {
    List<ResourceId> suited = new ArrayList<>();
    for (ResourceId member : set.members()) {
      if (!has(constraint, member)) {
        continue;
      }
      if (suits(member, set.role()) && set.action().map(a -> suits(member, a)).orElse(true)) {
        suited.add(member);
      } else {
        leftOut(constraint, member + " is not promotable, so it is removed from the set");
      }
    }
    return suited;
  }

  private List<ResourceSet> sets(Constraint constraint, List<ResourceSet> sets) {
    List<ResourceSet> taken = new ArrayList<>();
    for (ResourceSet set : sets) {
      List<ResourceId> members = members(constraint, set);
      if (members.isEmpty()) {
        continue;
      }
      taken.add(
          new ResourceSet(
              constraint.id() + "-set-" + (taken.size() + 1),
              members,
              set.sequential(),
              set.requireAll(),
              set.role(),
              set.action().filter(Constraint.ACTIONS::contains),
              set.score(),
              set.kind(),
              set.listedOrder()));
    }
    if (taken.isEmpty()) {
      leftOut(constraint, "no resources remain in the constraint");
    }
    return taken;
  }

  // ---- ticket

  private Optional<Ticket> ticket(Ticket t) {
    List<ResourceSet> sets =
        sets(t, t.resources()).stream()
            .map(set -> ResourceSet.plain(set.id(), set.members(), set.role()))
            .toList();
    return sets.isEmpty()
        ? Optional.empty()
        : Optional.of(new Ticket(t.id(), t.ticket(), sets, t.lossPolicy(), t.position()));
  }
}
