package ha.policy.options;

import ha.model.backup.CronTimes;
import ha.model.yaml.read.CronValidator;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.TimeZone;
import java.util.regex.Pattern;
import org.quartz.CronExpression;

/** Parses, validates and evaluates cron expressions in Quartz syntax. */
public final class QuartzCron implements CronValidator, CronTimes {
  private static final Pattern AFTER_9999 = Pattern.compile("[1-9][0-9]{4,}");

  /** Quartz stores every year of a range, so a range ends with the year 9999 at the latest. */
  static CronExpression parse(String cron) throws ParseException {
    return new CronExpression(AFTER_9999.matcher(cron).replaceAll("9999"));
  }

  /** Treats daylight saving as {@link CronWindow} does, so no day is skipped or repeated. */
  @Override
  public Optional<Instant> next(String cron, String zone, Instant after) {
    try {
      CronExpression parsed = parse(cron);
      parsed.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
      ZoneId id = ZoneId.of(zone);
      var fires = CronWindow.next(parsed, LocalDateTime.ofInstant(after, id).minusHours(1));
      while (fires.isPresent() && !fires.get().atZone(id).toInstant().isAfter(after)) {
        fires = CronWindow.next(parsed, fires.get());
      }
      return fires.map(time -> time.atZone(id).toInstant());
    } catch (ParseException e) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<String> problem(String cron) {
    try {
      CronExpression _ = parse(cron);
      return Optional.empty();
    } catch (ParseException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean neverFires(String cron) {
    return next(cron, "UTC", Instant.EPOCH.plus(Duration.ofDays(1))).isEmpty();
  }
}
