package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.simulation.year.SimulatedYear;
import ha.simulation.year.SimulatedYear.Incident;
import ha.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Short runs of the year: each incident alone, and then all of them. */
@Slow
final class SimulatedYearTest {
  @Test
  void theMonthlyVerificationDelaysNoBackup() {
    SimulatedYear year = new SimulatedYear(1);
    assertThat(year.run(35, List.of())).isEmpty();
    assertThat(year.counters().of("verify: done")).isEqualTo(20);
    assertThat(year.counters().of("back-up: done")).isGreaterThan(34 * 22);
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "LOST_UPLINK",
        "CLOCK_AHEAD",
        "DAMAGED_DATA",
        "LARGER_DISK",
        "DISK_REPLACEMENT",
        "PATCH_DAY",
        "RESTORE_IN_PLACE",
        "RESTORE_AS_COPY"
      })
  void anIncidentEndsNoProtection(Incident incident) {
    assertThat(new SimulatedYear(1).run(15, List.of(incident))).isEmpty();
  }

  @Test
  void aMonthWithAllIncidents() {
    assertThat(new SimulatedYear(2).run(40, List.of(Incident.values()))).isEmpty();
  }
}
