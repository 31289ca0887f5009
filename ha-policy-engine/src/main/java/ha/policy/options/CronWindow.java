package ha.policy.options;

import ha.model.definition.Rule.Expression;
import java.text.ParseException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.Optional;
import java.util.TimeZone;
import org.quartz.CronExpression;

/**
 * A window that opens whenever a Quartz cron expression fires, and stays open for a time.
 *
 * <p>Quartz leaves out what falls into an hour that clocks skip in spring, and many clocks do that
 * on a Sunday at 2, when maintenance likes to begin. So it is asked as for a clock that never
 * changes: what would begin in that hour begins an hour later by the clock, and in the hour that
 * autumn repeats, once.
 */
final class CronWindow {
  private CronWindow() {}

  /**
   * Whether the last opening before {@code now} is still within its length. One that cannot be read
   * never opens: it is refused when definitions are applied, and a decision must not break on it.
   */
  static boolean open(Expression.Window window, Instant now) {
    try {
      CronExpression cron = QuartzCron.parse(window.cron());
      cron.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
      ZoneId zone = ZoneId.of(window.zone());
      Instant since = now.minus(window.length());
      // By local time the order may differ by the hour that clocks are changed by.
      LocalDateTime last = LocalDateTime.ofInstant(now, zone).plusHours(1);
      var fires = next(cron, LocalDateTime.ofInstant(since, zone).minusHours(1));
      while (fires.isPresent() && !fires.get().isAfter(last)) {
        Instant opens = fires.get().atZone(zone).toInstant();
        if (opens.isAfter(since) && !opens.isAfter(now)) {
          return true;
        }
        fires = next(cron, fires.get());
      }
      return false;
    } catch (ParseException e) {
      return false;
    }
  }

  private static Optional<LocalDateTime> next(CronExpression cron, LocalDateTime after) {
    Date next = cron.getNextValidTimeAfter(Date.from(after.toInstant(ZoneOffset.UTC)));
    return Optional.ofNullable(next)
        .map(time -> LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC));
  }
}
