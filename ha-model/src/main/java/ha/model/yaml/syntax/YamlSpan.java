package ha.model.yaml.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * The place of a value in a YAML text. Unlike {@link Yaml}, it shows aliases and merge keys as they
 * are written.
 *
 * @param start the index of the first character
 * @param end the index after the last character, without trailing blanks and comments
 * @param flow true for a mapping or list in brackets
 * @param items the entries of a mapping, or the elements of a list
 * @param target the value that an alias refers to
 */
record YamlSpan(
    Type type, int start, int end, boolean flow, List<Item> items, Optional<YamlSpan> target) {
  enum Type {
    SCALAR,
    ALIAS,
    MAPPING,
    LIST
  }

  /**
   * An entry of a mapping or an element of a list.
   *
   * @param name the key, or the index in the list
   * @param start the start of the key or of the element
   */
  record Item(Object name, int start, int column, int end, YamlSpan value) {}

  /** The root of a valid document. */
  static YamlSpan of(String text) {
    return new Reader(text).root();
  }

  Optional<Item> item(Object name) {
    return items.stream().filter(item -> item.name().equals(name)).findFirst();
  }

  private static final class Reader {
    private final String text;
    private final BoundedParser parser;
    private final Map<String, YamlSpan> anchors = new HashMap<>();

    /** The parser counts code points, but a string counts chars. */
    private final int[] offsets;

    Reader(String text) {
      this.text = text;
      this.parser =
          new BoundedParser(
              LoadSettings.builder()
                  .setCodePointLimit(Integer.MAX_VALUE)
                  .setBufferSize(Math.max(1024, text.length() / 16))
                  .build(),
              text);
      this.offsets =
          IntStream.rangeClosed(0, text.length())
              .filter(i -> i == text.length() || !Character.isLowSurrogate(text.charAt(i)))
              .toArray();
    }

    YamlSpan root() {
      Event event = parser.next();
      while (!(event instanceof NodeEvent)) {
        event = parser.next();
      }
      return value(event);
    }

    private YamlSpan value(Event event) {
      int start = index(event.getStartMark());
      int end = index(event.getEndMark());
      if (event instanceof AliasEvent alias) {
        Optional<YamlSpan> target = Optional.ofNullable(anchors.get(alias.getAlias().getValue()));
        return new YamlSpan(Type.ALIAS, start, end, false, List.of(), target);
      }
      while (end > start && Character.isWhitespace(text.charAt(end - 1))) {
        end--;
      }
      YamlSpan span =
          event instanceof CollectionStartEvent collection
              ? collection(collection, start)
              : new YamlSpan(Type.SCALAR, start, end, false, List.of(), Optional.empty());
      ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), span));
      return span;
    }

    private YamlSpan collection(CollectionStartEvent first, int start) {
      boolean mapping = first instanceof MappingStartEvent;
      List<Item> items = new ArrayList<>();
      Event event = parser.next();
      while (event instanceof NodeEvent) {
        YamlSpan head = value(event);
        YamlSpan value = mapping ? value(parser.next()) : head;
        Object name = mapping && event instanceof ScalarEvent key ? key.getValue() : items.size();
        int column = event.getStartMark().orElseThrow().getColumn();
        items.add(new Item(name, head.start(), column, Math.max(head.end(), value.end()), value));
        event = parser.next();
      }
      // For the parser, a block lasts until the next one starts.
      int end = first.isFlow() ? index(event.getEndMark()) : items.getLast().end();
      return new YamlSpan(
          mapping ? Type.MAPPING : Type.LIST, start, end, first.isFlow(), items, Optional.empty());
    }

    private int index(Optional<Mark> mark) {
      return offsets[mark.orElseThrow().getIndex()];
    }
  }
}
