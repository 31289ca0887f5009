package ha.agents;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Splits a parameter into words: {@code nginx -g 'daemon off;'} or {@code [nginx, -g, "daemon
 * off;"]}. No shell is used, and only quotes and backslashes are special.
 */
public final class Words {
  private final String text;
  private final boolean list;
  private int at;

  private Words(String text) {
    this.list = text.startsWith("[") && text.endsWith("]") && text.length() > 1;
    this.text = list ? text.substring(1, text.length() - 1) : text;
  }

  /**
   * Reads all words.
   *
   * @throws IllegalArgumentException if a quote is not closed
   */
  public static List<String> of(String text) {
    return new Words(text.strip()).all();
  }

  /**
   * Reads variables, each a word of the form {@code NAME=VALUE}.
   *
   * @throws IllegalArgumentException if a word has another form, or a quote is not closed
   */
  public static SortedMap<String, String> variables(String text) {
    SortedMap<String, String> variables = new TreeMap<>();
    for (String word : of(text)) {
      int equals = word.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "word " + (variables.size() + 1) + " is not in the form NAME=VALUE");
      }
      variables.put(word.substring(0, equals), word.substring(equals + 1));
    }
    return variables;
  }

  private List<String> all() {
    List<String> words = new ArrayList<>();
    skip();
    while (at < text.length()) {
      words.add(word());
      skip();
    }
    return List.copyOf(words);
  }

  /** Skips white space, and also commas in a list. */
  private void skip() {
    while (at < text.length() && separates(text.charAt(at))) {
      at++;
    }
  }

  private boolean separates(char c) {
    return list ? c == ',' || Character.isWhitespace(c) : Character.isWhitespace(c);
  }

  private String word() {
    StringBuilder word = new StringBuilder();
    int quotedUpTo = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (list ? c == ',' : Character.isWhitespace(c)) {
        break;
      }
      at++;
      switch (c) {
        case '\'', '"' -> {
          quoted(c, word);
          quotedUpTo = word.length();
        }
        case '\\' -> {
          word.append(at < text.length() ? text.charAt(at++) : '\\');
          quotedUpTo = word.length();
        }
        default -> word.append(c);
      }
    }
    return word.substring(0, quotedUpTo) + word.substring(quotedUpTo).stripTrailing();
  }

  private void quoted(char quote, StringBuilder word) {
    int opened = at;
    while (at < text.length() && text.charAt(at) != quote) {
      char c = text.charAt(at++);
      if (c == '\\' && quote == '"' && at < text.length()) {
        c = escaped(text.charAt(at++));
      }
      word.append(c);
    }
    if (at == text.length()) {
      throw new IllegalArgumentException(
          "the quote " + quote + " at character " + opened + " is not closed");
    }
    at++;
  }

  private static char escaped(char c) {
    return switch (c) {
      case 'n' -> '\n';
      case 't' -> '\t';
      default -> c;
    };
  }
}
