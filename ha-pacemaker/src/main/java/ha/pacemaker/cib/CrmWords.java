package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words of one command of crm shell, taken one after the other. */
final class CrmWords {
  private static final Pattern SCORE = Pattern.compile("([^:={}]+):");

  /** A word without its quotes. */
  record Word(String text, SourcePosition position) {}

  private final List<Word> words;
  private int at;

  private CrmWords(List<Word> words) {
    this.words = words;
  }

  /**
   * The commands of a text: one a line, except where a backslash ends it; lines that begin with #
   * are comments.
   *
   * @throws IllegalArgumentException that says where, if a quote is not closed
   */
  static List<CrmWords> commands(String file, String text) {
    List<CrmWords> commands = new ArrayList<>();
    List<Word> words = new ArrayList<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (line.isBlank()) {
        continue;
      }
      boolean comment = line.stripLeading().startsWith("#") && words.isEmpty();
      boolean more = !comment && words(line, file, number, words);
      if (!more && !words.isEmpty()) {
        commands.add(new CrmWords(words));
        words = new ArrayList<>();
      }
    }
    if (!words.isEmpty()) {
      commands.add(new CrmWords(words));
    }
    return commands;
  }

  /** Adds the words of a line; whether the command goes on in the next one. */
  private static boolean words(String line, String file, int number, List<Word> into) {
    StringBuilder word = new StringBuilder();
    int begin = -1;
    char quote = 0;
    for (int i = 0; i <= line.length(); i++) {
      char c = i < line.length() ? line.charAt(i) : ' ';
      if (quote == 0 && Character.isWhitespace(c)) {
        if (begin >= 0) {
          into.add(new Word(word.toString(), new SourcePosition(file, number, begin + 1)));
          word.setLength(0);
          begin = -1;
        }
        continue;
      }
      if (c == '\\' && line.substring(i + 1).isBlank()) {
        return true;
      }
      begin = begin < 0 ? i : begin;
      if (c == quote) {
        quote = 0;
      } else if (quote == 0 && (c == '"' || c == '\'')) {
        quote = c;
      } else if (c == '\\' && quote != '\'') {
        i++;
        word.append(line.charAt(i));
      } else {
        word.append(c);
      }
    }
    if (quote != 0) {
      throw new IllegalArgumentException(
          new SourcePosition(file, number, begin + 1) + ": the quote is not closed in this line");
    }
    return false;
  }

  boolean isEmpty() {
    return at == words.size();
  }

  int left() {
    return words.size() - at;
  }

  /** The next word, which stays; empty at the end. */
  String next() {
    return isEmpty() ? "" : words.get(at).text();
  }

  /** Where the next word stands, or the last one. */
  SourcePosition position() {
    return words.get(Math.min(at, words.size() - 1)).position();
  }

  /**
   * Takes the next word.
   *
   * @param expected what it has to be, for the message if there is none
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

  /** Takes the next word if it is like this. */
  Optional<Matcher> match(Pattern word) {
    Matcher matcher = word.matcher(next());
    if (isEmpty() || !matcher.matches()) {
      return Optional.empty();
    }
    at++;
    return Optional.of(matcher);
  }

  /** Takes words as long as they are like this, and hands on their two groups. */
  void pairs(Pattern word, BiConsumer<String, String> each) {
    for (var pair = match(word); pair.isPresent(); pair = match(word)) {
      each.accept(pair.get().group(1), pair.get().group(2));
    }
  }

  /** An element that stands where the next word does. */
  XmlElement element(String name) {
    return new XmlElement(name, position());
  }

  /** Takes the last word if it is like this: {@code symmetrical=false}. */
  Optional<Matcher> last(Pattern word) {
    Matcher matcher = word.matcher(isEmpty() ? "" : words.getLast().text());
    if (isEmpty() || !matcher.matches()) {
      return Optional.empty();
    }
    words.removeLast();
    return Optional.of(matcher);
  }

  /**
   * Takes a score, {@code 100:} or {@code -inf:}, or the name of an attribute that has it; whether
   * there is one.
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

  /** The failure of a reader that finds something else here. */
  IllegalArgumentException wrong(String expected) {
    String found = isEmpty() ? "the command ends here" : "'" + next() + "'";
    return new IllegalArgumentException(
        position() + ": " + found + ", where " + expected + " is expected");
  }
}
