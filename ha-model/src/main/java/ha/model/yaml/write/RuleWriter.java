package ha.model.yaml.write;

import ha.model.definition.Rule;
import ha.model.definition.Rule.Expression;
import ha.model.yaml.read.RuleReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes rules. */
final class RuleWriter {
  private RuleWriter() {}

  static Map<String, Object> rule(Rule rule, String standardId) {
    List<Expression> expressions = rule.expressions();
    if (rule.combine() == Rule.Combine.AND
        && expressions.size() == 1
        && !(expressions.getFirst() instanceof Expression.Nested)) {
      Map<String, Object> map = head(rule, standardId);
      map.putAll(expression(expressions.getFirst(), ""));
      return map;
    }
    return joining(rule, standardId);
  }

  /** A nested rule always has {@code all} or {@code any}, to distinguish it from a condition. */
  private static Map<String, Object> joining(Rule rule, String standardId) {
    List<Object> list = new ArrayList<>();
    for (Expression expression : rule.expressions()) {
      list.add(expression(expression, RuleReader.nestedId(rule.id(), list.size())));
    }
    Map<String, Object> map = head(rule, standardId);
    map.put(rule.combine() == Rule.Combine.AND ? "all" : "any", list);
    return map;
  }

  private static Map<String, Object> head(Rule rule, String standardId) {
    return new MappingWriter("rule")
        .put("id", rule.id(), standardId)
        .put("role", rule.role())
        .map();
  }

  private static Map<String, Object> expression(Expression expression, String nestedId) {
    return switch (expression) {
      case Expression.Nested nested -> joining(nested.rule(), nestedId);
      case Expression.Attribute attribute -> attribute(attribute);
      case Expression.DateRange range ->
          Map.of(
              "date",
              new MappingWriter("date").put("from", range.start()).put("until", range.end()).map());
      case Expression.DateDuration span -> {
        Map<String, Object> length = new TreeMap<>();
        span.duration().forEach((unit, number) -> length.put(unit, Long.toString(number)));
        yield Map.of(
            "date", new MappingWriter("date").put("from", span.start()).put("for", length).map());
      }
      case Expression.DateSpec spec -> {
        Map<String, Object> calendar = new LinkedHashMap<>(spec.fields());
        spec.zone().ifPresent(zone -> calendar.put("zone", zone));
        yield Map.of("calendar", calendar);
      }
      case Expression.Window window ->
          Map.of(
              "window",
              new MappingWriter("window")
                  .put("cron", window.cron())
                  .put("length", window.length())
                  .put("zone", window.zone())
                  .map());
      case Expression.ResourceMatch match ->
          Map.of(
              "agent",
              new MappingWriter("agent condition")
                  .put("standard", match.standard())
                  .put("provider", match.provider())
                  .put("type", match.type())
                  .map());
      case Expression.OperationMatch match ->
          new MappingWriter("rule operation")
              .put("operation", match.name())
              .put("interval", match.interval())
              .map();
    };
  }

  private static Map<String, Object> attribute(Expression.Attribute attribute) {
    boolean valued = attribute.comparison().compareTo(Rule.Comparison.DEFINED) < 0;
    return new MappingWriter("rule attribute")
        .put("attribute", attribute.attribute())
        .put(
            RuleReader.key(attribute.comparison()),
            valued
                ? attribute.value().orElse("")
                : attribute.comparison() == Rule.Comparison.DEFINED)
        .put("type", attribute.type())
        .put("source", attribute.valueSource())
        .map();
  }
}
