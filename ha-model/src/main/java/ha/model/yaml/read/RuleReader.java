package ha.model.yaml.read;

import ha.model.Durations;
import ha.model.Role;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Comparison;
import ha.model.definition.Rule.Expression;
import ha.model.key.Keys;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads rules: one expression, or several under {@code all} or {@code any}. */
public record RuleReader(ReadContext context) {
  private static final List<String> KINDS =
      List.of("attribute", "date", "calendar", "window", "agent", "operation", "all", "any");
  private static final Keys RULE = DefinitionKeys.of("rule");
  private static final Keys DATE = DefinitionKeys.of("date");
  private static final Keys SPAN = DefinitionKeys.of("calendar duration");
  private static final Keys CALENDAR = DefinitionKeys.of("calendar");
  private static final Keys WINDOW = DefinitionKeys.of("window");
  private static final Keys AGENT = DefinitionKeys.of("agent condition");

  private static final String UTC = "UTC";

  /** The key that stands for a comparison with a value. */
  public static String key(Comparison comparison) {
    return switch (comparison) {
      case LESS -> "less";
      case LESS_OR_EQUAL -> "at-most";
      case GREATER -> "more";
      case GREATER_OR_EQUAL -> "at-least";
      case EQUAL -> "is";
      case NOT_EQUAL -> "is-not";
      case DEFINED, NOT_DEFINED -> "defined";
    };
  }

  Optional<Rule> read(Yaml value, String standardId) {
    return context
        .mapping(value, "rule", "rule: " + RULE.example())
        .flatMap(mapping -> rule(mapping, "a rule", standardId));
  }

  private Optional<Rule> rule(Yaml.Mapping mapping, String owner, String standardId) {
    Optional<String> kind = kind(mapping);
    if (kind.isEmpty()) {
      return Optional.empty();
    }
    Fields fields = context.fields(mapping, owner, RULE.and(keys(kind.get())));
    String id = fields.id(standardId);
    Optional<Role> role = fields.givenWord("role", Role.class);
    List<Expression> expressions =
        joins(kind.get())
            ? several(fields, kind.get(), id)
            : expression(fields, kind.get()).map(List::of).orElse(List.of());
    Rule.Combine combine = kind.get().equals("any") ? Rule.Combine.OR : Rule.Combine.AND;
    return expressions.isEmpty()
        ? Optional.empty()
        : Optional.of(new Rule(id, combine, expressions, role));
  }

  private static Keys keys(String kind) {
    return DefinitionKeys.of("rule " + kind);
  }

  private static boolean joins(String kind) {
    return kind.equals("all") || kind.equals("any");
  }

