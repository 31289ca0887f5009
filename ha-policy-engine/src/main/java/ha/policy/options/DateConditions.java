package ha.policy.options;

import ha.model.definition.Rule.Expression;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Calendar conditions of rules. */
final class DateConditions {
  private static final Instant NEW_MOON = Instant.parse("2000-01-06T18:14:00Z");

  /** From new moon to new moon, on average. */
  private static final double MONTH_DAYS = 29.530589;

  /** Keeps the year within the range of java.time. */
  private static final long MAX_YEARS = 1_000_000;

  /** {@code 5}, {@code 1-5}, {@code 5-}, {@code -5}. */
  private static final Pattern RANGE =
      Pattern.compile("(?<low>\\s*\\+?\\d{1,18})?(?<to>-(?<high>\\s*[+-]?\\d{1,18})?)?");

  private DateConditions() {}

  /**
   * Whether {@code now} lies between the start and the start plus the duration. Unknown units are
   * ignored.
   */
  static boolean within(Expression.DateDuration duration, Instant now) {
    OffsetDateTime end = duration.start().atOffset(ZoneOffset.UTC);
    for (Map.Entry<String, Long> part : duration.duration().entrySet()) {
      long amount = part.getValue();
      end =
          switch (part.getKey()) {
            case "years" -> end.plusYears(Math.clamp(amount, -MAX_YEARS, MAX_YEARS));
            case "months" -> end.plusMonths(amount);
            case "weeks" -> end.plusWeeks(amount);
            case "days" -> end.plusDays(amount);
            case "hours" -> end.plusHours(amount);
            case "minutes" -> end.plusMinutes(amount);
            case "seconds" -> end.plusSeconds(amount);
            default -> end;
          };
    }
    return !now.isBefore(duration.start()) && now.isBefore(end.toInstant());
  }

  /**
   * Whether the time is within the range of every field. As in Pacemaker, unknown fields and
   * invalid ranges are ignored.
   */
  static boolean matches(Expression.DateSpec spec, Instant now) {
    OffsetDateTime time = now.atZone(ZoneId.of(spec.zone().orElse("UTC"))).toOffsetDateTime();
    return spec.fields().entrySet().stream()
        .allMatch(field -> {
          OptionalInt value = value(field.getKey(), time);
          return value.isEmpty() || inRange(field.getValue(), value.getAsInt());
        });
  }

  private static OptionalInt value(String field, OffsetDateTime time) {
    return switch (field) {
      case "seconds" -> OptionalInt.of(time.getSecond());
      case "minutes" -> OptionalInt.of(time.getMinute());
      case "hours" -> OptionalInt.of(time.getHour());
      case "monthdays" -> OptionalInt.of(time.getDayOfMonth());
      case "weekdays" -> OptionalInt.of(time.getDayOfWeek().getValue());
      case "yeardays" -> OptionalInt.of(time.getDayOfYear());
      case "months" -> OptionalInt.of(time.getMonthValue());
      case "weeks" -> OptionalInt.of(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
      case "years" -> OptionalInt.of(time.get(ChronoField.YEAR));
      case "weekyears" -> OptionalInt.of(time.get(IsoFields.WEEK_BASED_YEAR));
      case "moon" -> OptionalInt.of(moon(time));
      default -> OptionalInt.empty();
    };
  }

  /** The phase of the moon in eighths, counted from a new moon: 4 is full. */
  private static int moon(OffsetDateTime time) {
    double days = Duration.between(NEW_MOON, time.toInstant()).toSeconds() / 86_400.0;
    return (int) Math.floorMod(Math.round(days / MONTH_DAYS * 8), 8L);
  }

  private static boolean inRange(String range, int value) {
    Matcher parts = RANGE.matcher(range);
    if (!parts.matches()) {
      return true;
    }
    long low = bound(parts.group("low"), Long.MIN_VALUE);
    boolean one = parts.group("low") != null && parts.group("to") == null;
    long high = one ? low : bound(parts.group("high"), Long.MAX_VALUE);
    return low <= value && value <= high;
  }

  private static long bound(@Nullable String number, long otherwise) {
    return number == null ? otherwise : Long.parseLong(number.strip());
  }
}
