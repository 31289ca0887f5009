package ha.model.yaml.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Edits a YAML text and preserves its comments and layout. {@link #put} and {@link #remove} parse
 * their result and check that nothing else has changed, for example through an alias.
 *
 * @param root the parsed {@code text}
 */
public record YamlEdit(String text, Yaml root) {
  /** The text cannot be changed as requested without changing other values. */
  public static final class UnsafeEdit extends Exception {
    private static final long serialVersionUID = 1L;

    public UnsafeEdit(List<?> path) {
      super(path.stream().map(Object::toString).collect(Collectors.joining(".")));
    }
  }

  /** Empty if the text is not valid YAML. */
  public static Optional<YamlEdit> of(String text) {
    Findings findings = new Findings();
    return YamlParser.parseRecorded("", text, findings)
        .filter(_ -> !findings.hasErrors())
        .map(root -> new YamlEdit(text, root));
  }

  /**
   * Sets the value at a path of keys. A new entry is added at the end of its mapping, and missing
   * mappings are created.
   *
   * @param value a string, or a map of such values
   */
  public YamlEdit put(List<String> path, Object value) throws UnsafeEdit {
    Object expected = changed(data(root), path, Optional.of(value));
    return expected.equals(data(root))
        ? this
        : checked(new YamlSplicer(text).put(path, YamlEmitter.flow(value)), expected, path)
            .withBlock(path, value);
  }

  /** The entries of the mapping at a path, as values for {@link #put}. Empty if there is none. */
  public Map<String, Object> mappingAt(List<String> path) {
    Object found = data(root);
    for (String key : path) {
      found = found instanceof Map<?, ?> map ? map.get(key) : null;
    }
    Map<String, Object> entries = new TreeMap<>();
    if (found instanceof Map<?, ?> map) {
      map.forEach((key, value) -> entries.put(key.toString(), value));
    }
    return entries;
  }

  /**
   * Gives a top-level key the value that it has in another text, or removes it if it has none. The
   * section keeps its place, layout and comments, unless it needs an anchor of the other text.
   */
  public YamlEdit withSectionOf(YamlEdit other, String key) throws UnsafeEdit {
    List<String> path = List.of(key);
    Optional<Object> value = other.root().get(key).map(YamlEdit::data);
    if (value.orElse(Map.of()).equals(root.get(key).map(YamlEdit::data).orElse(Map.of()))) {
      return this;
    } else if (value.isEmpty()) {
      return remove(path);
    }
    Object expected = changed(data(root), path, value);
    List<String> earlier =
        other.root().entries().stream()
            .map(Yaml.Entry::key)
            .takeWhile(name -> !name.equals(key))
            .toList();
    Optional<YamlEdit> copied =
        new YamlSplicer(other.text())
            .section(key)
            .flatMap(lines -> of(new YamlSplicer(text).withSection(key, lines, earlier)))
            .filter(edit -> data(edit.root()).equals(expected));
    if (copied.isPresent()) {
      return copied.get();
    }
    return (root.has(key) ? remove(path) : this).put(path, value.get());
  }

  /** Writes a text of several lines as a literal block, where that has the same value. */
  private YamlEdit withBlock(List<String> path, Object value) {
    return value instanceof String lines && lines.endsWith("\n")
        ? of(new YamlSplicer(text).asBlock(path, lines))
            .filter(block -> data(block.root()).equals(data(root)))
            .orElse(this)
        : this;
  }

  /** Removes the entry or element at a path of keys (strings) and list indexes (integers). */
  public YamlEdit remove(List<?> path) throws UnsafeEdit {
    Object expected = changed(data(root), path, Optional.empty());
    return checked(new YamlSplicer(text).remove(path), expected, path);
  }

  static YamlEdit checked(String result, Object expected, List<?> path) throws UnsafeEdit {
    return of(result)
        .filter(edit -> data(edit.root()).equals(expected))
        .orElseThrow(() -> new UnsafeEdit(path));
  }

  /** The values as strings, lists and maps, without positions. All empty values are equal. */
  static Object data(Yaml value) {
    return switch (value) {
      case Yaml.Scalar scalar -> scalar.isNull() ? Map.of() : scalar.text();
      case Yaml.Sequence list ->
          list.items().isEmpty() ? Map.of() : list.items().stream().map(YamlEdit::data).toList();
      case Yaml.Mapping mapping ->
          mapping.entries().stream()
              .collect(Collectors.toMap(Yaml.Entry::key, entry -> data(entry.value())));
    };
  }

  /** A copy of {@code data} with another value at the path; an absent value removes it. */
  private static Object changed(Object data, List<?> path, Optional<Object> value)
      throws UnsafeEdit {
    if (path.isEmpty()) {
      return value.orElseThrow();
    }
    List<?> rest = path.subList(1, path.size());
    boolean removes = rest.isEmpty() && value.isEmpty();
    if (data instanceof List<?> list && path.getFirst() instanceof Integer index) {
      List<Object> copy = new ArrayList<>(list);
      Object old = copy.remove(index.intValue());
      if (!removes) {
        copy.add(index, changed(old, rest, value));
      }
      return copy.isEmpty() ? Map.of() : copy;
    }
    if (data instanceof Map<?, ?> map && path.getFirst() instanceof String key) {
      Map<Object, Object> copy = new HashMap<>(map);
      Object old = Objects.requireNonNullElse(copy.remove(key), Map.of());
      if (!removes) {
        copy.put(key, changed(old, rest, value));
      }
      return copy;
    }
    throw new UnsafeEdit(path);
  }

  /**
   * Adds {@code key: value} at the end of a top-level mapping, which is created if necessary. The
   * caller must validate the result.
   *
   * @param value in YAML syntax
   */
  public static String add(String text, String mapping, String key, String value) {
    return set(text, List.of(mapping, key), value);
  }

  /** Like {@link #add}, for any path of keys. It replaces an existing value. */
  public static String set(String text, List<String> path, String value) {
    String result = new YamlSplicer(text).put(path, value);
    return result.endsWith("\n") ? result : result + "\n";
  }

  /** Replaces the value at a path of keys, if there is one. The caller must validate the result. */
  public static String replace(String text, List<String> path, String value) {
    return new YamlSplicer(text).replace(path, value);
  }

  /** A string in YAML syntax, quoted if necessary. */
  public static String value(String text) {
    return YamlEmitter.scalar(text);
  }
}
