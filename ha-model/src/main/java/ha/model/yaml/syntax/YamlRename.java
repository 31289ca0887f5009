package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces single keys and values in a YAML text, and checks that nothing else changes. */
public record YamlRename(YamlEdit edit) {
  /** The old and the new text of a key or value. */
  public record RenamedWord(String before, String after) {}

  /**
   * The values of the text. Each position has its path in place of a file name, so that the uses of
   * one alias have different positions.
   */
  public Yaml root() {
    return copy(edit.root(), "", Map.of());
  }

  /**
   * Replaces the words at these positions of {@link #root}.
   *
   * @throws UnsafeEdit if an alias shares a word with a place that must not change
   */
  public YamlEdit replace(Map<SourcePosition, RenamedWord> words) throws UnsafeEdit {
    // From the right, so that the other columns stay valid.
    Map<SourcePosition, RenamedWord> written =
        new TreeMap<>(
            Comparator.comparingInt(SourcePosition::line).thenComparingInt(at -> -at.column()));
    written.putAll(words);
    String yaml = edit.text();
    String[] lines = yaml.split("\n", -1);
    written.forEach((at, word) -> {
      if (at.line() <= lines.length) {
        lines[at.line() - 1] = replaced(lines[at.line() - 1], at.column(), word);
      }
    });
    return YamlEdit.checked(
        String.join("\n", lines),
        YamlEdit.data(copy(edit.root(), "", words)),
        written.values().stream().limit(1).map(RenamedWord::before).toList());
  }

  /** An anchor or a quote may precede the word. */
  private static String replaced(String line, int column, RenamedWord word) {
    return line.replaceFirst(
        "^(.{%d}(?:&\\S+\\s+)?['\"]?)%s".formatted(column - 1, Pattern.quote(word.before())),
        "$1" + Matcher.quoteReplacement(word.after()));
  }

  private static Yaml copy(Yaml value, String path, Map<SourcePosition, RenamedWord> words) {
    SourcePosition at = within(path, value.position());
    return switch (value) {
      case Yaml.Scalar scalar ->
          new Yaml.Scalar(text(scalar.text(), at, words), scalar.plain(), at);
      case Yaml.Sequence list -> {
        List<Yaml> items = new ArrayList<>();
        list.items().forEach(item -> items.add(copy(item, path + "/" + items.size(), words)));
        yield new Yaml.Sequence(items, at);
      }
      case Yaml.Mapping mapping -> {
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (Yaml.Entry entry : mapping.entries()) {
          SourcePosition keyAt = within(path, entry.position());
          String key = text(entry.key(), keyAt, words);
          entries.put(
              key,
              new Yaml.Entry(key, keyAt, copy(entry.value(), path + "/" + entry.key(), words)));
        }
        yield new Yaml.Mapping(List.copyOf(entries.values()), at);
      }
    };
  }

  private static String text(
      String old, SourcePosition at, Map<SourcePosition, RenamedWord> words) {
    return Optional.ofNullable(words.get(at)).map(RenamedWord::after).orElse(old);
  }

  private static SourcePosition within(String path, SourcePosition position) {
    return new SourcePosition(path, position.line(), position.column());
  }
}
