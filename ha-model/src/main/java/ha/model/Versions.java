package ha.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Pattern;

/** Compares texts such as {@code 1.0.0} or {@code pc-q35-7.2} by their numbers. */
public final class Versions {
  private static final Pattern NUMBER = Pattern.compile("\\b\\d{1,6}|(?<=rhel)\\d{1,6}");

  public static final Comparator<String> ORDER =
      (one, other) -> Arrays.compare(numbers(one), numbers(other));

  /** The first release of each format in which a daemon can run. */
  private static final Map<Integer, String> RELEASES = Map.of(10, "1.2", 11, "2.0");

  private Versions() {}

  /** Whether this version of {@code ha} knows the format of a running cluster. */
  public static boolean supports(String version, int format) {
    return ORDER.compare(version, RELEASES.getOrDefault(format, "0")) >= 0;
  }

  /** Whether a daemon of this version can be in one cluster with this release. */
  public static boolean allowsRollingUpgrade(String version) {
    return supports(version, Collections.min(RELEASES.keySet()));
  }

  /** The first number, or 0. */
  public static int major(String text) {
    return Arrays.stream(numbers(text)).findFirst().orElse(0);
  }

  private static int[] numbers(String text) {
    return NUMBER.matcher(text).results().mapToInt(n -> Integer.parseInt(n.group())).toArray();
  }
}