  private List<Expression> several(Fields fields, String key, String id) {
    List<Yaml> items = fields.items(key);
    if (items.isEmpty() && fields.take(key).orElseThrow() instanceof Yaml.Sequence none) {
      context.wrong(none, key, "at least one condition", "remove the rule");
    }
    List<Expression> expressions = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String nestedId = nestedId(id, i);
      context
          .mapping(items.get(i), "a condition", RULE.example())
          .flatMap(mapping -> nestedOrOne(mapping, nestedId))
          .ifPresent(expressions::add);
    }
    return expressions;
  }

  /** The default ID of a nested rule. */
  public static String nestedId(String ruleId, int index) {
    return ruleId + "-" + (index + 1);
  }

  /** Reads a nested rule, or a single condition, which has no ID or role. */
  private Optional<Expression> nestedOrOne(Yaml.Mapping mapping, String nestedId) {
    Optional<String> kind = kind(mapping);
    return kind.filter(RuleReader::joins).isPresent()
        ? rule(mapping, "a condition", nestedId).map(Expression.Nested::new)
        : kind.flatMap(k -> expression(context.fields(mapping, "a condition", keys(k)), k));
  }

  /** The key that selects the type of condition, or empty after a finding. */
  private Optional<String> kind(Yaml.Mapping mapping) {
    List<String> kinds = KINDS.stream().filter(mapping::has).toList();
    if (kinds.size() > 1) {
      context.findings.error(
          FindingCode.CONFIG_CONFLICTING_KEYS,
          mapping.position(),
          "a condition has both '" + kinds.get(0) + "' and '" + kinds.get(1) + "'",
          "one type of condition",
          "list several conditions under 'all: [ … ]' or 'any: [ … ]'");
      return Optional.empty();
    }
    if (kinds.isEmpty()) {
      context.findings.error(
          FindingCode.CONFIG_MISSING_KEY,
          mapping.position(),
          "unknown type of condition",
          "one of the keys " + String.join(", ", KINDS),
          ConstraintReader.meant(mapping, KINDS).orElse("use the form " + RULE.example()));
    }
    return kinds.stream().findFirst();
  }

  private Optional<Expression> expression(Fields fields, String kind) {
    return switch (kind) {
      case "attribute" -> attribute(fields);
      case "date" -> fields.inside(kind, "a date", DATE).flatMap(this::date);
      case "calendar" -> fields.inside(kind, "a calendar condition", CALENDAR).map(this::calendar);
      case "window" -> fields.inside(kind, "a window", WINDOW).flatMap(this::window);
      case "agent" ->
          fields
              .inside(kind, "an agent condition", AGENT)
              .map(agent ->
                  new Expression.ResourceMatch(
                      agent.given("standard"), agent.given("provider"), agent.given("type")));
      default -> {
        Optional<Duration> interval = fields.given("interval").map(Durations::parse);
        yield fields.given(kind).map(name -> new Expression.OperationMatch(name, interval));
      }
    };
  }

  private Optional<Expression> attribute(Fields fields) {
    Optional<String> name = fields.given("attribute");
    fields.take("attribute").ifPresent(context.uses::addAttribute);
    Map<Comparison, String> comparisons = new EnumMap<>(Comparison.class);
    for (Comparison comparison : Comparison.values()) {
      if (comparison.compareTo(Comparison.DEFINED) < 0) {
        fields.given(key(comparison)).ifPresent(value -> comparisons.put(comparison, value));
      }
    }
    Optional<Boolean> defined = fields.givenFlag("defined");
    defined.ifPresent(is -> comparisons.put(is ? Comparison.DEFINED : Comparison.NOT_DEFINED, ""));
    var type = fields.word("type", Rule.ValueType.class);
    var source = fields.word("source", Rule.ValueSource.class);
    if (comparisons.isEmpty() && !fields.others().isEmpty()) {
      return Optional.empty(); // The unknown key, already reported, is probably the comparison.
    }
    if (comparisons.size() != 1) {
      fields.error(
          FindingCode.CONFIG_INVALID_VALUE,
          "an attribute condition has " + comparisons.size() + " comparisons",
          "exactly one of the keys 'is', 'is-not', 'less', 'at-most', 'more', 'at-least' or"
              + " 'defined'",
          "use the form '{attribute: rack, is: a}'");
      return Optional.empty();
    }
    Map.Entry<Comparison, String> only = comparisons.entrySet().iterator().next();
    Optional<String> value = defined.isPresent() ? Optional.empty() : Optional.of(only.getValue());
    return name.map(
        attribute -> new Expression.Attribute(attribute, only.getKey(), value, type, source));
  }

  private Optional<Expression> date(Fields date) {
    Optional<Instant> from = date.given("from").map(RuleReader::instant);
    Optional<Instant> until = date.given("until").map(RuleReader::instant);
    Optional<Fields> span = date.inside("for", "a calendar duration", SPAN);
    if (date.has("from") != from.isPresent() || date.has("until") != until.isPresent()) {
      return Optional.empty();
    }
    boolean backwards = from.isPresent() && until.isPresent() && !from.get().isBefore(until.get());
    boolean unclear = span.isPresent() && (from.isEmpty() || until.isPresent());
    boolean nothing = from.isEmpty() && until.isEmpty();
    if (backwards || unclear || nothing) {
      date.error(
          FindingCode.CONFIG_INVALID_VALUE,
          backwards
              ? "the date range ends before it starts"
              : "the start or end of the date range is missing or ambiguous",
          "'from', 'until' or both; or 'from' together with 'for'",
          "use the form '{from: 2026-03-01T00:00:00Z, for: {months: 1}}'");
      return Optional.empty();
    }
    return Optional.of(
        span.<Expression>map(s -> new Expression.DateDuration(from.get(), calendarSpan(s)))
            .orElseGet(() -> new Expression.DateRange(from, until)));
  }

  private static Instant instant(String text) {
    return OffsetDateTime.parse(text).toInstant();
  }

  private static SortedMap<String, Long> calendarSpan(Fields fields) {
    SortedMap<String, Long> span = new TreeMap<>();
    for (String field : SPAN.names()) {
      fields.given(field).ifPresent(number -> span.put(field, Long.valueOf(number)));
    }
    return span;
  }

  private Expression calendar(Fields calendar) {
    SortedMap<String, String> found = new TreeMap<>();
    for (String field : CALENDAR.without("zone").names()) {
      calendar.given(field).ifPresent(range -> found.put(field, range));
    }
    return new Expression.DateSpec(found, calendar.given("zone").filter(z -> !z.equals(UTC)));
  }

  private Optional<Expression> window(Fields window) {
    Optional<String> cron = window.given("cron").filter(text -> isCron(text, window));
    Optional<String> length = window.given("length");
    String zone = window.text("zone");
    return cron.flatMap(
        text -> length.map(time -> new Expression.Window(text, Durations.parse(time), zone)));
  }

  private boolean isCron(String written, Fields window) {
    Optional<String> problem = context.cron.problem(written);
    problem.ifPresent(why ->
        context.findings.error(
            FindingCode.CONFIG_INVALID_VALUE,
            window.take("cron").orElseThrow().position(),
            "cron expression '" + written + "' is not valid: " + why,
            "the fields 'second minute hour day-of-month month day-of-week [year]', with '?' in one"
                + " of the two day fields",
            "use a value such as \"0 0 2 ? * SUN\" (Sundays at 02:00)"));
    return problem.isEmpty();
  }
}
