package ha.model;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Text form of durations: a whole number and its unit, {@code 500ms}, {@code 10s}, {@code 2min},
 * {@code 1h}, {@code 7d}. {@link #readAny} also accepts the formats of agents, fence devices and
 * Pacemaker.
 */
public final class Durations {
  /** Longer durations are clamped, so that sums and small multiples fit in 64-bit nanoseconds. */
  public static final Duration MAX = Duration.ofDays(3650);

  private static final Duration MIN = Duration.ZERO.minus(MAX);

  /** The name of units that the native format does not have. */
  private static final String NOT_HERE = "";

  /** A unit with its native name and its alternative spellings. */
  private record Unit(Duration length, String name, List<String> elsewhere) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit(Duration.ofSeconds(1), "s", List.of("", "sec", "secs", "second", "seconds")),
          new Unit(Duration.ofMillis(1), "ms", List.of("msec", "millis", "milliseconds")),
          new Unit(Duration.ofMinutes(1), "min", List.of("m", "mins", "minute", "minutes")),
          new Unit(Duration.ofHours(1), "h", List.of("hr", "hrs", "hour", "hours")),
          new Unit(Duration.ofDays(1), "d", List.of("day", "days")),
          new Unit(Duration.ofDays(7), NOT_HERE, List.of("w", "week", "weeks")),
          new Unit(Duration.ofNanos(1000), NOT_HERE, List.of("us", "usec")));

  /** A text split into its leading digits and the rest. */
  private record Parts(String number, String unit) {
    static Parts of(String text) {
      int digits = 0;
      while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
        digits++;
      }
      return new Parts(text.substring(0, digits), text.substring(digits));
    }

    /** The unit by any of its names. */
    Optional<Unit> anyUnit() {
      String word = unit.strip().toLowerCase(Locale.ROOT);
      for (Unit known : UNITS) {
        if (!number.isEmpty() && (known.name.equals(word) || known.elsewhere.contains(word))) {
          return Optional.of(known);
        }
      }
      return Optional.empty();
    }
  }

  private static final Pattern SEVERAL = Pattern.compile("([0-9]+ *[a-zA-Z]+ *){2,}");
  private static final Pattern ONE = Pattern.compile("[0-9]+ *[a-zA-Z]+");

  /** Digits that are certain to fit a {@code long} of milliseconds in any unit. */
  private static final int MAX_DIGITS = 9;

  private Durations() {}

  /** Parses the native format. Empty unless the text is an integer with a unit. */
  public static Optional<Duration> read(String text) {
    Parts parts = Parts.of(text);
    return parts
        .anyUnit()
        .filter(unit -> unit.name.equals(parts.unit))
        .filter(unit -> parts.number.length() <= MAX_DIGITS)
        .map(unit -> min(unit.length.multipliedBy(Long.parseLong(parts.number)), MAX));
  }

  /**
   * Parses any common format: {@code 10} (seconds), {@code 2m}, {@code 5 sec}, {@code 1m30s},
   * {@code PT5M}; empty if it is not a duration.
   */
  public static Optional<Duration> readAny(String text) {
    return readUnbounded(text).map(duration -> max(min(duration, MAX), MIN));
  }

  private static Optional<Duration> readUnbounded(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO); // The default of several options of every resource.
    }
    String stripped = text.strip();
    try {
      if (stripped.startsWith("P")) {
        boolean shortened = stripped.matches("P\\d+[HS]");
        return Optional.of(Duration.parse(shortened ? "PT" + stripped.substring(1) : stripped));
      }
      Parts parts = Parts.of(stripped);
      Optional<Unit> unit = parts.anyUnit();
      if (unit.isEmpty() && SEVERAL.matcher(stripped).matches()) {
        return ONE.matcher(stripped)
            .results()
            .map(one -> readAny(one.group()))
            .reduce((sum, next) -> sum.flatMap(a -> next.map(a::plus)))
            .orElseThrow();
      }
      return unit.map(one -> one.length.multipliedBy(Long.parseLong(parts.number)));
    } catch (ArithmeticException | DateTimeException | NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Converts a duration in another format to the native format. */
  public static Optional<String> meant(String text) {
    if (SEVERAL.matcher(text.strip()).matches()) {
      return readAny(text).map(Durations::text);
    }
    Parts parts = Parts.of(text.strip());
    return parts
        .anyUnit()
        .filter(unit -> !unit.name.equals(NOT_HERE))
        .map(unit -> parts.number + unit.name);
  }

  /**
   * As {@link #read}.
   *
   * @throws IllegalArgumentException if {@code text} is no duration
   */
  public static Duration parse(String text) {
    return read(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'" + text + "' is not a duration; use a whole number and a unit, such as 10s"));
  }

  /**
   * Formats a duration in the largest exact unit: hours, minutes, seconds or milliseconds.
   * Fractions of a millisecond are dropped.
   */
  public static String text(Duration duration) {
    long millis = duration.toMillis();
    if (millis % 1000 != 0) {
      return millis + "ms";
    }
    long seconds = millis / 1000;
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    return seconds % 3600 == 0 ? seconds / 3600 + "h" : seconds / 60 + "min";
  }

  public static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  public static Duration max(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** Rounded for display: {@code 250 ms}, {@code 3.2 s}. */
  public static String rounded(Duration duration) {
    long millis = duration.toMillis();
    return millis < 1000
        ? millis + " ms"
        : millis % 1000 == 0
            ? millis / 1000 + " s"
            : String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
  }
}
