package ha.pacemaker.cib;

import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.OptionNames;
import ha.policy.options.OptionValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Reads sets of name-value pairs.
 *
 * @param amount converts a utilization value
 */
record CibSets(CibReferences references, CibRules rules, UnaryOperator<String> amount) {
  /** Pacemaker's maximum utilization value. */
  private static final long MAX_UTILIZATION = Integer.MAX_VALUE;

  /** Options of operations that Pacemaker does not look for in sets. */
  static final Set<String> ONLY_ATTRIBUTES = Set.of("enabled", "role");

  /** Limits a value to 2³¹ − 1, as Pacemaker does. */
  static String counted(String amount) {
    return Long.toString(
        Math.clamp(OptionValues.amount(amount), -MAX_UTILIZATION, MAX_UTILIZATION));
  }

  /** The utilization sets of an element. */
  List<AttributeSet> amounts(XmlElement parent) {
    List<AttributeSet> sets = read(parent, "utilization", CibOptionNames::same);
    if (sets.isEmpty()) {
      return sets;
    }
    return sets.stream()
        .map(set -> set.changed(values -> values.replaceAll((_, text) -> amount.apply(text))))
        .toList();
  }

  /** The options of a resource, or of all resources. */
  List<AttributeSet> options(XmlElement parent) {
    return read(parent, "meta_attributes", CibOptionNames::resource);
  }

  /** The parameters of an agent, or the attributes of a node. */
  List<AttributeSet> parameters(XmlElement parent) {
    return read(parent, "instance_attributes", CibOptionNames::same);
  }

  /** An element's sets of one kind. With equal scores, the last set takes precedence. */
  private List<AttributeSet> read(XmlElement parent, String kind, UnaryOperator<String> names) {
    List<XmlElement> written = parent.all(kind);
    if (written.isEmpty()) {
      return List.of();
    }
    List<AttributeSet> sets = new ArrayList<>(written.size());
    for (XmlElement set : written.reversed()) {
      sets.add(read(set, names));
    }
    return List.copyOf(sets);
  }

  /**
   * The options of an operation, or the operation defaults. With equal scores, the last set takes
   * precedence. The options in {@link #ONLY_ATTRIBUTES} are dropped.
   */
  List<AttributeSet> ofOperation(XmlElement parent) {
    List<AttributeSet> sets = new ArrayList<>();
    for (AttributeSet set : read(parent, "meta_attributes", CibOptionNames::same)) {
      sets.add(set.changed(values -> values.keySet().removeAll(ONLY_ATTRIBUTES)));
    }
    return sets;
  }

  AttributeSet read(XmlElement written, UnaryOperator<String> names) {
    XmlElement set = references.resolve(written);
    TreeMap<String, String> values = new TreeMap<>();
    XmlElement pairs = set.first("attributes").orElse(set);
    for (XmlElement pair : pairs.all("nvpair")) {
      XmlElement real = references.resolve(pair);
      String name = pair.attribute("name", real.attribute("name", ""));
      real.attribute("value")
          .filter(value -> !value.equals("#default"))
          .ifPresent(value -> put(values, names.apply(name), value));
    }
    return new AttributeSet(
        set.id(), score(set.attribute("score", "0")), set.first("rule").map(rules::read), values);
  }

  private static void put(Map<String, String> values, String name, String value) {
    if (!name.equals(OptionNames.Resource.REMOTE_NODE)) {
      values.putIfAbsent(name, value);
    } else if (!value.isEmpty()) {
      values.putIfAbsent(name, CibIds.node(value).value());
    }
  }

  /** Parses a score as Pacemaker does: an invalid one is zero. */
  static Score score(String text) {
    String trimmed = text.strip();
    if (trimmed.equalsIgnoreCase("infinity") || trimmed.equalsIgnoreCase("+infinity")) {
      return Score.INFINITY;
    }
    if (trimmed.equalsIgnoreCase("-infinity")) {
      return Score.MINUS_INFINITY;
    }
    try {
      return Score.of((long) Double.parseDouble(trimmed));
    } catch (NumberFormatException e) {
      return Score.ZERO;
    }
  }
}
