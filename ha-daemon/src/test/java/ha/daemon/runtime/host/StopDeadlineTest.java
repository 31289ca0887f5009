package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopDeadlineTest {
  /** The timeouts are written as {@code systemctl show} prints them. */
  @ParameterizedTest
  @CsvSource({
    "30min, false, 30",
    "1h 30min, false, 90",
    "1h 30min, true, 30",
    "infinity, true, 30",
    "15min, true, 15"
  })
  void theEarlierLimitApplies(String timeout, boolean hostShutsDown, long minutes) {
    StopDeadline deadline = StopDeadline.of(timeout, hostShutsDown).orElseThrow();

    assertThat(deadline.limit()).hasMinutes(minutes);
    assertThat(List.of(deadline.forMigrations(), deadline.forGuests(), deadline.limit()))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void aStopWithoutATimeoutHasNoDeadline() {
    assertThat(StopDeadline.of("infinity", false)).isEmpty();
  }
}
