package ha.policy.options;

import ha.model.Score;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads typed values out of options. */
public final class OptionValues {
  private OptionValues() {}

  /** The option as a boolean; {@code otherwise} if absent or invalid. */
  public static boolean flag(Map<String, String> options, String name, boolean otherwise) {
    return flag(options.get(name), otherwise);
  }

  /** Parses a boolean; {@code otherwise} if null or invalid. */
  public static boolean flag(@Nullable String text, boolean otherwise) {
    if (text == null) {
      return otherwise;
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "y", "1" -> true;
      case "false", "off", "no", "n", "0" -> false;
      default -> otherwise;
    };
  }

  /**
   * Parses the leading integer and ignores any unit after it. Returns zero if the integer is
   * missing or overflows.
   */
  public static long amount(String text) {
    String stripped = text.strip();
    int end = stripped.startsWith("-") || stripped.startsWith("+") ? 1 : 0;
    while (end < stripped.length() && stripped.charAt(end) >= '0' && stripped.charAt(end) <= '9') {
      end++;
    }
    try {
      return Long.parseLong(stripped.substring(0, end));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** The option as a boolean; {@code otherwise} if absent, and false if invalid. */
  public static boolean agrees(Map<String, String> options, String name, boolean otherwise) {
    String text = options.get(name);
    return text == null ? otherwise : flag(text, false);
  }

  /** The option as a count; {@code otherwise} if absent. */
  public static int count(Map<String, String> options, String name, int otherwise) {
    String text = options.get(name);
    return text == null ? otherwise : Score.of(amount(text)).value();
  }

  /** The option as a score's value; {@code otherwise} if absent or empty. */
  public static int score(Map<String, String> options, String name, int otherwise) {
    String text = options.getOrDefault(name, "");
    return text.isBlank() ? otherwise : score(text, otherwise);
  }

  /** The score or the amount that {@code text} begins with; {@code otherwise} if absent. */
  public static int score(@Nullable String text, int otherwise) {
    if (text == null) {
      return otherwise;
    }
    try {
      return Score.parse(text).value();
    } catch (IllegalArgumentException e) {
      return Score.of(amount(text)).value();
    }
  }
}
