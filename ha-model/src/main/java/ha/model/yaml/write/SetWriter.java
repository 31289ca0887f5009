package ha.model.yaml.write;

import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.yaml.read.OptionReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Writes attribute sets, in the short form if that loses no information. */
final class SetWriter {
  private SetWriter() {}

  /**
   * Writes options: those of a first, plain set as keys of {@code target}, all others under {@code
   * options}.
   *
   * @param id the default ID of a plain set
   * @param suitable which options can be written inline
   */
  static void options(
      Map<String, Object> target,
      List<AttributeSet> sets,
      String id,
      Score priority,
      Predicate<SortedMap<String, String>> suitable) {
    Optional<AttributeSet> plain = plain(sets, id, priority).filter(s -> suitable.test(s.values()));
    plain.ifPresent(set -> target.putAll(set.values()));
    List<AttributeSet> rest = plain.isPresent() ? sets.subList(1, sets.size()) : sets;
    if (!rest.isEmpty()) {
      target.put("options", listed(rest, id, UnaryOperator.identity()));
    }
  }

  /** Writes the sets under {@code key}, unless there are none. */
  static void values(Map<String, Object> target, String key, List<AttributeSet> sets, String id) {
    values(target, key, sets, id, UnaryOperator.identity());
  }

  /** Writes the attribute sets, and formats each value with {@code spelling}. */
  static void values(
      Map<String, Object> target,
      String key,
      List<AttributeSet> sets,
      String id,
      UnaryOperator<String> spelling) {
    if (!sets.isEmpty()) {
      target.put(key, alone(sets, id, spelling));
    }
  }

  /** A mapping if it reads back as the same set, or else the list of sets. */
  private static Object alone(List<AttributeSet> sets, String id, UnaryOperator<String> spelling) {
    return sets.size() == 1 && plain(sets, id, Score.ZERO).isPresent()
        ? spelled(sets.getFirst().values(), spelling)
        : listed(sets, id, spelling);
  }

  /** The first set, if its values alone describe it. */
  private static Optional<AttributeSet> plain(List<AttributeSet> sets, String id, Score priority) {
    return sets.stream()
        .findFirst()
        .filter(set -> set.id().equals(id) && set.priority().equals(priority))
        .filter(set -> set.rule().isEmpty() && !set.values().isEmpty());
  }

  private static List<Object> listed(
      List<AttributeSet> sets, String id, UnaryOperator<String> spelling) {
    List<Object> list = new ArrayList<>();
    for (AttributeSet set : sets) {

      list.add(
          new MappingWriter("set")
              .put("id", set.id(), OptionReader.listedId(id, list.size()))
              .put("priority", set.priority(), OptionReader.usualPriority(set.rule().isPresent()))
              .put("rule", set.rule().map(rule -> RuleWriter.rule(rule, set.id() + "-rule")))
              .put("values", spelled(set.values(), spelling))
              .map());
    }
    return list;
  }

  private static SortedMap<String, String> spelled(
      SortedMap<String, String> values, UnaryOperator<String> spelling) {
    SortedMap<String, String> result = new TreeMap<>(values);
    result.replaceAll((key, value) -> spelling.apply(value));
    return result;
  }
}
