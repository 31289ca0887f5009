package ha.policy.options;

import ha.model.definition.AgentRef;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Comparison;
import ha.model.definition.Rule.Expression;
import ha.model.definition.Rule.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Evaluates rules. */
public final class Rules {
  private static final Pattern WHOLE = Pattern.compile("[+-]?\\d{1,18}(?!\\d)");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d{1,4})?");

  private Rules() {}

  /** Whether the rule matches. A rule without conditions always matches. */
  public static boolean holds(Rule rule, RuleContext context) {
    return switch (rule.combine()) {
      case AND -> rule.expressions().stream().allMatch(e -> holds(e, context));
      case OR ->
          rule.expressions().isEmpty()
              || rule.expressions().stream().anyMatch(e -> holds(e, context));
    };
  }

  private static boolean holds(Expression expression, RuleContext context) {
    return switch (expression) {
      case Expression.Nested nested -> holds(nested.rule(), context);
      case Expression.Attribute attribute -> holds(attribute, context);
      case Expression.DateRange range ->
          range.start().map(s -> !context.now().isBefore(s)).orElse(true)
              && range.end().map(e -> context.now().isBefore(e)).orElse(true);
      case Expression.DateDuration duration -> DateConditions.within(duration, context.now());
      case Expression.DateSpec spec -> DateConditions.matches(spec, context.now());
      case Expression.Window window -> context.isOpen(window);
      case Expression.ResourceMatch match ->
          context.agent().map(agent -> matches(match, agent)).orElse(false);
      case Expression.OperationMatch match ->
          context
              .operation()
              .filter(o -> match.name().equals(o.name()))
              .filter(o -> match.interval().map(o.interval()::equals).orElse(true))
              .isPresent();
    };
  }

  /** As in Pacemaker, an omitted provider matches only agents without a provider. */
  private static boolean matches(Expression.ResourceMatch match, AgentRef agent) {
    return match.standard().map(agent.standard()::equals).orElse(true)
        && match.provider().equals(agent.provider())
        && match.type().map(agent.type()::equals).orElse(true);
  }

  private static boolean holds(Expression.Attribute condition, RuleContext context) {
    if (context.nodeAttributes().isEmpty()) {
      return false;
    }
    Map<String, String> attributes = context.nodeAttributes().get();
    String left = attributes.get(expand(condition.attribute(), context));
    return switch (condition.comparison()) {
      case DEFINED -> left != null;
      case NOT_DEFINED -> left == null;
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL, EQUAL, NOT_EQUAL ->
          compare(left, rightValue(condition, context), condition);
    };
  }

  /** Replaces {@code %0} to {@code %9} in an attribute name with the pattern's capture groups. */
  public static String expand(String name, RuleContext context) {
    String expanded = name;
    for (int i = 0; i < context.resource().groups().size(); i++) {
      expanded = expanded.replace("%" + i, context.resource().groups().get(i));
    }
    return expanded;
  }

  private static @Nullable String rightValue(Expression.Attribute condition, RuleContext context) {
    @Nullable String written = condition.value().orElse(null);
    if (written == null) {
      return null;
    }
    return switch (condition.valueSource()) {
      case LITERAL -> written;
      case PARAMETER -> context.resource().parameters().get(written);
      case OPTION -> context.resource().options().get(written);
    };
  }

  private static boolean compare(
      @Nullable String left, @Nullable String right, Expression.Attribute condition) {
    Comparison comparison = condition.comparison();
    if (left == null || right == null) {
      boolean same = left == null && right == null;
      return (comparison == Comparison.EQUAL && same)
          || (comparison == Comparison.NOT_EQUAL && !same);
    }
    int order = order(left, right, type(condition, left + right));
    return switch (comparison) {
      case LESS -> order < 0;
      case LESS_OR_EQUAL -> order <= 0;
      case GREATER -> order > 0;
      case GREATER_OR_EQUAL -> order >= 0;
      case EQUAL -> order == 0;
      case NOT_EQUAL -> order != 0;
      case DEFINED, NOT_DEFINED -> false;
    };
  }

  private static ValueType type(Expression.Attribute condition, String both) {
    if (condition.type() != ValueType.AUTO) {
      return condition.type();
    }
    return switch (condition.comparison()) {
      case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
          both.contains(".") ? ValueType.NUMBER : ValueType.INTEGER;
      case EQUAL, NOT_EQUAL, DEFINED, NOT_DEFINED -> ValueType.STRING;
    };
  }

  private static int order(String left, String right, ValueType type) {
    return switch (type) {
      case STRING, AUTO -> left.compareToIgnoreCase(right);
      case INTEGER -> numbers(left, right, WHOLE);
      case NUMBER -> numbers(left, right, DECIMAL);
      case VERSION -> versions(left, right);
    };
  }

  /** Compares the leading numbers. Falls back to text comparison if either has none. */
  private static int numbers(String left, String right, Pattern number) {
    Matcher a = number.matcher(left.strip());
    Matcher b = number.matcher(right.strip());
    return a.lookingAt() && b.lookingAt()
        ? new BigDecimal(a.group()).compareTo(new BigDecimal(b.group()))
        : left.compareToIgnoreCase(right);
  }

  private static int versions(String left, String right) {
    String[] a = left.split("[^0-9]+", -1);
    String[] b = right.split("[^0-9]+", -1);
    for (int i = 0; i < Math.max(a.length, b.length); i++) {
      int order = part(a, i).compareTo(part(b, i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static BigInteger part(String[] version, int index) {
    return index < version.length && !version[index].isEmpty()
        ? new BigInteger(version[index])
        : BigInteger.ZERO;
  }
}
