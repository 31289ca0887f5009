package ha.policy.options;

import ha.model.yaml.read.CronValidator;
import java.text.ParseException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quartz.CronExpression;

/** Parses and validates cron expressions in Quartz syntax. */
public final class QuartzCron implements CronValidator {
  private static final Pattern AFTER_9999 = Pattern.compile("[1-9][0-9]{4,}");

  /** Quartz stores every year of a range, so a range ends with the year 9999 at the latest. */
  static CronExpression parse(String cron) throws ParseException {
    return new CronExpression(AFTER_9999.matcher(cron).replaceAll("9999"));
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
}
