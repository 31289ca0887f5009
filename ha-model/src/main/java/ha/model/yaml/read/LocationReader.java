package ha.model.yaml.read;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Discovery;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Constraint.Preference.ScoredRule;
import ha.model.definition.Constraint.Selector;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Rule;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the constraint {@code location}. */
public record LocationReader(ReadContext context) {
  private static final Keys PATTERN = DefinitionKeys.of("pattern");
  private static final Keys SCORED = DefinitionKeys.of("scored rule");

  Optional<Constraint> read(Fields fields) {
    Yaml value = fields.take("location").orElseThrow();
    Optional<Selector> selector = selector(value);
    String id = fields.uniqueId(selector.map(LocationReader::standardId).orElse("location"));
    Optional<Role> role = fields.givenWord("role", Role.class);
    if (role.isPresent() && selector.isPresent() && selector.get() instanceof Selector.Ids ids) {
      for (ResourceId named : ids.ids()) {
        new References(context).suits(named.value(), Spelling.of(role.get()), value.position());
      }
    }
    Discovery discovery = fields.word("discovery", Discovery.class);
    Optional<Preference> preference = preference(fields, id);
    return selector.flatMap(
        s -> preference.map(p -> new Location(id, s, role, p, discovery, fields.position())));
  }

  /** The default ID of a location constraint. */
  public static String standardId(Selector selector) {
    return switch (selector) {
      case Selector.Ids ids ->
          ids.ids().isEmpty() ? "location" : "location-" + ids.ids().getFirst();
      case Selector.Pattern pattern -> "location-pattern";
    };
  }

  private Optional<Selector> selector(Yaml value) {
    return value instanceof Yaml.Mapping mapping
        ? pattern(mapping)
        : Optional.of(new Selector.Ids(new References(context).names(value)));
  }

  private Optional<Selector> pattern(Yaml.Mapping mapping) {
    Fields fields = context.fields(mapping, "location", PATTERN);
    boolean not = fields.has("not-matching");
    if (fields.has("matching") == not) {
      context.wrong(
          mapping,
          "location",
          "a resource, a list of resources, '{matching: …}' or '{not-matching: …}'",
          "use the form 'location: web'");
      return Optional.empty();
    }
    return fields
        .given(not ? "not-matching" : "matching")
        .map(text -> new Selector.Pattern(text, not));
  }

  private Optional<Preference> preference(Fields fields, String id) {
    Optional<Yaml> node = fields.take("node");
    Optional<Yaml> rule = fields.take("rule");
    Optional<Yaml> several = fields.take("rules");
    long given = List.of(node, rule, several).stream().filter(Optional::isPresent).count();
    if (given != 1) {
      fields.error(
          given == 0 ? FindingCode.CONFIG_MISSING_KEY : FindingCode.CONFIG_CONFLICTING_KEYS,
          given == 0
              ? "a location constraint selects no nodes"
              : "a location constraint has more than one of the keys 'node', 'rule' and 'rules'",
          "one of the keys 'node', 'rule' or 'rules'",
          "use the form '{location: web, node: alice, score: 50}'");
      return Optional.empty();
    }
    if (node.isPresent()) {
      refuse(fields, "node", List.of("score-attribute"));
      Optional<NodeName> name = context.node(node.get());
      Optional<Score> score = neededScore(fields);
      return name.flatMap(n -> score.map(s -> new Preference.OfNode(n, s)));
    }
    if (rule.isPresent()) {
      return scored(fields, rule.get(), ruleId(id, 0))
          .map(only -> new Preference.ByRule(List.of(only)));
    }
    refuse(fields, "rules", List.of("score", "score-attribute"));
    return Optional.of(new Preference.ByRule(rules(fields, id)));
  }

  /** Reports keys that conflict with the key {@code beside}. */
  private static void refuse(Fields fields, String beside, List<String> keys) {
    for (String key : keys) {
      fields.refuse(
          FindingCode.CONFIG_CONFLICTING_KEYS,
          key,
          "'" + key + "' cannot be used together with '" + beside + "'",
          "",
          "remove it");
    }
  }

  /** The default ID of a location constraint's rule. */
  public static String ruleId(String constraint, int index) {
    return constraint + "-rule-" + (index + 1);
  }

  private Optional<Score> neededScore(Fields fields) {
    if (!fields.has("score")) {
      fields.error(
          FindingCode.CONFIG_MISSING_KEY,
          fields.owner() + " is missing the required key 'score'",
          "",
          "add 'score: 100'");
    }
    return fields.given("score").map(Score::parse);
  }

  private Optional<ScoredRule> scored(Fields fields, Yaml rule, String id) {
    Optional<String> attribute = fields.given("score-attribute");
    fields.take("score-attribute").ifPresent(context.uses::addAttribute);
    Optional<Score> score =
        attribute.isPresent() && !fields.has("score")
            ? Optional.of(Score.ZERO)
            : neededScore(fields);
    Optional<Rule> read = new RuleReader(context).read(rule, id);
    return read.flatMap(r -> score.map(s -> new ScoredRule(r, s, attribute)));
  }

  private List<ScoredRule> rules(Fields location, String id) {
    List<ScoredRule> found = new ArrayList<>();
    for (Yaml item : location.items("rules")) {
      context
          .fields(item, "a scored rule", SCORED)
          .flatMap(fields ->
              fields.take("rule").flatMap(rule -> scored(fields, rule, ruleId(id, found.size()))))
          .ifPresent(found::add);
    }
    return found;
  }
}
