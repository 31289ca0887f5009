package ha.pacemaker.cib;

import ha.model.Durations;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Combine;
import ha.model.definition.Rule.Comparison;
import ha.model.definition.Rule.Expression;
import ha.model.definition.Rule.ValueSource;
import ha.model.definition.Rule.ValueType;
import ha.model.key.Spelling;
import ha.policy.facts.OperationOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads rules. */
final class CibRules {

  private final CibReferences references;
  private final CibDates dates;

  /** The nested rules that are being read, to detect cycles. */
  private final Set<XmlElement> open = new HashSet<>();

  CibRules(CibReferences references, CibDates dates) {
    this.references = references;
    this.dates = dates;
  }

  /** Reads a rule, following {@code id-ref}. */
  Rule read(XmlElement written) {
    XmlElement rule = references.resolve(written);
    List<Expression> expressions = new ArrayList<>();
    if (open.add(rule)) { // false for a rule that contains itself, which crashes Pacemaker
      rule.children().forEach(child -> expression(child).ifPresent(expressions::add));
      open.remove(rule);
    }
    Combine combine =
        rule.attribute("boolean-op", "and").equalsIgnoreCase("or") ? Combine.OR : Combine.AND;
    return new Rule(
        rule.id(), combine, expressions, rule.attribute("role").flatMap(OperationOptions::role));
  }

  private Optional<Expression> expression(XmlElement e) {
    return switch (e.name()) {
      case "rule" -> Optional.of(new Expression.Nested(read(e)));
      case "expression" -> Optional.of(attribute(e));
      case "date_expression" -> Optional.of(dates.expression(e));
      case "rsc_expression" ->
          Optional.of(
              new Expression.ResourceMatch(
                  e.attribute("class").map(CibResources::standard),
                  e.attribute("provider"),
                  e.attribute("type")));
      case "op_expression" ->
          Optional.of(
              new Expression.OperationMatch(
                  e.required("name"),
                  e.attribute("interval")
                      .map(text -> Durations.readAny(text).orElse(Duration.ZERO))));
      default -> Optional.empty();
    };
  }

  /** An expression that matches only this node. */
  static Expression isNode(String name) {
    return new Expression.Attribute(
        "#uname", Comparison.EQUAL, Optional.of(name), ValueType.AUTO, ValueSource.LITERAL);
  }

  private static Expression attribute(XmlElement e) {
    Comparison comparison =
        switch (e.attribute("operation", "eq")) {
          case "lt" -> Comparison.LESS;
          case "lte" -> Comparison.LESS_OR_EQUAL;
          case "gt" -> Comparison.GREATER;
          case "gte" -> Comparison.GREATER_OR_EQUAL;
          case "ne" -> Comparison.NOT_EQUAL;
          case "defined" -> Comparison.DEFINED;
          case "not_defined" -> Comparison.NOT_DEFINED;
          default -> Comparison.EQUAL;
        };
    ValueType type =
        Spelling.find(ValueType.class, e.attribute("type", "").toLowerCase(Locale.ROOT))
            .orElse(ValueType.AUTO);
    ValueSource source =
        switch (e.attribute("value-source", "literal")) {
          case "param" -> ValueSource.PARAMETER;
          case "meta" -> ValueSource.OPTION;
          default -> ValueSource.LITERAL;
        };
    String name = e.required("attribute");
    Optional<String> value =
        e.attribute("value")
            .filter(text -> !text.isEmpty())
            .map(text -> name.equals("#uname") ? CibIds.node(text).value() : text);
    return new Expression.Attribute(name, comparison, value, type, source);
  }
}
