package ha.core.controller;

import ha.model.definition.Definitions;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Expression;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The times at which date rules may change their result. Date range boundaries are exact. Calendar
 * fields and windows are rechecked at every full minute.
 */
final class TimedRules {
  private final TreeSet<Instant> edges = new TreeSet<>();
  private boolean byMinute;

  private TimedRules() {}

  static TimedRules of(Definitions definitions) {
    TimedRules found = new TimedRules();
    definitions.rules().flatMap(Rule::conditions).forEach(found::expression);
    return found;
  }

  /** The next such time after {@code now}, if any. */
  Optional<Instant> next(Instant now) {
    Optional<Instant> edge = Optional.ofNullable(edges.higher(now));
    if (!byMinute) {
      return edge;
    }
    Instant minute = now.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
    return Optional.of(edge.filter(minute::isAfter).orElse(minute));
  }

  private void expression(Expression expression) {
    switch (expression) {
      case Expression.Nested ignored -> {}
      case Expression.DateRange e -> {
        e.start().ifPresent(edges::add);
        e.end().ifPresent(edges::add);
      }
      case Expression.DateDuration ignored -> byMinute = true;
      case Expression.DateSpec ignored -> byMinute = true;
      case Expression.Window ignored -> byMinute = true;
      case Expression.Attribute ignored -> {}
      case Expression.ResourceMatch ignored -> {}
      case Expression.OperationMatch ignored -> {}
    }
  }
}
