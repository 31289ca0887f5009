package ha.setup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome.Exited;
import ha.agents.command.Commands;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** Tests the messages for a daemon that fails to start. */
class DaemonStartTest {
  private static DaemonStart where(String journal) {
    Commands commands =
        (command, _) ->
            command.toString().contains("journalctl")
                ? new Exited(0, journal, Duration.ZERO)
                : new Exited(1, "Job for had.service failed\n", Duration.ZERO);
    return new DaemonStart(commands, InstantSource.system());
  }

  @Test
  void theDaemonsOwnWordsComeFirst() {
    assertThatThrownBy(where("the controller at 10.0.9.2 is to switch off [alice, bob]\n")::run)
        .isInstanceOf(SetupFailure.class)
        .hasMessage(
            "the daemon does not start: the controller at 10.0.9.2 is to switch off [alice, bob]");
  }

  @Test
  void systemctlSpeaksForOneThatSaidNothing() {
    assertThatThrownBy(where("")::run)
        .hasMessage("the daemon does not start: Job for had.service failed");
  }
}
