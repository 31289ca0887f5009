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
 * Named values that apply while their rule matches. If several sets have the same key, the highest
 * priority wins, then the first in the configuration.
 *
 * @param id unique among sets; generated if the user gave none
 * @param rule empty if the set always applies
 */
public record AttributeSet(
    String id, Score priority, Optional<Rule> rule, SortedMap<String, String> values) {
  public AttributeSet {
    values = FixedMap.copyOf(values);
  }

  /** A set without a rule. */
  public static AttributeSet always(String id, SortedMap<String, String> values) {
    return new AttributeSet(id, Score.ZERO, Optional.empty(), values);
  }

  /** A set with one value and no rule. */
  public static AttributeSet of(String id, Score priority, String name, String value) {
    return new AttributeSet(id, priority, Optional.empty(), new TreeMap<>(Map.of(name, value)));
  }

  /** Returns a copy with modified values. */
  public AttributeSet changed(Consumer<SortedMap<String, String>> change) {
    SortedMap<String, String> changed = new TreeMap<>(values);
    change.accept(changed);
    return new AttributeSet(id, priority, rule, changed);
  }

  /** The merged values of the sets that have no rule. */
  public static Map<String, String> withoutRule(List<AttributeSet> sets) {
    Map<String, String> values = new TreeMap<>();
    sets.stream()
        .filter(set -> set.rule().isEmpty())
        .sorted(Comparator.comparing(AttributeSet::priority).reversed())
        .forEach(set -> set.values().forEach(values::putIfAbsent));
    return values;
  }

  /** One value from {@link #withoutRule(List)}. */
  public static Optional<String> withoutRule(List<AttributeSet> sets, String key) {
    return sets.stream()
        .filter(set -> set.rule().isEmpty() && set.values().containsKey(key))
        .max(Comparator.comparing(AttributeSet::priority)) // the first wins ties
        .map(set -> set.values().get(key));
  }

  /** The key's value in the first set that has it. Rules are not evaluated. */
  public static Optional<String> first(List<AttributeSet> sets, String key) {
    return sets.stream()
        .flatMap(set -> Optional.ofNullable(set.values().get(key)).stream())
        .findFirst();
  }

  /** Whether any set has this value for the key. Rules are not evaluated. */
  public static boolean says(List<AttributeSet> sets, String key, String value) {
    return sets.stream().anyMatch(set -> value.equals(set.values().get(key)));
  }
}
