package ha.agents.command;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.ToolEnvironment;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Output that is parsed is never shortened. */
class WholeOutputTest {
  @Test
  void longOutputIsComplete() throws Exception {
    assertThat(parsed("seq 100000; echo warning >&2").output().lines().count()).isEqualTo(100_000);
  }

  @Test
  void outputBeyondTheLimitIsAFailure() throws Exception {
    CommandOutcome.Exited tooLong =
        parsed("head -c " + (WholeOutput.LIMIT_BYTES + 1) + " /dev/zero");

    assertThat(tooLong.code()).isNotZero();
    assertThat(tooLong.output()).isEqualTo("its output exceeds 4 MiB and was discarded");
  }

  private static CommandOutcome.Exited parsed(String script) throws InterruptedException {
    return (CommandOutcome.Exited)
        CommandRunner.system(CommandJournal.none())
            .run(
                Command.of(List.of("sh", "-c", script), ToolEnvironment.VARIABLES).forParsing(),
                MonoClock.SYSTEM.now().plus(Duration.ofMinutes(1)));
  }
}
