package ha.model.yaml;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.ColocationSets;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.Constraint.Ticket;
import ha.model.key.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Spells constraints. */
final class ConstraintWriter {
  private final Set<String> targets;
  private final Set<String> ambiguousIds;

  /**
   * A writer.
   *
   * @param targets names that references may mean
   * @param ambiguousIds ids that several things have, so that none may be left out
   */
  ConstraintWriter(Set<String> targets, Set<String> ambiguousIds) {
    this.targets = targets;
    this.ambiguousIds = ambiguousIds;
  }

  List<Object> all(List<Constraint> constraints) {
    List<Object> list = new ArrayList<>();
    for (int i = 0; i < constraints.size(); i++) {
      if (constraints.get(i) instanceof Order order) {
        int end = chainEnd(constraints, i);
        list.add(chain(order, constraints.subList(i + 1, end)));
        i = end - 1;
      } else {
        list.add(one(constraints.get(i)));
      }
    }
    return list;
  }

  private Map<String, Object> one(Constraint constraint) {
    return switch (constraint) {
      case Location location -> location(location);
      case Colocation colocation -> colocation(colocation);
      case ColocationSets sets -> colocationSets(sets);
      case Order order -> chain(order, List.of());
      case OrderSets sets -> orderSets(sets);
      case Ticket ticket -> ticket(ticket);
    };
  }

  /** The id to be written, if it is not the one that is made up. */
  private Optional<String> id(String id, String standard) {
    return Optional.of(id).filter(i -> !i.equals(standard) || ambiguousIds.contains(i));
  }

  /** Index after the last order that continues the one at {@code start}. */
  private int chainEnd(List<Constraint> constraints, int start) {
    int end = start + 1;
    while (end < constraints.size()
        && constraints.get(end - 1) instanceof Order before
        && constraints.get(end) instanceof Order next
        && plainId(before)
        && plainId(next)
        && next.first().equals(before.then())
        && next.kind() == before.kind()
        && next.symmetrical().equals(before.symmetrical())
        && next.requireAll().equals(before.requireAll())) {
      end++;
    }
    return end;
  }

  private boolean plainId(Order order) {
    return order.id().equals(ConstraintReader.orderId(order.first(), order.then()))
        && !ambiguousIds.contains(order.id());
  }

  private Map<String, Object> chain(Order order, List<Constraint> more) {
    List<Object> places = new ArrayList<>(List.of(action(order.first()), action(order.then())));
    for (Constraint next : more) {
      if (next instanceof Order following) {
        places.add(action(following.then()));
      }
    }
    return new Written("order")
        .put("order", places)
        .put("id", id(order.id(), ConstraintReader.orderId(order.first(), order.then())))
        .put("kind", order.kind())
        .put("symmetrical", order.symmetrical())
        .put("require-all", order.requireAll())
        .map();
  }

  private Object action(ActionReference reference) {
    Optional<String> action =
        Optional.of(reference.action()).filter(a -> !a.equals(ConstraintReader.START));
    return reference(reference.resource(), "action", action, reference.instance());
  }

  private Object place(Constraint.Reference reference) {
    return reference(
        reference.resource(), "role", reference.role().map(Spelling::of), reference.instance());
  }

  private Object reference(
      ResourceId resource, String key, Optional<String> suffix, Optional<Integer> instance) {
    String text = resource + suffix.map(word -> "." + word).orElse("");
    if (instance.isEmpty() && (suffix.isEmpty() || !targets.contains(text))) {
      return text;
    }
    return new Written("reference")
        .put("resource", resource)
        .put(key, suffix)
        .put("instance", instance)
        .map();
  }

  private Map<String, Object> colocation(Colocation colocation) {
    boolean apart = colocation.score().compareTo(Score.ZERO) < 0;
    String key = apart ? "apart" : "together";
    String usual = ConstraintReader.colocationId(key, colocation.dependent(), colocation.with());
    return new Written(key)
        .put(key, List.of(place(colocation.dependent()), place(colocation.with())))
        .put("id", id(colocation.id(), usual))
        .put("score", apart ? colocation.score().negated() : colocation.score())
        .put("node-attribute", colocation.nodeAttribute())
        .put("influence", colocation.influence())
        .map();
  }

