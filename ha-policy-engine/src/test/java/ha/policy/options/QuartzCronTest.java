package ha.policy.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuartzCronTest {
  /** Berlin skips 02:30 on 29 March 2026, and has it twice on 25 October. */
  @ParameterizedTest
  @CsvSource({
    "2026-03-28T01:30:00Z, 2026-03-29T01:30:00Z",
    "2026-03-29T01:30:00Z, 2026-03-30T00:30:00Z",
    "2026-10-24T00:30:00Z, 2026-10-25T00:30:00Z",
    "2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
    "2026-10-25T01:10:00Z, 2026-10-26T01:30:00Z"
  })
  void aDailyScheduleFiresOnceWhenDaylightSavingChanges(Instant after, Instant next) {
    assertThat(new QuartzCron().next("0 30 2 * * ?", "Europe/Berlin", after)).contains(next);
  }
}
