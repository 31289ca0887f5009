package ha.cli.command.support;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.text.Times;
import ha.model.message.Fix;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/**
 * Parses a time argument: an ISO 8601 time ({@code 2026-01-02T14:00}, local unless it names a
 * zone), a time of day ({@code 14:00}, {@code 14:00:30}), or a duration from now ({@code 2h}).
 */
public final class TimeArguments {
  private static final int AHEAD = 1;
  private static final int BACK = -1;

  private TimeArguments() {}

  /**
   * A future time: the next occurrence of a time of day, or a duration from now.
   *
   * @throws CommandFailure if the text is invalid
   */
  public static Instant ahead(String text, Context context) {
    return read(text, context.now(), context.zone(), AHEAD);
  }

  /**
   * A past time: the last occurrence of a time of day, or a duration before now.
   *
   * @throws CommandFailure if the text is invalid
   */
  public static Instant back(String text, Context context) {
    return read(text, context.now(), context.zone(), BACK);
  }

  private static Instant read(String text, Instant from, ZoneId zone, int direction) {
    try {
      if (text.matches("\\d{1,2}:\\d{2}(:\\d{2})?")) {
        ZonedDateTime now = from.atZone(zone);
        String[] parts = text.split(":");
        ZonedDateTime then =
            now.withHour(Integer.parseInt(parts[0]))
                .withMinute(Integer.parseInt(parts[1]))
                .withSecond(parts.length > 2 ? Integer.parseInt(parts[2]) : 0)
                .withNano(0);
        boolean right = direction == AHEAD ? then.isAfter(now) : !then.isAfter(now);
        return (right ? then : then.plusDays(direction)).toInstant();
      }
      if (text.matches("\\d{4}-.*T.*")) {
        return text.matches(".*(Z|[+-]\\d{2}:?\\d{2})")
            ? ZonedDateTime.parse(text).toInstant()
            : LocalDateTime.parse(text).atZone(zone).toInstant();
      }
      Duration distance = Times.parse(text);
      return direction == AHEAD ? from.plus(distance) : from.minus(distance);
    } catch (DateTimeException | IllegalArgumentException e) {
      throw new CommandFailure(
          ApiError.of(
                  RequestError.INVALID_TIME,
                  "'" + text + "' is not a valid time",
                  Fix.advice("correct the time"))
              .at("", "a duration or a time, such as 2h, 30d, 14:00 or 2026-01-31T14:00"));
    }
  }
}
