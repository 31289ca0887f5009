package ha.model.yaml.read;

import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.Colocation;
import ha.model.definition.Constraint.LossPolicy;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Spelling;
import ha.model.yaml.read.References.Suffix;
import ha.model.yaml.read.References.Target;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the elements of {@code constraints:} into a list. */
public record ConstraintReader(ReadContext context, List<Constraint> constraints) {
  public static final String START = "start";

  private static final List<String> KINDS =
      List.of("order", "together", "apart", "location", "ticket", "order-sets", "together-sets");

  void read(Yaml value) {
    context.mapping(value, "a constraint", "- order: [disk, web]").ifPresent(this::constraint);
  }

  private void constraint(Yaml.Mapping mapping) {
    List<String> kinds = KINDS.stream().filter(mapping::has).toList();
    if (kinds.size() != 1) {
      wrongKind(mapping, kinds);
      return;
    }
    String kind = kinds.getFirst();
    Fields fields = context.fields(mapping, "a constraint", DefinitionKeys.of(kind));
    switch (kind) {
      case "order" -> order(fields);
      case "together" -> together(fields);
      case "apart" -> apart(fields);
      case "location" -> new LocationReader(context).read(fields).ifPresent(constraints::add);
      case "ticket" -> ticket(fields);
      case "order-sets" -> orderSets(fields);
      default -> togetherSets(fields);
    }
  }

  /** Suggests a correction for a misspelled key that selects the type of a mapping. */
  static Optional<String> meant(Yaml mapping, List<String> kinds) {
    return mapping.entries().stream()
        .map(entry -> Spelling.meant(entry.key(), kinds))
        .filter(advice -> !advice.isEmpty())
        .findFirst();
  }

  private void wrongKind(Yaml.Mapping mapping, List<String> kinds) {

    boolean none = kinds.isEmpty();
    context.findings.error(
        none ? FindingCode.CONFIG_MISSING_KEY : FindingCode.CONFIG_CONFLICTING_KEYS,
        mapping.entries().isEmpty() ? mapping.position() : mapping.entries().getFirst().position(),
        none
            ? "unknown type of constraint"
            : "a constraint has both '" + kinds.get(0) + "' and '" + kinds.get(1) + "'",
        "one of the keys " + String.join(", ", KINDS),
        none ? meant(mapping, KINDS).orElse("") : "write them as two constraints");
  }

