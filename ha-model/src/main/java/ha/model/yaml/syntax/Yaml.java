package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import java.util.List;
import java.util.Optional;

/**
 * A YAML value and its position. Aliases and merge keys are already resolved. Key lookups work on
 * any value, and find nothing unless it is a mapping.
 */
public sealed interface Yaml {
  SourcePosition position();

  /** Whether the value is omitted or a YAML null literal. */
  default boolean isNull() {
    return this instanceof Scalar(String text, boolean plain, var _)
        && plain
        && (text.isEmpty() || text.equals("null") || text.equals("~"));
  }

  /** Describes the value for messages. */
  default String kind() {
    return switch (this) {
      case Scalar scalar -> isNull() ? "nothing" : "'" + scalar.shortened() + "'";
      case Sequence _ -> "a list";
      case Mapping _ -> "a mapping";
    };
  }

  /** A single value as it is written. */
  default Optional<String> asText() {
    return this instanceof Scalar scalar ? Optional.of(scalar.text()) : Optional.empty();
  }

  /** The elements of a list; anything else counts as a list of one. */
  default List<Yaml> items() {
    return List.of(this);
  }

  default List<Entry> entries() {
    return List.of();
  }

  default Optional<Entry> find(String key) {
    for (Entry entry : entries()) { // Hot path: runs for each option of each resource.
      if (entry.key().equals(key)) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  default boolean has(String key) {
    return find(key).isPresent();
  }

  default Optional<Yaml> get(String key) {
    return find(key).map(Entry::value);
  }

  /** The text of the scalar under this key. Empty if the key is missing or is not a scalar. */
  default Optional<String> text(String key) {
    return get(key).flatMap(Yaml::asText);
  }

  /** The entries of the mapping with this name. */
  default List<Entry> entries(String key) {
    return get(key).map(Yaml::entries).orElse(List.of());
  }

  /** A single value. {@code plain} means unquoted. */
  record Scalar(String text, boolean plain, SourcePosition position) implements Yaml {
    private String shortened() {
      String line = text.replace('\n', ' ');
      return line.length() <= 40 ? line : line.substring(0, 39) + "…";
    }
  }

  /** Values in order. */
  record Sequence(List<Yaml> items, SourcePosition position) implements Yaml {
    public Sequence {
      items = List.copyOf(items);
    }
  }

  /** Entries in file order, with unique keys. */
  record Mapping(List<Entry> entries, SourcePosition position) implements Yaml {
    public Mapping {
      entries = List.copyOf(entries);
    }
  }

  /** One named value. */
  record Entry(String key, SourcePosition position, Yaml value) {}
}
