package ha.policy.options;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Rule.Expression;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link CronWindow}. */
final class CronWindowTest {
  private static final Expression.Window SUNDAYS_AT_TWO =
      new Expression.Window("0 0 2 ? * SUN", Duration.ofHours(1), "Europe/Berlin");
  private static final Expression.Window EACH_NIGHT =
      new Expression.Window("0 30 2 * * ?", Duration.ofHours(1), "Europe/Berlin");

  @ParameterizedTest
  @CsvSource({
    "2026-03-22T01:59:59+01:00, false",
    "2026-03-22T02:00:00+01:00, true",
    "2026-03-22T02:59:59+01:00, true",
    "2026-03-22T03:00:00+01:00, false",
    "2026-03-23T02:30:00+01:00, false",
  })
  void opensWhenItFiresAndClosesAfterItsLength(OffsetDateTime now, boolean open) {
    assertThat(CronWindow.open(SUNDAYS_AT_TWO, now.toInstant())).isEqualTo(open);
  }

  @Test
  void aRangeOfBillionsOfYearsFitsInMemory() {
    String cron = "0 0 0 1 1 ? 1970-2000000000";
    Expression.Window newYear = new Expression.Window(cron, Duration.ofHours(1), "UTC");

    assertThat(new QuartzCron().problem(cron)).isEmpty();
    assertThat(CronWindow.open(newYear, Instant.parse("2027-01-01T00:30:00Z"))).isTrue();
  }

  /** On 29 March 2026 the clocks there go from 2 to 3. */
  @ParameterizedTest
  @CsvSource({
    "2026-03-29T01:59:59+01:00, false",
    "2026-03-29T03:00:00+02:00, true",
    "2026-03-29T03:59:59+02:00, true",
    "2026-03-29T04:00:00+02:00, false",
  })
  void opensInTheNightThatHasNoSuchHour(OffsetDateTime now, boolean open) {
    assertThat(CronWindow.open(SUNDAYS_AT_TWO, now.toInstant())).isEqualTo(open);
  }

  /** On 25 October 2026, the clocks are set back from 03:00 to 02:00. */
  @ParameterizedTest
  @CsvSource({
    "2026-10-25T02:29:59+02:00, false",
    "2026-10-25T02:30:00+02:00, true",
    "2026-10-25T02:29:59+01:00, true",
    "2026-10-25T02:30:00+01:00, false",
    "2026-10-26T02:30:00+01:00, true",
  })
  void opensOnceInTheNightThatHasTheHourTwice(OffsetDateTime now, boolean open) {
    assertThat(CronWindow.open(EACH_NIGHT, now.toInstant())).isEqualTo(open);
  }
}
