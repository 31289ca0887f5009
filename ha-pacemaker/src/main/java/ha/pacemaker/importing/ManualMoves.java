package ha.pacemaker.importing;

import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Expression;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the constraints left by manual moves. {@code crm_resource}, which pcs and crmsh also call,
 * creates one for each move and ban, and users usually forget them.
 */
final class ManualMoves {
  private static final Pattern ID = Pattern.compile("cli-(ban|prefer|standby)-.*");

  private ManualMoves() {}

  /** Returns the constraints to import, and adds a note for each manual move or ban. */
  static List<Constraint> told(List<Constraint> constraints, Instant now, Notes notes) {
    List<Constraint> kept = new ArrayList<>();
    for (Constraint constraint : constraints) {
      if (!(constraint instanceof Location move) || !ID.matcher(move.id()).matches()) {
        kept.add(constraint);
        continue;
      }
      Optional<Instant> end = end(move);
      String text = "constraint " + move.id() + " was left behind by a manual move or ban";
      if (end.filter(e -> !e.isAfter(now)).isPresent()) {
        notes.leftOut(move.position(), text + " and expired at " + end.get());
        continue;
      }
      kept.add(move);
      notes.toDo(
          move.position(),
          text + " and applies " + end.map(e -> "until " + e).orElse("permanently"),
          "remove it unless you still need it; hactl migrate does not leave constraints behind");
    }
    return kept;
  }

  /** The time at which the last rule expires, if all rules expire. */
  private static Optional<Instant> end(Location move) {

    List<Optional<Instant>> ends = move.rules().stream().map(rule -> end(rule.rule())).toList();
    return ends.stream().allMatch(Optional::isPresent)
        ? ends.stream().flatMap(Optional::stream).max(Instant::compareTo)
        : Optional.empty();
  }

  /** The time at which a rule expires, if it does. */
  private static Optional<Instant> end(Rule rule) {
    return rule.combine() == Rule.Combine.AND
        ? rule.expressions().stream().flatMap(ManualMoves::ends).min(Instant::compareTo)
        : Optional.empty();
  }

  private static Stream<Instant> ends(Expression condition) {
    return condition instanceof Expression.DateRange range
        ? range.end().stream()
        : condition instanceof Expression.Nested nested
            ? end(nested.rule()).stream()
            : Stream.empty();
  }
}
