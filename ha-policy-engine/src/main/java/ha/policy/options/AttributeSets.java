package ha.policy.options;

import ha.model.definition.AttributeSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Merges attribute sets by descending priority, then in configuration order. */
public final class AttributeSets {
  private AttributeSets() {}

  /** The effective values in this context. */
  public static SortedMap<String, String> values(List<AttributeSet> sets, RuleContext context) {
    SortedMap<String, String> values = new TreeMap<>();
    addMissing(values, sets, context);
    return values;
  }

  /** Whether any set has a rule. */
  public static boolean haveRules(List<AttributeSet> sets) {
    for (int i = 0; i < sets.size(); i++) { // hot path: called for every resource
      if (sets.get(i).rule().isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Adds the effective values whose names are not in {@code values} yet. */
  public static void addMissing(
      Map<String, String> values, List<AttributeSet> sets, RuleContext context) {
    if (sets.isEmpty()) {
      return;
    }
    List<AttributeSet> ranked =
        sets.size() < 2
            ? sets
            : sets.stream().sorted((a, b) -> b.priority().compareTo(a.priority())).toList();
    for (int i = 0; i < ranked.size(); i++) {
      AttributeSet set = ranked.get(i);
      if (set.rule().isEmpty() || Rules.holds(set.rule().get(), context)) {
        set.values().forEach(values::putIfAbsent);
      }
    }
  }
}
