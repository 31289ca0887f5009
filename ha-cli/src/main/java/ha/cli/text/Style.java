package ha.cli.text;

import java.util.Locale;
import java.util.Map;

/**
 * The terminal's capabilities.
 *
 * @param colour whether it supports ANSI colors
 * @param unicode whether it supports characters beyond ASCII
 */
public record Style(boolean colour, boolean unicode) {
  private static final String FROM = "●○◐◌✔✖▲├└│─→·…—“”’−";
  private static final String TO = "*o~.+x!|`|->-~-\"\"'-";

  /**
   * Derives the style from the environment. {@code NO_COLOR} (no-color.org) and {@code CLICOLOR=0}
   * disable colors, and {@code CLICOLOR_FORCE} enables them. Otherwise they depend on {@code
   * terminal}. The locale determines the support for UTF-8.
   */
  public static Style of(Map<String, String> environment, boolean terminal) {
    return new Style(colour(environment, terminal), utf8(environment));
  }

  private static boolean colour(Map<String, String> environment, boolean terminal) {
    if (!environment.getOrDefault("NO_COLOR", "").isEmpty()) {
      return false;
    }
    if (!environment.getOrDefault("CLICOLOR_FORCE", "0").equals("0")) {
      return true;
    }
    return terminal
        && !environment.getOrDefault("CLICOLOR", "1").equals("0")
        && !environment.getOrDefault("TERM", "").equals("dumb");
  }

  /** Whether the locale's encoding is UTF-8; POSIX: LC_ALL, then LC_CTYPE, then LANG. */
  public static boolean utf8(Map<String, String> environment) {
    for (String name : new String[] {"LC_ALL", "LC_CTYPE", "LANG"}) {
      String value = environment.getOrDefault(name, "");
      if (!value.isEmpty()) {
        String encoding = value.toLowerCase(Locale.ROOT);
        return encoding.contains("utf-8") || encoding.contains("utf8");
      }
    }
    return false;
  }

  /** Appends a line with its escape sequences, without a newline. */
  void show(Line line, StringBuilder shown) {
    int start = shown.length();
    for (int i = 0; i < line.spans().size(); i++) {
      Line.Span span = line.spans().get(i);
      String spaced = span.text().replace(Line.UNBROKEN, ' ');
      String text = unicode ? spaced : ascii(spaced);
      String code = colour ? span.tone().code() : "";
      if (!code.isEmpty() && !text.isBlank()) {
        shown.append("\u001B[").append(code).append('m').append(text).append("\u001B[0m");
      } else {
        shown.append(text);
      }
    }
    int end = shown.length();
    while (end > start && shown.charAt(end - 1) == ' ') {
      end--;
    }
    shown.setLength(end);
  }

  /** Replaces each character by one ASCII character, so that tables stay aligned. */
  private static String ascii(String text) {
    StringBuilder ascii = new StringBuilder(text.length());
    text.codePoints()
        .forEach(c -> {
          int known = FROM.indexOf(c);
          ascii.append(c < 0x7F ? (char) c : known < 0 ? '?' : TO.charAt(known));
        });
    return ascii.toString();
  }
}
