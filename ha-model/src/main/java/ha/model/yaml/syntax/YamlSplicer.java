package ha.model.yaml.syntax;

import ha.model.yaml.syntax.YamlSpan.Item;
import java.util.List;
import java.util.Optional;

/**
 * Makes one change to a YAML text in the style of the surrounding lines. It does not check the
 * result; {@link YamlEdit} does.
 */
final class YamlSplicer {
  private final String text;
  private final YamlSpan root;
  private final String newline;

  YamlSplicer(String text) {
    this.text = text;
    this.root = YamlSpan.of(text);
    this.newline =
        text.contains("\r\n") ? "\r\n" : text.contains("\r") && !text.contains("\n") ? "\r" : "\n";
  }

  /** Sets the value at a path of keys, and creates the mappings that are missing. */
  String put(List<String> path, String value) {
    YamlSpan parent = root;
    for (int i = 0; ; i++) {
      Optional<Item> found = parent.item(path.get(i));
      if (found.isEmpty()) {
        return append(parent, path.subList(i, path.size()), value, i == 0);
      }
      YamlSpan child = found.get().value();
      List<String> rest = path.subList(i + 1, path.size());
      if (rest.isEmpty()) {
        return replace(child, value);
      } else if (child.type() == YamlSpan.Type.ALIAS) {
        String alias = text.substring(child.start(), child.end());
        return replace(child, "{<<: " + alias + ", " + inline(rest, value) + "}");
      } else if (child.items().isEmpty()) {
        return parent.flow() || (child.flow() && i > 0)
            ? replace(child, "{" + inline(rest, value) + "}")
            : fill(found.get(), rest, value);
      }
      parent = child;
    }
  }

  /** Replaces the value at a path, following aliases. Without such a value nothing changes. */
  String replace(List<String> path, String value) {
    Optional<YamlSpan> at = Optional.of(root);
    for (String key : path) {
      at =
          at.flatMap(span -> span.item(key))
              .map(item -> item.value().target().orElse(item.value()));
    }
    return at.map(span -> replace(span, value)).orElse(text);
  }

  /** Replaces the value at a path with a literal block. */
  String asBlock(List<String> path, String lines) {
    Optional<Item> at = root.item(path.getFirst());
    for (String key : path.subList(1, path.size())) {
      at = at.flatMap(item -> item.value().item(key));
    }
    return at.map(
            item -> {
              String start = newline + " ".repeat(item.column() + indentation());
              return replace(
                  item.value(), "|" + start + String.join(start, lines.lines().toList()));
            })
        .orElse(text);
  }

  /** The text of a top-level entry, from its key to the end of its last line. */
  Optional<String> section(String key) {
    return root.item(key).map(item -> text.substring(item.start(), lineEnd(item.end())));
  }

  /** Replaces a top-level entry, or adds it after the last of the earlier keys that exists. */
  String withSection(String key, String section, List<String> earlierKeys) {
    String lines = String.join(newline, section.lines().toList());
    Optional<Item> old = root.item(key);
    if (old.isPresent()) {
      return spliced(old.get().start(), lineEnd(old.get().end()), lines);
    }
    int end =
        earlierKeys.reversed().stream()
            .flatMap(earlier -> root.item(earlier).stream())
            .findFirst()
            .map(Item::end)
            .orElse(root.end());
    int at = endOfNestedComments(lineEnd(end), 0);
    return spliced(at, at, newline + newline + lines);
  }

  private String replace(YamlSpan old, String value) {
    return spliced(old.start(), old.end(), old.start() == old.end() ? " " + value : value);
  }

  private String append(YamlSpan mapping, List<String> path, String value, boolean section) {
    if (mapping.items().isEmpty()) {
      return replace(mapping, "{" + inline(path, value) + "}");
    }
    Item last = mapping.items().getLast();
    if (!mapping.flow()) {
      int at = endOfNestedComments(lineEnd(last.end()), last.column());
      return spliced(at, at, (section ? newline : "") + lines(last.column(), path, value));
    }
    if (!startsLine(last.start())) {
      return spliced(last.end(), last.end(), ", " + inline(path, value));
    }
    String entry = newline + " ".repeat(last.column()) + inline(path, value);
    int comma = afterComma(last.end());
    int at = endsLine(comma) ? lineEnd(comma) : last.end();
    return comma > last.end() && at >= comma
        ? spliced(at, at, entry + ",")
        : spliced(last.end(), at, "," + text.substring(last.end(), at) + entry);
  }