  /** The targets of a chain. Each position has one target or several equivalent ones. */
  private List<List<Target>> places(Fields fields, String key, Suffix suffix) {
    Optional<Yaml.Sequence> list = fields.sequence(key);
    if (list.isEmpty()) {
      return List.of();
    }
    List<Yaml> items = list.get().items();
    if (items.size() < 2) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          list.get().position(),
          key + " lists " + (items.isEmpty() ? "no resources" : "only one resource"),
          "at least two resources",
          "use the form " + key + ": [disk, web]");
    }
    return items.stream().map(item -> new References(context).all(item, suffix)).toList();
  }

  private record Pair(Target first, Target second) {}

  /** Pairs each target with each target at the next position. */
  private static List<Pair> neighbours(List<List<Target>> places) {
    List<Pair> pairs = new ArrayList<>();
    for (int i = 1; i < places.size(); i++) {
      for (Target before : places.get(i - 1)) {
        for (Target after : places.get(i)) {
          pairs.add(new Pair(before, after));
        }
      }
    }
    return pairs;
  }

  /** The ID of one of the constraints that an entry expands to. */
  private String id(Fields fields, Optional<String> written, int number, int of, String base) {
    return written
        .map(id -> of == 1 ? id : id + "-" + (number + 1))
        .orElseGet(() -> context.ids.unique(base, fields.position()));
  }

  private void order(Fields fields) {
    List<Pair> pairs = neighbours(places(fields, "order", Suffix.ACTION));
    Optional<String> written = fields.writtenId();
    OrderingKind kind = fields.word("kind", OrderingKind.class);
    Optional<Boolean> symmetrical = fields.givenFlag("symmetrical");
    Optional<Boolean> requireAll = fields.givenFlag("require-all");
    for (int i = 0; i < pairs.size(); i++) {
      Target second = pairs.get(i).second();
      ActionReference first = action(pairs.get(i).first());
      ActionReference then = action(second);
      if (sameTwice(second, first.equals(then))) {
        continue;
      }
      String id = id(fields, written, i, pairs.size(), orderId(first, then));
      constraints.add(new Order(id, first, then, kind, symmetrical, requireAll, second.position()));
    }
  }

  private boolean sameTwice(Target second, boolean same) {
    if (same) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          second.position(),
          "the constraint links '" + second.resource() + "' to itself",
          "two different resources",
          "remove one of them");
    }
    return same;
  }

  private static ActionReference action(Target target) {
    return new ActionReference(target.resource(), target.suffix().orElse(START), target.instance());
  }

  public static String orderId(ActionReference first, ActionReference then) {
    return "order-" + label(first) + "-" + label(then);
  }

  private static String label(ActionReference reference) {
    String action = reference.action().equals(START) ? "" : "." + reference.action();
    return reference.resource() + action;
  }

  public static String colocationId(
      String key, Constraint.Reference dependent, Constraint.Reference with) {
    return key + "-" + label(dependent) + "-" + label(with);
  }

  private static String label(Constraint.Reference reference) {
    return reference.resource() + reference.role().map(role -> "." + Spelling.of(role)).orElse("");
  }

  private void together(Fields fields) {
    List<Pair> pairs = neighbours(places(fields, "together", Suffix.ROLE));
    Score score = fields.score("score");
    if (score.compareTo(Score.ZERO) < 0) {
      fields.wrong("score", "a score of 0 or more", "write 'apart' instead of 'together'");
    }
    pairs(fields, "together", pairs, score);
  }

  private void apart(Fields fields) {
    List<Target> all = places(fields, "apart", Suffix.ROLE).stream().flatMap(List::stream).toList();
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      for (int j = i + 1; j < all.size(); j++) {
        pairs.add(new Pair(all.get(i), all.get(j)));
      }
    }
    Score score = fields.score("score");
    if (score.compareTo(Score.ZERO) <= 0) {
      fields.wrong(
          "score",
          "a score greater than 0; a higher score is a stronger preference for running the"
              + " resources on different nodes",
          "");
    }
    crowded(fields, all);
    pairs(fields, "apart", pairs, score.negated());
  }

  private void crowded(Fields fields, List<Target> all) {
    int nodes = context.names.nodes.size();
    if (nodes > 0 && all.size() > nodes && !fields.has("score")) {
      context.findings.warning(
          FindingCode.CONFIG_NO_ALLOWED_NODE,
          all.getFirst().position(),
          all.size()
              + " resources must run on different nodes, but there are only "
              + nodes
              + " nodes, so at least one resource can never run",
          "no more resources than nodes",
          "add 'score: 1000' to keep the resources on different nodes only when possible");
    }
  }

  private void pairs(Fields fields, String key, List<Pair> pairs, Score score) {
    Optional<String> written = fields.writtenId();
    String attribute = fields.text("node-attribute");
    Optional<Boolean> influence = fields.givenFlag("influence");
    for (int i = 0; i < pairs.size(); i++) {
      Target second = pairs.get(i).second();
      Constraint.Reference dependent = place(pairs.get(i).first());
      Constraint.Reference with = place(second);
      if (sameTwice(second, dependent.resource().equals(with.resource()))) {
        continue;
      }
      String id = id(fields, written, i, pairs.size(), colocationId(key, dependent, with));
      constraints.add(
          new Colocation(id, dependent, with, score, attribute, influence, second.position()));
    }
  }

  private static Constraint.Reference place(Target target) {
    return new Constraint.Reference(target.resource(), target.role(), target.instance());
  }

  private void ticket(Fields fields) {
    Optional<String> ticket = fields.given("ticket");
    String id = fields.uniqueId("ticket-" + DefinedNames.repaired(ticket.orElse("")));
    List<ResourceSet> resources = new SetReader(context).either(fields, id);
    LossPolicy policy = fields.word("loss-policy", LossPolicy.class);
    ticket.ifPresent(name ->
        constraints.add(new Constraint.Ticket(id, name, resources, policy, fields.position())));
  }

  private void orderSets(Fields fields) {
    String id = fields.uniqueId("order-sets");
    constraints.add(
        new Constraint.OrderSets(
            id,
            fields.word("kind", OrderingKind.class),
            fields.givenFlag("symmetrical"),
            new SetReader(context).sets(fields, "order-sets", id),
            fields.position()));
  }

  private void togetherSets(Fields fields) {
    String id = fields.uniqueId("together-sets");
    constraints.add(
        new Constraint.ColocationSets(
            id,
            fields.score("score"),
            new SetReader(context).sets(fields, "together-sets", id),
            fields.givenFlag("influence"),
            fields.position()));
  }
}
