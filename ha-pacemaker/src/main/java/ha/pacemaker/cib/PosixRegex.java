package ha.pacemaker.cib;

import java.util.Locale;
import java.util.regex.Pattern;

/** Regular expressions as Pacemaker reads them. */
final class PosixRegex {
  private static final Pattern KIND = Pattern.compile("\\[:([a-z])([a-z]+):]");

  private PosixRegex() {}

  /**
   * Translates the expression to Java, which writes {@code [[:alpha:]]} as {@code [\p{Alpha}]} and
   * gives {@code (?} a special meaning.
   */
  static String inJava(String expression) {
    return KIND.matcher(expression.replace("(?", "(\\?"))
        .replaceAll(kind -> "\\\\p{" + kind.group(1).toUpperCase(Locale.ROOT) + kind.group(2) + "}")
        .replace("{Xdigit}", "{XDigit}");
  }
}
