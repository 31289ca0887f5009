package ha.model.limit;

import ha.model.Durations;
import java.time.Duration;
import java.time.Instant;

/**
 * The values that a field may have. The component that applies depends on the type of the field.
 *
 * @param characters maximum length of a text
 * @param lines maximum number of lines of a text
 * @param elements maximum size of a list, set or map
 * @param duration maximum duration; the minimum is zero
 * @param earliest minimum time
 * @param latest maximum time
 */
public record Bounds(
    int characters, int lines, int elements, Duration duration, Instant earliest, Instant latest) {
  /** Maximum magnitude of a number. The sum of two such numbers does not overflow. */
  public static final long MAX_NUMBER = (1L << 62) - 1;

  /** The bounds of a field that declares no others. */
  public static final Bounds DEFAULT =
      new Bounds(
          4096,
          Integer.MAX_VALUE,
          10_000,
          Durations.MAX,
          Instant.parse("0001-01-01T00:00:00Z"),
          Instant.parse("9999-12-31T00:00:00Z"));

  /** The text of a configuration file. */
  public static final Bounds CONFIGURATION = DEFAULT.withCharacters(4 << 20).withLines(300_000);

  /** The end of an override. Its distance from any current time fits in 64 bits of nanoseconds. */
  public static final Bounds EXPIRY =
      DEFAULT.withTimes(Instant.EPOCH, Instant.parse("2200-01-01T00:00:00Z"));

  public Bounds withCharacters(int maximum) {
    return new Bounds(maximum, lines, elements, duration, earliest, latest);
  }

  public Bounds withElements(int maximum) {
    return new Bounds(characters, lines, maximum, duration, earliest, latest);
  }

  private Bounds withLines(int maximum) {
    return new Bounds(characters, maximum, elements, duration, earliest, latest);
  }

  private Bounds withTimes(Instant minimum, Instant maximum) {
    return new Bounds(characters, lines, elements, duration, minimum, maximum);
  }

  /** True if the text has more lines than allowed. */
  public boolean hasTooManyLines(String text) {
    return text.length() > lines && text.lines().skip(lines).findAny().isPresent();
  }
}
