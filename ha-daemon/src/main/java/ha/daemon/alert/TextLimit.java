package ha.daemon.alert;

import java.nio.charset.StandardCharsets;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/**
 * The maximum size of a text field of a service, measured after escaping.
 *
 * @param escape replaces each character independently of its neighbors
 */
record TextLimit(int max, ToIntFunction<String> size, UnaryOperator<String> escape) {
  private static final String ELLIPSIS = "…";

  /** Counts UTF-16 units, which are never fewer than the characters that a service counts. */
  static TextLimit characters(int max, UnaryOperator<String> escape) {
    return new TextLimit(max, String::length, escape);
  }

  static TextLimit bytes(int max) {
    return new TextLimit(max, text -> text.getBytes(StandardCharsets.UTF_8).length, text -> text);
  }

  boolean fits(String text) {
    return size.applyAsInt(escape.apply(text)) <= max;
  }

  /** The escaped text, truncated if necessary, but never within a character or an escape. */
  String apply(String text) {
    if (fits(text)) {
      return escape.apply(text);
    }
    StringBuilder kept = new StringBuilder();
    int room = max - size.applyAsInt(ELLIPSIS);
    for (int codePoint : text.codePoints().toArray()) {
      String escaped = escape.apply(Character.toString(codePoint));
      room -= size.applyAsInt(escaped);
      if (room < 0) {
        break;
      }
      kept.append(escaped);
    }
    return kept + ELLIPSIS;
  }
}
