package ha.pacemaker.importing;

import ha.model.definition.DefinitionKeys;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Combine;
import ha.model.definition.Rule.Comparison;
import ha.model.definition.Rule.Expression;
import ha.model.definition.Rule.ValueSource;
import ha.model.definition.Rule.ValueType;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Imports rules: assigns our IDs, and drops conditions that our format cannot express.
 *
 * @param nodeIds node names by Pacemaker node ID
 */
record ImportedRules(Notes notes, Map<String, String> nodeIds) {
  /** Always true, even when evaluated without a node. */
  private static final Expression TRUE =
      new Expression.DateRange(Optional.of(Instant.EPOCH), Optional.empty());

  private static final Keys FIELDS = DefinitionKeys.of("calendar").without("zone");
  private static final Keys SPANS = DefinitionKeys.of("calendar duration");

  /** Whether the rule can never match because it requires {@link Rule#NEVER}. */
  static boolean neverHolds(Rule rule) {
    return rule.combine() == Combine.AND
        && rule.expressions().stream()
            .anyMatch(e ->
                e.equals(Rule.NEVER) || (e instanceof Expression.Nested n && neverHolds(n.rule())));
  }

  /** The same rule under another id; {@code place} is for notes. */
  Rule clean(Rule rule, String id, SourcePosition place) {
    List<Expression> expressions = new ArrayList<>();
    for (Expression expression : rule.expressions()) {
      expressions.add(clean(expression, id + "-" + (expressions.size() + 1), place));
    }
    if (expressions.isEmpty()) {
      expressions.add(TRUE);
    }
    return new Rule(id, rule.combine(), expressions, rule.role());
  }

  private Expression clean(Expression expression, String nestedId, SourcePosition place) {
    return switch (expression) {
      case Expression.Nested nested -> new Expression.Nested(clean(nested.rule(), nestedId, place));
      case Expression.Attribute attribute -> attribute(attribute, nestedId, place);
      case Expression.DateRange range -> range(range, place);
      case Expression.DateDuration span -> span(span, place);
      case Expression.DateSpec spec -> calendar(spec, place);
      case Expression.Window _, Expression.ResourceMatch _, Expression.OperationMatch _ ->
          expression;
    };
  }

  private Expression attribute(Expression.Attribute a, String nestedId, SourcePosition place) {
    if (a.attribute().equals("#is_dc")) {
      notes.leftOut(
          place,
          "a rule uses #is_dc, which is false on every node in ha",
          "rewrite the rule without #is_dc");
    }
    return switch (a.comparison()) {
      case DEFINED, NOT_DEFINED -> valueless(a, a.comparison());
      case EQUAL -> a.value().isEmpty() ? valueless(a, Comparison.NOT_DEFINED) : renamed(a, place);
      case NOT_EQUAL -> a.value().isEmpty() ? valueless(a, Comparison.DEFINED) : renamed(a, place);
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
        if (a.value().isPresent()) {
          yield renamed(a, place);
        }
        notes.changed(place, "a rule compares '" + a.attribute() + "' without a value", "");
        yield new Expression.Nested(
            new Rule(nestedId, Combine.AND, List.of(Rule.NEVER), Optional.empty()));
      }
    };
  }

  private static Expression valueless(Expression.Attribute a, Comparison comparison) {
    return new Expression.Attribute(
        a.attribute(), comparison, Optional.empty(), ValueType.AUTO, ValueSource.LITERAL);
  }

  /** Replaces node IDs with node names, and Pacemaker's option names with ours. */
  private Expression renamed(Expression.Attribute a, SourcePosition place) {
    if (a.valueSource() == ValueSource.OPTION) {
      return new Expression.Attribute(
          a.attribute(),
          a.comparison(),
          a.value().map(ImportedOptions::renamed),
          a.type(),
          a.valueSource());
    }
    if (!a.attribute().equals("#id") || a.valueSource() != ValueSource.LITERAL) {
      return a;
    }
    String id = a.value().orElse("");
    String name = nodeIds.getOrDefault(id, id);
    notes.changed(
        place,
        "a rule refers to the node with id " + id + "; the rule now uses the node name " + name,
        "");
    return new Expression.Attribute(
        "#uname", a.comparison(), Optional.of(name), a.type(), a.valueSource());
  }

  private Expression range(Expression.DateRange range, SourcePosition place) {
    if (range.start().isEmpty() && range.end().isEmpty()) {
      notes.changed(
          place, "a rule has a date range without start or end, so it always matches", "");
      return TRUE;
    }
    boolean never =
        range.start().isPresent()
            && range.end().isPresent()
            && !range.start().get().isBefore(range.end().get());
    if (never) {
      notes.changed(
          place, "a rule has a date range that ends before it starts, so it never matches", "");
      return Rule.NEVER;
    }
    if (!range.equals(Rule.NEVER)) {
      datesAreLocal(place);
    }
    return range;
  }

  private Expression span(Expression.DateDuration span, SourcePosition place) {
    SortedMap<String, Long> known = new TreeMap<>(span.duration());
    known.keySet().retainAll(SPANS.names());
    if (known.size() < span.duration().size()) {
      notes.leftOut(place, "a rule's duration has invalid parts: " + span.duration());
    }
    if (known.values().stream().anyMatch(amount -> amount < 0)) {
      notes.changed(place, "a rule has a negative duration, so it never matches", "");
      return Rule.NEVER;
    }
    datesAreLocal(place);
    return new Expression.DateDuration(span.start(), known);
  }

  private Expression calendar(Expression.DateSpec spec, SourcePosition place) {
    SortedMap<String, String> known = new TreeMap<>();
    spec.fields()
        .forEach((field, range) -> {
          if (FIELDS.find(field).flatMap(key -> key.kind().read(range)).isPresent()) {
            known.put(field, range);
          } else {
            notes.leftOut(
                place,
                "a rule's calendar has " + field + "=" + range,
                "write the value as a range");
          }
        });
    if (known.isEmpty()) {
      return TRUE;
    }
    datesAreLocal(place);
    return new Expression.DateSpec(known, spec.zone());
  }

  private void datesAreLocal(SourcePosition place) {
    notes.changed(
        place,
        "if a rule has no time zone, its dates and hours are interpreted in this host's time zone",
        "if the Pacemaker nodes use a different zone, run: TZ=Europe/Berlin hactl import …");
  }
}
