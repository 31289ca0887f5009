package ha.model.definition;

import ha.model.FixedMap;
import ha.model.Score;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Named values that hold when their rule does. Of several sets that name the same key, the one with
 * the greatest priority wins, then the one written first.
 *
 * @param id unique among sets; made up by the reader where the user gave none
 * @param rule absent: holds always
 */
public record AttributeSet(
    String id, Score priority, Optional<Rule> rule, SortedMap<String, String> values) {
  public AttributeSet {
    values = FixedMap.copyOf(values);
  }

  /** A set that always holds. */
  public static AttributeSet always(String id, SortedMap<String, String> values) {
    return new AttributeSet(id, Score.ZERO, Optional.empty(), values);
  }

  /** A set of one value that always holds. */
  public static AttributeSet of(String id, Score priority, String name, String value) {
    return new AttributeSet(id, priority, Optional.empty(), new TreeMap<>(Map.of(name, value)));
  }

  /** The same with other values. */
  public AttributeSet changed(Consumer<SortedMap<String, String>> change) {
    SortedMap<String, String> changed = new TreeMap<>(values);
    change.accept(changed);
    return new AttributeSet(id, priority, rule, changed);
  }

  /** The values of those sets that hold whatever any rule says. */
  public static Map<String, String> withoutRule(List<AttributeSet> sets) {
    Map<String, String> values = new TreeMap<>();
    sets.stream()
        .filter(set -> set.rule().isEmpty())
        .sorted(Comparator.comparing(AttributeSet::priority).reversed())
        .forEach(set -> set.values().forEach(values::putIfAbsent));
    return values;
  }

  /** One of {@link #withoutRule(List)}. */
  public static Optional<String> withoutRule(List<AttributeSet> sets, String key) {
    return sets.stream()
        .filter(set -> set.rule().isEmpty() && set.values().containsKey(key))
        .max(Comparator.comparing(AttributeSet::priority)) // of equal ones the first
        .map(set -> set.values().get(key));
  }

  /** What the first of these sets that names a key says, whatever rule it stands under. */
  public static Optional<String> first(List<AttributeSet> sets, String key) {
    return sets.stream()
        .flatMap(set -> Optional.ofNullable(set.values().get(key)).stream())
        .findFirst();
  }

  /** Whether one of these sets gives a key that value, whatever rule it stands under. */
  public static boolean says(List<AttributeSet> sets, String key, String value) {
    return sets.stream().anyMatch(set -> value.equals(set.values().get(key)));
  }
}
