package ha.cli.report;

import ha.model.SecretNames;
import ha.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides secrets in texts: the values of everything that is called like a secret ({@link
 * SecretNames}), and these values wherever else they stand.
 */
final class SecretMasking {
  static final String MASK = "<masked>";

  private static final int SHORTEST = 3;

  /**
   * What stands before the value in {@code key: value}, {@code key=value} and {@code --key value}.
   * The value itself is read by hand: for a long one an expression would need a stack as deep.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?<key>(?<![\\w.-])-{1,2}[A-Za-z][\\w.-]*(?=[ \\t])|(?<![\\w.-])[\\w.-]+)"
              + "(?<between>\"?'?[ \\t]*[:=][ \\t]*|[ \\t]+)");

  /** The longest first, so that none is hidden in part. */
  private final TreeSet<String> secrets =
      new TreeSet<>((a, b) -> a.length() == b.length() ? a.compareTo(b) : b.length() - a.length());

  /** Learns the secrets that stand in a text; in YAML also those of several words or lines. */
  void learn(String text) {
    YamlSecrets.in(text).forEach(this::add);
    for (Range value : values(text)) {
      add(bare(text.substring(value.from(), value.to())));
    }
  }

  private void add(String secret) {
    if (secret.length() >= SHORTEST) {
      secrets.add(secret);
      String inJson = Json.text(secret);
      secrets.add(inJson.substring(1, inJson.length() - 1));
    }
  }

  /** The text without secrets. */
  String masked(String text) {
    String known = text;
    for (String secret : secrets) {
      known = known.replace(secret, MASK);
    }
    StringBuilder result = new StringBuilder();
    int done = 0;
    for (Range value : values(known)) {
      result.append(known, done, value.from());
      result.append(hidden(known.substring(value.from(), value.to())));
      done = value.to();
    }
    return result.append(known, done, known.length()).toString();
  }

  private record Range(int from, int to) {}

  /** Where values of secrets stand, in order. */
  private static List<Range> values(String text) {
    List<Range> found = new ArrayList<>();
    Matcher entry = KEY.matcher(text);
    int from = 0;
    while (entry.find(from)) {
      int end = isSecret(entry) ? valueEnd(text, entry.end()) : entry.end();
      if (end > entry.end()) {
        found.add(new Range(entry.end(), end));
        from = end;
      } else {
        from = entry.end("key");
      }
    }
    return found;
  }

  /** Of a quoted value its last quote; of another one the last character that can belong to it. */
  private static int valueEnd(String text, int from) {
    char quote = from < text.length() ? text.charAt(from) : ' ';
    if (quote == '"' || quote == '\'') {
      for (int i = from + 1; i < text.length(); i++) {
        if (text.charAt(i) == quote) {
          return i + 1;
        }
        i += quote == '"' && text.charAt(i) == '\\' ? 1 : 0;
      }
      return text.length();
    }
    int end = from;
    while (end < text.length() && " \t\r\n\"'".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    while (end > from && ",}]".indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return end;
  }

  /** Without a colon or an equals sign only options have values. */
  private static boolean isSecret(MatchResult entry) {
    String key = entry.group("key");
    return SecretNames.isSecret(key) && (key.startsWith("-") || !entry.group("between").isBlank());
  }

  private static String hidden(String value) {
    String quote = value.length() == bare(value).length() ? "" : value.substring(0, 1);
    return quote + MASK + quote;
  }

  private static String bare(String value) {
    boolean quoted = value.length() >= 2 && (value.charAt(0) == '"' || value.charAt(0) == '\'');
    return quoted ? value.substring(1, value.length() - 1) : value;
  }
}
