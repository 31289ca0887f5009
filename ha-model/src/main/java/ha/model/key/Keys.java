package ha.model.key;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys that one mapping allows.
 *
 * @param example an example of the mapping
 * @param notes the table's lines that do not declare keys
 * @param byName the keys in the order of the reference
 */
public record Keys(String example, List<String> notes, SequencedMap<String, Key> byName) {
  /** The prefix of user-defined keys. */
  public static final String OWN_PREFIX = "x-";

  /** A table without keys. */
  public static final Keys NONE = new Keys("", List.of(), new LinkedHashMap<>());

  /** The table entry that represents all user-defined keys. */
  private static final String OWN = OWN_PREFIX + "…";

  public Keys {
    notes = List.copyOf(notes);
    byName = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(byName));
  }

  /**
   * Reads tables. {@code == NAME | EXAMPLE} starts a table. Each key has a line {@code NAME | KIND
   * | DEFAULT | MEANING | EXAMPLE}, in which the example is optional. A renamed key has {@code NAME
   * (was RELEASED-NAME)} in the first column, which ends with {@code since FORMAT} if older daemons
   * cannot read the key.
   *
   * @param beside a class of the package that the file belongs to
   */
  public static Map<String, Keys> read(Class<?> beside, String file) {
    Map<String, Keys> tables = new LinkedHashMap<>();
    for (String table : split("\n" + text(beside, file), "\n== ")) {
      List<List<String>> rows = table.lines().map(row -> split(row, " | ")).toList();
      SequencedMap<String, Key> keys = new LinkedHashMap<>();
      for (List<String> row : rows) {
        if (row.size() >= 4) {
          Key key = key(row);
          keys.put(key.name(), key);
        }
      }
      if (!keys.isEmpty()) { // The text before the first table is an introduction.
        List<String> notes =
            table.lines().skip(1).filter(row -> !row.isEmpty() && !row.contains(" | ")).toList();
        tables.put(rows.getFirst().getFirst(), new Keys(rows.getFirst().getLast(), notes, keys));
      }
    }
    return tables;
  }

  private static Key key(List<String> row) {
    List<String> dated = split(row.getFirst(), " since ");
    List<String> names = split(dated.getFirst(), " (was ");
    return new Key(
        names.getFirst(),
        names.getLast().replace(")", ""),
        row.get(1),
        Kind.parse(row.get(1)),
        row.get(2),
        row.get(3),
        row.size() == 4 ? "" : row.get(4),
        dated.size() == 1 ? 0 : Integer.parseInt(dated.getLast()));
  }

  /** Without regular expressions, which would delay the start of every command. */
  private static List<String> split(String text, String separator) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, from)) {
      parts.add(text.substring(from, at));
      from = at + separator.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  /** The text of a resource file in the package of {@code beside}. */
  public static String text(Class<?> beside, String file) {
    try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Appends the keys of {@code more}. */
  public Keys and(Keys more) {
    SequencedMap<String, Key> both = new LinkedHashMap<>(byName);
    more.byName.forEach(both::putIfAbsent);
    return new Keys(example, notes, both);
  }

  /** Returns a copy without one key. */
  public Keys without(String name) {
    SequencedMap<String, Key> others = new LinkedHashMap<>(byName);
    others.remove(name);
    return new Keys(example, notes, others);
  }

  /** The key with this documented or released name, which may be one of the user's own. */
  public Optional<Key> find(String name) {
    Key known = byName.get(name.startsWith(OWN_PREFIX) ? OWN : name);
    if (known != null) {
      return Optional.of(known);
    }
    for (Key key : byName.values()) {
      if (key.isRenamed() && key.releasedName().equals(name)) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /**
   * The name under which the model keeps a value. It is part of the digest of a resource's
   * parameters, so another name would restart the resource.
   */
  public String releasedName(String name) {
    return find(name).filter(Key::isRenamed).map(Key::releasedName).orElse(name);
  }

  /** The documented name for a released one. Any other name is returned unchanged. */
  public String currentName(String name) {
    return find(name).filter(Key::isRenamed).map(Key::name).orElse(name);
  }

  /** The same values under their documented names. */
  public SortedMap<String, String> withCurrentNames(Map<String, String> values) {
    SortedMap<String, String> renamed = new TreeMap<>();
    values.forEach((name, value) -> renamed.put(currentName(name), value));
    return renamed;
  }

  /** Looks up a key that must exist. */
  public Key get(String name) {
    return find(name).orElseThrow(() -> new IllegalArgumentException("no key '" + name + "'"));
  }

  /** All key names except the entry for user-defined keys. */
  public Collection<String> names() {
    return byName.keySet().stream().filter(name -> !name.equals(OWN)).toList();
  }
}
