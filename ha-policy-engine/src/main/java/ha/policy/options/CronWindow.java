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
 * A time window of fixed length that opens whenever a Quartz cron expression fires.
 *
 * <p>Quartz skips times in the daylight saving gap, which is often Sunday at 02:00, a common
 * maintenance time. The expression is therefore evaluated without daylight saving. A window in the
 * skipped hour opens one hour later, and a window in the repeated hour opens once.
 */
final class CronWindow {
  private CronWindow() {}

  /**
   * Whether the window is open at {@code now}. An invalid expression never opens it. Validation
   * rejects such expressions, but the scheduler must not fail on one.
   */
  static boolean open(Expression.Window window, Instant now) {
    try {
      CronExpression cron = QuartzCron.parse(window.cron());
      cron.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
      ZoneId zone = ZoneId.of(window.zone());
      Instant since = now.minus(window.length());
      // Widen the search by an hour, because daylight saving can reorder local times.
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

  static Optional<LocalDateTime> next(CronExpression cron, LocalDateTime after) {
    Date next = cron.getNextValidTimeAfter(Date.from(after.toInstant(ZoneOffset.UTC)));
    return Optional.ofNullable(next)
        .map(time -> LocalDateTime.ofInstant(time.toInstant(), ZoneOffset.UTC));
  }
}
