package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome.Exited;
import ha.agents.command.Commands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Enabling the unit after a restore. */
class StartAtBootTest {
  private final List<List<String>> run = new ArrayList<>();

  private Commands systemctl(int exitCode, String output) {
    return (command, _) -> {
      run.add(command.arguments());
      return new Exited(exitCode, output, Duration.ZERO);
    };
  }

  @Test
  void theUnitIsEnabledButNotStarted() {
    assertThat(StartAtBoot.enable(systemctl(0, ""))).isEmpty();
    assertThat(run).containsExactly(List.of("systemctl", "enable", "had"));
  }

  @Test
  void aFailureIsReportedWithItsCause() {
    assertThat(StartAtBoot.enable(systemctl(1, "Unit had.service is masked.\n")))
        .contains("the command 'systemctl enable had' failed: Unit had.service is masked.");
  }
}
