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

/**
 * The keys that may stand in one mapping.
 *
 * @param example the mapping as it may be written
 * @param notes lines of the table that are no keys
 * @param byName in the order of the reference
 */
public record Keys(String example, List<String> notes, SequencedMap<String, Key> byName) {
  /** Begins the names of keys that are the user's own. */
  public static final String OWN_PREFIX = "x-";

  /** Stands in a table for all of them. */
  private static final String OWN = OWN_PREFIX + "…";

  public Keys {
    notes = List.copyOf(notes);
    byName = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(byName));
  }

  /**
   * Reads tables: {@code == NAME | EXAMPLE} begins one, and each key has a line {@code NAME | KIND
   * | STANDARD | MEANING | EXAMPLE}, the last of which may be missing.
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
          Kind kind = Kind.parse(row.get(1));
          String example = row.size() == 4 ? "" : row.get(4);
          keys.put(
              row.get(0), new Key(row.get(0), row.get(1), kind, row.get(2), row.get(3), example));
        }
      }
      if (!keys.isEmpty()) { // Before the first table stands what it is all about.
        List<String> notes =
            table.lines().skip(1).filter(row -> !row.isEmpty() && !row.contains(" | ")).toList();
        tables.put(rows.getFirst().getFirst(), new Keys(rows.getFirst().getLast(), notes, keys));
      }
    }
    return tables;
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

  private static String text(Class<?> beside, String file) {
    try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(file), file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** These and, after them, those of {@code more}. */
  public Keys and(Keys more) {
    SequencedMap<String, Key> both = new LinkedHashMap<>(byName);
    more.byName.forEach(both::putIfAbsent);
    return new Keys(example, notes, both);
  }

  /** All but one. */
  public Keys without(String name) {
    SequencedMap<String, Key> others = new LinkedHashMap<>(byName);
    others.remove(name);
    return new Keys(example, notes, others);
  }

  /** The key of that name, which may be one of the user's own. */
  public Optional<Key> find(String name) {
    Key known = byName.get(name);
    return Optional.ofNullable(
        known == null && name.startsWith(OWN_PREFIX) ? byName.get(OWN) : known);
  }

  /** A key that is known to be there. */
  public Key get(String name) {
    return find(name).orElseThrow(() -> new IllegalArgumentException("no key '" + name + "'"));
  }

  /** All names but the user's own. */
  public Collection<String> names() {
    return byName.keySet().stream().filter(name -> !name.equals(OWN)).toList();
  }
}
