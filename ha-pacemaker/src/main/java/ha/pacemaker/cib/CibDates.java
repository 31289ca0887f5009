package ha.pacemaker.cib;

import ha.model.definition.Rule;
import ha.model.definition.Rule.Expression;
import ha.policy.options.OptionValues;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses Pacemaker's times and date expressions. In rules, the default time zone is that of the
 * nodes.
 */
public final class CibDates {
  private static final Pattern MOMENT =
      Pattern.compile(
          "(?<day>[0-9W-]+)"
              + "([T ](?<hour>\\d\\d?)(:?(?<minute>\\d\\d)(:?(?<second>\\d\\d)(\\.\\d+)?)?)?)?"
              + " *(?<zone>Z|[+-]\\d\\d:?\\d\\d)?");

  private final Supplier<ZoneId> local;

  /**
   * @param local the nodes' time zone; queried only if needed, because that takes 0.1 s
   */
  CibDates(Supplier<ZoneId> local) {
    this.local = local;
  }

  /**
   * Reads ISO 8601 (also with a space before the time, a date alone, an ordinal date, or without a
   * zone, which then is UTC), or seconds since 1970.
   */
  public static Optional<Instant> moment(String text) {
    return text.matches("\\d{1,12}")
        ? Optional.of(Instant.ofEpochSecond(Long.parseLong(text)))
        : iso(text, () -> ZoneOffset.UTC);
  }

  private static Optional<Instant> iso(String text, Supplier<ZoneId> local) {
    Matcher found = MOMENT.matcher(text.strip());
    if (!found.matches()) {
      return text.equals("epoch") ? Optional.of(Instant.EPOCH) : Optional.empty();
    }
    try {
      int hour = number(found.group("hour"));
      int minute = number(found.group("minute"));
      int second = number(found.group("second"));
      boolean midnight = hour == 24 && minute == 0 && second == 0;
      LocalDateTime time =
          midnight
              ? day(found.group("day")).plusDays(1).atStartOfDay()
              : day(found.group("day")).atTime(hour, minute, second);
      String zone = found.group("zone");
      return Optional.of(time.atZone(zone == null ? local.get() : ZoneOffset.of(zone)).toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static int number(@Nullable String digits) {
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static LocalDate day(String text) {
    if (text.matches("\\d{4}-\\d\\d?(-\\d\\d?)?")) {
      String[] parts = text.split("-");
      return LocalDate.of(
          number(parts[0]), number(parts[1]), parts.length == 2 ? 1 : number(parts[2]));
    }
    if (text.contains("W")) {
      return LocalDate.parse(text, DateTimeFormatter.ISO_WEEK_DATE);
    }
    boolean ordinal = text.contains("-");
    return LocalDate.parse(
        text, ordinal ? DateTimeFormatter.ISO_ORDINAL_DATE : DateTimeFormatter.BASIC_ISO_DATE);
  }

  /** The time in an attribute of a rule. Pacemaker reads a zone there only after a space. */
  private Optional<Instant> moment(XmlElement e, String attribute) {
    return e.attribute(attribute)
        .flatMap(text -> iso(text.replaceFirst("(:\\d\\d)[+-]\\d\\d:?\\d\\d$", "$1"), local));
  }

  /** Parses a date expression. Invalid values are treated as absent. */
  Expression expression(XmlElement e) {
    Optional<Instant> start = moment(e, "start");
    Optional<Instant> end = moment(e, "end");
    return switch (e.attribute("operation", "in_range")) {
      case "date_spec" ->
          new Expression.DateSpec(
              e.first("date_spec").map(CibDates::fields).orElseGet(TreeMap::new), zone());
      case "gt" -> range(start.map(t -> t.plusMillis(1)), Optional.empty());
      case "lt" -> range(Optional.empty(), end);
      default -> inRange(start, end, e.first("duration"));
    };
  }

  /** The time zone for our rules; empty for UTC. */
  private Optional<String> zone() {
    ZoneId zone = local.get();
    return zone.normalized().equals(ZoneOffset.UTC) ? Optional.empty() : Optional.of(zone.getId());
  }

  private static Expression range(Optional<Instant> start, Optional<Instant> end) {
    return start.isEmpty() && end.isEmpty() ? Rule.NEVER : new Expression.DateRange(start, end);
  }

  /** The last second belongs to the range. */
  private static Expression inRange(
      Optional<Instant> start, Optional<Instant> end, Optional<XmlElement> duration) {
    if (start.isPresent() && end.isEmpty() && duration.isPresent()) {
      SortedMap<String, Long> parts = new TreeMap<>();
      fields(duration.get()).forEach((name, amount) -> parts.put(name, amount(amount)));
      parts.merge("seconds", 1L, Long::sum);
      return new Expression.DateDuration(start.get(), parts);
    }
    return range(start, end.map(t -> t.plusSeconds(1)));
  }

  /** A value outside Pacemaker's integer range is treated as zero. */
  private static long amount(String text) {
    long amount = OptionValues.amount(text);
    return Math.abs(amount) > Integer.MAX_VALUE ? 0 : amount;
  }

  private static SortedMap<String, String> fields(XmlElement e) {
    SortedMap<String, String> fields = new TreeMap<>(e.attributes());
    fields.remove("id");
    return fields;
  }
}