  /** Turns an empty value into a block. A comment stays on the line of the key. */
  private String fill(Item item, List<String> path, String value) {
    YamlSpan empty = item.value();
    int from = empty.start();
    while (text.charAt(from - 1) == ' ') {
      from--;
    }
    int at = endOfNestedComments(lineEnd(empty.end()), item.column());
    return spliced(
        from,
        at,
        text.substring(empty.end(), at) + lines(item.column() + indentation(), path, value));
  }

  private static String inline(List<String> path, String value) {
    String key = YamlEmitter.scalar(path.getFirst()) + ": ";
    return path.size() == 1
        ? key + value
        : key + "{" + inline(path.subList(1, path.size()), value) + "}";
  }

  private String lines(int column, List<String> path, String value) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < path.size(); i++) {
      lines.append(newline).repeat(' ', column + i * indentation());
      lines.append(YamlEmitter.scalar(path.get(i))).append(':');
    }
    return lines + " " + value;
  }

  /** The number of spaces per level that the file uses. */
  private int indentation() {
    return root.items().stream()
        .filter(
            section -> section.value().type() == YamlSpan.Type.MAPPING && !section.value().flow())
        .map(section -> section.value().items().getFirst().column() - section.column())
        .findFirst()
        .orElse(2);
  }

  /** Removes the entry or element at a path of keys and indexes, with the comments on its lines. */
  String remove(List<?> path) {
    Optional<YamlSpan> parent = Optional.of(root);
    for (Object name : path.subList(0, path.size() - 1)) {
      parent = parent.flatMap(span -> span.item(name)).map(Item::value);
    }
    return parent
        .flatMap(span -> span.item(path.getLast()).map(item -> remove(span, item)))
        .orElse(text);
  }

  private String remove(YamlSpan parent, Item item) {
    int start = start(parent, item);
    int end = parent.flow() ? afterComma(item.end()) : item.end();
    if (startsLine(start) && endsLine(end) && lineStart(start) > 0) {
      int from = lineStart(start) - (text.startsWith("\r\n", lineStart(start) - 2) ? 2 : 1);
      return spliced(from, lineEnd(end), "");
    }
    int index = parent.items().indexOf(item);
    if (!parent.flow()) {
      boolean last = index + 1 == parent.items().size();
      return spliced(start, last ? end : start(parent, parent.items().get(index + 1)), "");
    }
    if (end > item.end()) {
      return spliced(start, endsLine(end) ? end : afterBlanks(end), "");
    }
    boolean afterOther = index > 0 && !startsLine(start);
    return spliced(afterOther ? parent.items().get(index - 1).end() : start, end, "");
  }

  private int start(YamlSpan parent, Item item) {
    return parent.type() == YamlSpan.Type.LIST && !parent.flow()
        ? text.lastIndexOf('-', item.start() - 1)
        : item.start();
  }

  /** Comments that are indented deeper than an entry belong to it. */
  private int endOfNestedComments(int lineEnd, int column) {
    int end = lineEnd;
    while (end < text.length()) {
      int next = end + (text.startsWith("\r\n", end) ? 2 : 1);
      int first = afterBlanks(next);
      if (!text.startsWith("#", first) || first - next <= column) {
        break;
      }
      end = lineEnd(first);
    }
    return end;
  }

  private boolean startsLine(int index) {
    return text.substring(lineStart(index), index).isBlank();
  }

  private boolean endsLine(int index) {
    int next = afterBlanks(index);
    return next == lineEnd(index) || text.charAt(next) == '#';
  }

  private int lineStart(int index) {
    int start = index;
    while (start > 0 && !isBreak(start - 1)) {
      start--;
    }
    return start;
  }

  private int lineEnd(int index) {
    int end = index;
    while (end < text.length() && !isBreak(end)) {
      end++;
    }
    return end;
  }

  private boolean isBreak(int index) {
    return text.charAt(index) == '\n' || text.charAt(index) == '\r';
  }

  private int afterBlanks(int index) {
    int next = index;
    while (text.startsWith(" ", next) || text.startsWith("\t", next)) {
      next++;
    }
    return next;
  }

  private int afterComma(int index) {
    return text.startsWith(",", afterBlanks(index)) ? afterBlanks(index) + 1 : index;
  }

  private String spliced(int from, int to, String replacement) {
    return text.substring(0, from) + replacement + text.substring(to);
  }
}
