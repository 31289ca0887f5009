package ha.pacemaker.importing;

import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.SourcePosition;
import ha.pacemaker.cib.CibPositions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Imports attribute sets in their shortest equivalent form: sorted by precedence, with
 * unconditional sets merged, and with our IDs.
 */
record ImportedSets(ImportedRules rules, CibPositions positions) {

  /** One value of the set with that id, and where it is written. */
  record Pair(String set, String name, String value, SourcePosition position) {
    /** For notes. */
    String of(String owner) {
      return name + "=" + value + " of " + owner;
    }
  }

  /** Imports one value. */
  @FunctionalInterface
  interface ValueTaker {
    /** Adds the converted value to {@code into}, or adds a note. */
    void take(Pair pair, SortedMap<String, String> into);
  }

  /** Imports sets of which the first is written inline with other keys, and the rest as a list. */
  List<AttributeSet> beside(
      List<AttributeSet> sets, String id, Score priority, SourcePosition place, ValueTaker taker) {
    List<AttributeSet> joined = joined(sets, place, taker);
    List<AttributeSet> named = new ArrayList<>();
    int listed = 0;
    for (AttributeSet set : joined) {
      boolean plain = named.isEmpty() && set.rule().isEmpty();
      String setId = plain ? id : id + "-" + ++listed;
      named.add(named(set, setId, priority, place));
    }
    return named;
  }

  /** Imports sets that are written as a list, or as a mapping for one unconditional set. */
  List<AttributeSet> alone(
      List<AttributeSet> sets, String id, SourcePosition place, ValueTaker taker) {
    List<AttributeSet> joined = joined(sets, place, taker);
    if (joined.size() == 1 && joined.getFirst().rule().isEmpty()) {
      return List.of(named(joined.getFirst(), id, Score.ZERO, place));
    }
    List<AttributeSet> named = new ArrayList<>();
    for (AttributeSet set : joined) {
      named.add(named(set, id + "-" + (named.size() + 1), Score.ZERO, place));
    }
    return List.copyOf(named);
  }

  private AttributeSet named(AttributeSet set, String id, Score priority, SourcePosition place) {
    return new AttributeSet(
        id, priority, set.rule().map(rule -> rules.clean(rule, id + "-rule", place)), set.values());
  }

  /** Reports values that lose against another set. Sets that the reader added have no position. */
  private void overridden(
      AttributeSet set, SortedMap<String, String> values, SortedMap<String, String> stronger) {
    values.forEach((name, value) -> {
      if (!stronger.getOrDefault(name, value).equals(value)) {
        positions
            .pair(set.id(), name)
            .ifPresent(at ->
                rules
                    .notes()
                    .leftOut(
                        at,
                        positions.written(set.id(), name)
                            + " in "
                            + set.id()
                            + ": another value overrides it"));
      }
    });
  }

  /** Sorts the sets by precedence and merges them. Their priorities are then irrelevant. */
  private List<AttributeSet> joined(
      List<AttributeSet> sets, SourcePosition place, ValueTaker taker) {
    List<AttributeSet> ranked = new ArrayList<>(sets);
    ranked.sort(Comparator.comparing(AttributeSet::priority).reversed());
    List<AttributeSet> joined = new ArrayList<>();
    for (AttributeSet set : ranked) {
      SortedMap<String, String> values = new TreeMap<>();
      set.values()
          .forEach((name, value) -> {
            SourcePosition position = positions.pair(set.id(), name).orElse(place);
            taker.take(new Pair(set.id(), name, value, position), values);
          });
      if (values.isEmpty()) {
        continue;
      }
      boolean always =
          set.rule()
              .map(rule -> rule.expressions().isEmpty() && rule.role().isEmpty())
              .orElse(true);
      if (always && !joined.isEmpty() && joined.getLast().rule().isEmpty()) {
        SortedMap<String, String> stronger = joined.removeLast().values();
        overridden(set, values, stronger);
        values.putAll(stronger);
      }
      joined.add(
          new AttributeSet(set.id(), Score.ZERO, always ? Optional.empty() : set.rule(), values));
    }
    return joined;
  }
}