  private static Map<String, Object> colocationSets(ColocationSets sets) {
    return new Written("together-sets")
        .put("together-sets", sets(sets.sets(), sets.id()))
        .put("id", sets.id())
        .put("score", sets.score())
        .put("influence", sets.influence())
        .map();
  }

  private static Map<String, Object> orderSets(OrderSets sets) {
    return new Written("order-sets")
        .put("order-sets", sets(sets.sets(), sets.id()))
        .put("id", sets.id())
        .put("kind", sets.kind())
        .put("symmetrical", sets.symmetrical())
        .map();
  }

  private static List<Object> sets(List<ResourceSet> sets, String constraint) {
    List<Object> list = new ArrayList<>();
    for (ResourceSet set : sets) {
      String standard = SetReader.standardId(constraint, list.size());
      list.add(
          new Written("resource set")
              .put("id", Optional.of(set.id()).filter(id -> !id.equals(standard)))
              .put("resources", set.members())
              .put("role", set.role())
              .put("action", set.action())
              .put("score", set.score())
              .put("kind", set.kind())
              .put("sequential", set.sequential())
              .put("require-all", set.requireAll())
              .put("listed-order", set.listedOrder())
              .map());
    }
    return list;
  }

  private Map<String, Object> ticket(Ticket ticket) {
    Optional<List<Object>> plain = plain(ticket.resources(), ticket.id());
    return new Written("ticket")
        .put("ticket", ticket.ticket())
        .put("id", ticket.id())
        .put(
            plain.isPresent() ? "resources" : "sets",
            plain.orElseGet(() -> sets(ticket.resources(), ticket.id())))
        .put("loss-policy", ticket.lossPolicy())
        .map();
  }

  /** The sets as one list of resources with their roles, if that says all. */
  private Optional<List<Object>> plain(List<ResourceSet> sets, String constraint) {
    List<Object> references = new ArrayList<>();
    Optional<Optional<Role>> before = Optional.empty();
    for (int i = 0; i < sets.size(); i++) {
      ResourceSet set = sets.get(i);
      String id = SetReader.standardId(constraint, i);
      boolean joins = before.filter(role -> role.equals(set.role())).isPresent();
      if (joins
          || set.members().isEmpty()
          || !set.equals(ResourceSet.plain(id, set.members(), set.role()))) {
        return Optional.empty();
      }
      before = Optional.of(set.role());
      for (ResourceId member : set.members()) {
        references.add(reference(member, "role", set.role().map(Spelling::of), Optional.empty()));
      }
    }
    return Optional.of(references);
  }

  private Map<String, Object> location(Location location) {
    Written written =
        new Written("location")
            .put("location", selector(location.resources()))
            .put("id", id(location.id(), LocationReader.standardId(location.resources())))
            .put("role", location.role());
    switch (location.preference()) {
      case Preference.OfNode of -> written.put("node", of.node()).put("score", of.score());
      case Preference.ByRule by -> {
        List<Map<String, Object>> rules = scored(by.rules(), location.id());
        if (rules.size() == 1) {
          rules.getFirst().forEach(written::put);
        } else {
          written.put("rules", rules);
        }
      }
    }
    return written.put("discovery", location.discovery()).map();
  }

  private static List<Map<String, Object>> scored(
      List<Preference.ScoredRule> rules, String constraint) {
    List<Map<String, Object>> list = new ArrayList<>();
    for (Preference.ScoredRule scored : rules) {
      String standard = LocationReader.ruleId(constraint, list.size());
      boolean needless = scored.scoreAttribute().isPresent() && scored.score().equals(Score.ZERO);
      list.add(
          new Written("scored rule")
              .put("rule", RuleWriter.rule(scored.rule(), standard))
              .put("score-attribute", scored.scoreAttribute())
              .put("score", Optional.of(scored.score()).filter(score -> !needless))
              .map());
    }
    return list;
  }

  private static Object selector(Selector selector) {
    return switch (selector) {
      case Selector.Ids ids when ids.ids().size() == 1 -> ids.ids().getFirst().value();
      case Selector.Ids ids -> ids.ids().stream().map(ResourceId::value).toList();
      case Selector.Pattern pattern ->
          Map.of(pattern.negated() ? "not-matching" : "matching", pattern.expression());
    };
  }
}
