package ha.model;

import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/** Compares texts such as {@code 1.0.0} or {@code pc-q35-7.2} by their numbers. */
public final class Versions {
  private static final Pattern NUMBER = Pattern.compile("\\b\\d{1,6}|(?<=rhel)\\d{1,6}");

  public static final Comparator<String> ORDER =
      (one, other) -> Arrays.compare(numbers(one), numbers(other));

  private Versions() {}

  /** The first number, or 0. */
  public static int major(String text) {
    return Arrays.stream(numbers(text)).findFirst().orElse(0);
  }

  private static int[] numbers(String text) {
    return NUMBER.matcher(text).results().mapToInt(n -> Integer.parseInt(n.group())).toArray();
  }
}
