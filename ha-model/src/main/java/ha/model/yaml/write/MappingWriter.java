package ha.model.yaml.write;

import ha.model.Durations;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds a mapping and omits default values. */
final class MappingWriter {
  private final Keys keys;
  private final Map<String, Object> map = new LinkedHashMap<>();

  /** {@code tables} names the tables of allowed keys. */
  MappingWriter(String... tables) {
    this.keys = Stream.of(tables).map(DefinitionKeys::of).reduce(Keys::and).orElseThrow();
  }

  Map<String, Object> map() {
    return map;
  }

  /** Writes a value unless it is empty or the default. */
  MappingWriter put(String key, Object value) {
    Object spelled = spelled(value);
    if (!spelled.equals(List.of()) && !keys.get(key).usual().equals(Optional.of(spelled))) {
      map.put(key, spelled);
    }
    return this;
  }

  /** Writes a value unless it equals the generated default {@code madeUp}. */
  MappingWriter put(String key, Object value, Object madeUp) {
    return value.equals(madeUp) ? this : put(key, value);
  }

  private static Object spelled(Object value) {
    return switch (value) {
      case Optional<?> maybe -> maybe.isPresent() ? spelled(maybe.get()) : List.of();
      case Collection<?> all -> all.stream().map(MappingWriter::spelled).toList();
      case Map<?, ?> some -> some;
      case Duration time -> Durations.text(time);
      case Enum<?> constant -> Spelling.of(constant);
      default -> value.toString();
    };
  }
}
