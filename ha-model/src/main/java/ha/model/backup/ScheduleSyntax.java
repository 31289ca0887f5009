package ha.model.backup;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a time of day, or the five fields of crontab(5), to a Quartz expression. */
public final class ScheduleSyntax {
  private static final Pattern TIME = Pattern.compile("([01]?[0-9]|2[0-3]):([0-5][0-9])");
  private static final Pattern DAYS = Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/([1-7]))?");
  private static final List<String> WEEKDAYS =
      List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");
  private static final int CRONTAB_FIELDS = 5;

  private ScheduleSyntax() {}

  /**
   * A text with more fields is returned unchanged.
   *
   * @throws IllegalArgumentException if the text is invalid, or Quartz has no equivalent
   */
  public static String toQuartz(String text) {
    Matcher time = TIME.matcher(text.strip());
    if (time.matches()) {
      return "0 "
          + Integer.parseInt(time.group(2))
          + " "
          + Integer.parseInt(time.group(1))
          + " * * ?";
    }
    String[] fields = text.strip().split("\\s+");
    if (fields.length < CRONTAB_FIELDS) {
      throw new IllegalArgumentException(
          "it is neither one time from 00:00 to 23:59, nor a cron expression");
    }
    if (fields.length > CRONTAB_FIELDS) {
      return text;
    }
    // This is a Quartz expression with a missing field, whose hour would be read as the minute.
    if (text.contains("?")) {
      throw new IllegalArgumentException("five fields are read as in crontab, which has no '?'");
    }
    boolean anyWeekday = fields[4].equals("*");
    if (!anyWeekday && !fields[2].equals("*")) {
      throw new IllegalArgumentException("it has both a day of the month and a weekday");
    }
    return String.join(
        " ",
        "0",
        fields[0],
        fields[1],
        anyWeekday ? fields[2] : "?",
        fields[3],
        anyWeekday ? "?" : weekdays(fields[4]));
  }

  /** Uses names, because Sunday is 0 or 7 in crontab, but 1 in Quartz. */
  private static String weekdays(String field) {
    Set<String> names = new LinkedHashSet<>();
    for (String part : field.split(",", -1)) {
      Matcher days = DAYS.matcher(part);
      if (!days.matches()) {
        throw new IllegalArgumentException("'" + part + "' is not a weekday");
      }
      int first = days.group(1) == null ? 0 : weekday(days.group(1));
      int last = days.group(1) == null ? 6 : days.group(2) == null ? first : weekday(days.group(2));
      int step = days.group(3) == null ? 1 : Integer.parseInt(days.group(3));
      for (int day = first; day <= (last < first ? last + 7 : last); day += step) {
        names.add(WEEKDAYS.get(day % 7));
      }
    }
    return String.join(",", names);
  }

  private static int weekday(String word) {
    int day =
        word.matches("[0-7]")
            ? Integer.parseInt(word)
            : WEEKDAYS.indexOf(word.toUpperCase(Locale.ROOT));
    if (day < 0) {
      throw new IllegalArgumentException("'" + word + "' is not a weekday");
    }
    return day;
  }

  /** The weekday field of a Quartz expression, with names for its numbers; empty if it has none. */
  public static Optional<String> numericWeekdaysAsNames(String quartz) {
    String[] fields = quartz.strip().split("\\s+");
    return Optional.of(fields)
        .filter(_ -> fields.length > CRONTAB_FIELDS)
        .map(_ ->
            Pattern.compile("(?<![#/0-9])[1-7]")
                .matcher(fields[5])
                .replaceAll(day -> WEEKDAYS.get(Integer.parseInt(day.group()) - 1)))
        .filter(named -> !named.equals(fields[5]));
  }
}
