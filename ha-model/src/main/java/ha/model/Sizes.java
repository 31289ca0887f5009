package ha.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text form of capacities: a whole number, or one with a unit of bytes, {@code 64GiB}, {@code
 * 512MiB}, {@code 2GB}.
 */
public final class Sizes {
  /** A unit's name and bytes. */
  private record Unit(String name, long bytes) {}

  private static final List<Unit> UNITS =
      List.of(
          new Unit("TiB", 1L << 40),
          new Unit("GiB", 1L << 30),
          new Unit("MiB", 1L << 20),
          new Unit("KiB", 1L << 10),
          new Unit("TB", 1_000_000_000_000L),
          new Unit("GB", 1_000_000_000L),
          new Unit("MB", 1_000_000L),
          new Unit("kB", 1_000L));

  /** Informal spellings. A single letter is a binary unit, as in {@code xl} and {@code lvm}. */
  private static final Pattern MEANT = Pattern.compile("([0-9]+) *([kmgt])(b?|i?b?|igs?|egs?)");

  /** The minimum size that is formatted with a unit. */
  private static final long WORTH_A_UNIT = 1L << 24;

  private Sizes() {}

  /** Parses a number, converted to bytes if it has a unit. Empty if the text is invalid. */
  public static Optional<Long> read(String text) {
    for (Unit unit : UNITS) {
      if (text.endsWith(unit.name())) {
        String digits = text.substring(0, text.length() - unit.name().length());
        return number(digits).flatMap(count -> times(count, unit.bytes()));
      }
    }
    return number(text);
  }

  /** Converts an informally spelled size to the native format. */
  public static Optional<String> meant(String text) {
    Matcher size = MEANT.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!size.matches()) {
      return Optional.empty();
    }
    String unit = size.group(2) + (size.group(3).equals("b") ? "b" : "ib");
    return UNITS.stream()
        .map(Unit::name)
        .filter(unit::equalsIgnoreCase)
        .findFirst()
        .map(name -> size.group(1) + name);
  }

  /** The most readable exact form, which {@link #read} parses back to {@code number}. */
  public static String text(long number) {
    if (number >= WORTH_A_UNIT) {
      for (Unit unit : UNITS.subList(0, 3)) {
        if (number % unit.bytes() == 0) {
          return number / unit.bytes() + unit.name();
        }
      }
    }
    return Long.toString(number);
  }

  /** A human-readable size with at most one decimal, such as {@code 1.5 GiB}. */
  public static String rounded(long bytes) {
    for (Unit unit : UNITS.subList(0, 4)) {
      if (bytes >= unit.bytes()) {
        String number = String.format(Locale.ROOT, "%.1f", (double) bytes / unit.bytes());
        return number.replaceFirst("\\.0$", "") + " " + unit.name();
      }
    }
    return bytes + " bytes";
  }

  private static Optional<Long> number(String digits) {
    boolean plain = !digits.isEmpty() && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    return plain && digits.length() <= 18 ? Optional.of(Long.valueOf(digits)) : Optional.empty();
  }

  private static Optional<Long> times(long count, long bytes) {
    return count > Long.MAX_VALUE / bytes ? Optional.empty() : Optional.of(count * bytes);
  }
}
