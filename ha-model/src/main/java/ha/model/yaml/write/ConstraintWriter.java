package ha.model.yaml.write;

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
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.key.Spelling;
import ha.model.yaml.read.ConstraintReader;
import ha.model.yaml.read.LocationReader;
import ha.model.yaml.read.SetReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes constraints. */
final class ConstraintWriter {
  /** The names that a constraint can refer to. */
  private final Set<String> targets;

  /** The number of uses of each ID. An ID that is used more than once cannot be omitted. */
  private final Map<String, Integer> ids = new HashMap<>();

  ConstraintWriter(Definitions definitions) {
    targets = new HashSet<>(definitions.tags().keySet());
    definitions.sets().forEach(set -> count(set.id()));
    definitions.rules().forEach(rule -> rule.withParts().forEach(part -> count(part.id())));
    for (ResourceDefinition resource : definitions.resources().values()) {
      resource.withParts().forEach(part -> targets.add(part.id().value()));
    }
    for (Primitive primitive : definitions.primitives()) {
      primitive.fromTemplate().ifPresent(targets::add);
      primitive.operations().forEach(operation -> count(operation.id()));
    }
    for (Constraint constraint : definitions.constraints()) {
      count(constraint.id());
      constraint.sets().forEach(set -> count(set.id()));
    }
  }

  private void count(String id) {
    ids.merge(id, 1, Integer::sum);
  }

  List<Object> all(List<Constraint> constraints) {
    List<List<Constraint>> entries = new ArrayList<>();
    for (Constraint constraint : constraints) {
      if (entries.isEmpty() || !continues(entries.getLast().getLast(), constraint)) {
        entries.add(new ArrayList<>());
      }
      entries.getLast().add(constraint);
    }
    return entries.stream().<Object>map(this::entry).toList();
  }

  private Map<String, Object> entry(List<Constraint> chain) {
    return switch (chain.getFirst()) {
      case Location location -> location(location);
      case Colocation colocation -> colocation(colocation);
      case ColocationSets sets -> colocationSets(sets);
      case Order order -> chain(order, chain);
      case OrderSets sets -> orderSets(sets);
      case Ticket ticket -> ticket(ticket);
    };
  }

  /** The ID to write, or empty if the reader would generate the same one. */
  private Optional<String> id(String id, String standard) {
    return Optional.of(id).filter(i -> !i.equals(standard) || ids.getOrDefault(i, 0) > 1);
  }

  /** Whether both are orders that can be written as one chain. */
  private boolean continues(Constraint one, Constraint other) {
    return one instanceof Order before
        && other instanceof Order next
        && id(before).isEmpty()
        && id(next).isEmpty()
        && next.first().equals(before.then())
        && next.kind() == before.kind()
        && next.symmetrical().equals(before.symmetrical())
        && next.requireAll().equals(before.requireAll());
  }

  private Optional<String> id(Order order) {
    return id(order.id(), ConstraintReader.orderId(order.first(), order.then()));
  }

  private Map<String, Object> chain(Order order, List<Constraint> chain) {
    List<Object> places = new ArrayList<>(List.of(action(order.first())));
    chain.forEach(link -> places.add(action(((Order) link).then())));
    return new MappingWriter("order")
        .put("order", places)
        .put("id", id(order))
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
    return new MappingWriter("reference")
        .put("resource", resource)
        .put(key, suffix)
        .put("instance", instance)
        .map();
  }

  private Map<String, Object> colocation(Colocation colocation) {
    boolean apart = colocation.score().compareTo(Score.ZERO) < 0;
    String key = apart ? "apart" : "together";
    String usual = ConstraintReader.colocationId(key, colocation.dependent(), colocation.with());
    return new MappingWriter(key)
        .put(key, List.of(place(colocation.dependent()), place(colocation.with())))
        .put("id", id(colocation.id(), usual))
        .put("score", apart ? colocation.score().negated() : colocation.score())
        .put("node-attribute", colocation.nodeAttribute())
        .put("influence", colocation.influence())
        .map();
  }

  private static Map<String, Object> colocationSets(ColocationSets sets) {
    return new MappingWriter("together-sets")
        .put("together-sets", sets(sets.sets(), sets.id()))
        .put("id", sets.id())
        .put("score", sets.score())
        .put("influence", sets.influence())
        .map();
  }

  private static Map<String, Object> orderSets(OrderSets sets) {
    return new MappingWriter("order-sets")
        .put("order-sets", sets(sets.sets(), sets.id()))
        .put("id", sets.id())
        .put("kind", sets.kind())
        .put("symmetrical", sets.symmetrical())
        .map();
  }

  private static List<Object> sets(List<ResourceSet> sets, String constraint) {
    List<Object> list = new ArrayList<>();
    for (ResourceSet set : sets) {

      list.add(
          new MappingWriter("resource set")
              .put("id", set.id(), SetReader.standardId(constraint, list.size()))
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
    return new MappingWriter("ticket")
        .put("ticket", ticket.ticket())
        .put("id", ticket.id())
        .put(
            plain.isPresent() ? "resources" : "sets",
            plain.orElseGet(() -> sets(ticket.resources(), ticket.id())))
        .put("loss-policy", ticket.lossPolicy())
        .map();
  }

  /** The sets as one list of resources with their roles, if that loses no information. */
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
    MappingWriter written =
        new MappingWriter("location")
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
          new MappingWriter("scored rule")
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
