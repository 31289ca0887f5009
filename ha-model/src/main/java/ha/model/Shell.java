package ha.model;

import java.util.regex.Pattern;

/** Commands that people copy from our messages into a shell. */
public final class Shell {
  /** Matches words that have no shell metacharacters and are not options. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+=,][\\w./:@%+=,-]*");

  private Shell() {}

  /** Quotes an argument for a POSIX shell if necessary. */
  public static String word(Object value) {
    String text = value.toString();
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
