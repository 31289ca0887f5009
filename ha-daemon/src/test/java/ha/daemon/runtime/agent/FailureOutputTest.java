package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import org.junit.jupiter.api.Test;

/** Tests which output of a failed operation is kept in the history. */
final class FailureOutputTest {
  @Test
  void lastLinesAreKeptWithoutTheReason() {
    String output =
        "line\n".repeat(20)
            + "yes, connecting\n\nERROR: no space left\nocf-exit-reason:it is full\n";
    assertThat(FailureOutput.of(AgentResult.failed("it is full"), output).orElseThrow())
        .isEqualTo("output: " + "line | ".repeat(8) + "yes, connecting | ERROR: no space left");
  }

  @Test
  void dropsSuccessfulOrRedundantOutput() {
    assertThat(FailureOutput.of(AgentResult.OK, "all is well")).isEmpty();
    assertThat(FailureOutput.of(AgentResult.NOT_RUNNING, "not there")).isEmpty();
    assertThat(FailureOutput.of(AgentResult.failed("exit code 1: full"), "full\n")).isEmpty();
  }
}
