package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cursor over the words of one crm shell command. */
final class CrmWords {
  private static final Pattern SCORE = Pattern.compile("([^:={}]+):");

  /** A word without its quotes. */
  record Word(String text, SourcePosition position) {}

  private final List<Word> words;
  private int at;

  CrmWords(List<Word> words) {
    this.words = new ArrayList<>(words);
  }

  boolean isEmpty() {
    return at == words.size();
  }

  int left() {
    return words.size() - at;
  }

  /** Returns the next word without consuming it; empty at the end. */
  String next() {
    return isEmpty() ? "" : words.get(at).text();
  }

  /** The position of the next word, or of the last word at the end. */
  SourcePosition position() {
    return words.get(Math.min(at, words.size() - 1)).position();
  }

  /**
   * Consumes the next word.
   *
   * @param expected a description for the error if there is no word
   */
  String take(String expected) {
    if (isEmpty()) {
      throw wrong(expected);
    }
    return words.get(at++).text();
  }

  /** Takes the next word if it is this one. */
  boolean accept(String word) {
    boolean is = !isEmpty() && next().equalsIgnoreCase(word);
    at += is ? 1 : 0;
    return is;
  }

  /** Consumes the next word if it matches. */
  Optional<Matcher> match(Pattern word) {
    Matcher matcher = word.matcher(next());
    if (isEmpty() || !matcher.matches()) {
      return Optional.empty();
    }
    at++;
    return Optional.of(matcher);
  }

  /** Consumes words while they match, and passes their two groups to {@code each}. */
  void pairs(Pattern word, BiConsumer<String, String> each) {
    Set<String> names = new HashSet<>();
    for (var pair = match(word); pair.isPresent(); pair = match(word)) {
      if (!names.add(pair.get().group(1))) {
        throw twice(words.get(at - 1).position(), pair.get().group(1));
      }
      each.accept(pair.get().group(1), pair.get().group(2));
    }
  }

  static IllegalArgumentException twice(SourcePosition at, String name) {
    return new IllegalArgumentException(at + ": '" + name + "' is set twice; remove one");
  }

  /** Creates an element at the position of the next word. */
  XmlElement element(String name) {
    return new XmlElement(name, position());
  }

  /** Consumes the last word if it matches, for example {@code symmetrical=false}. */
  Optional<Matcher> last(Pattern word) {
    Matcher matcher = word.matcher(isEmpty() ? "" : words.getLast().text());
    if (isEmpty() || !matcher.matches()) {
      return Optional.empty();
    }
    words.removeLast();
    return Optional.of(matcher);
  }

  /**
   * Consumes a score, such as {@code 100:} or {@code -inf:}, or the name of a score attribute.
   * Returns whether one was present.
   */
  boolean score(XmlElement into) {
    String said = match(SCORE).map(matcher -> matcher.group(1)).orElse("");
    if (said.isEmpty()) {
      return false;
    }
    String score =
        switch (said) {
          case "mandatory", "Mandatory" -> "INFINITY";
          case "advisory", "Advisory" -> "0";
          default -> said.replaceFirst("(?i)inf(inity)?$", "INFINITY");
        };
    boolean number = score.matches("[+-]?(INFINITY|\\d+)");
    into.set(number ? "score" : "score-attribute", number ? score : said);
    return true;
  }

  /** The syntax error for an unexpected word at this position. */
  IllegalArgumentException wrong(String expected) {
    String found = isEmpty() ? "the command ends here" : "'" + next() + "'";
    return new IllegalArgumentException(
        position() + ": " + found + ", where " + expected + " is expected");
  }
}
