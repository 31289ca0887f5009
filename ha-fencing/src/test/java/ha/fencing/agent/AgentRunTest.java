package ha.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The message of a fence agent that failed. */
class AgentRunTest {
  @Test
  void aSecretThatIsWrittenInTheConfigurationIsMasked() {
    AgentRun run = new AgentRun(OptionalInt.of(1), "", "snmpget -c CANARY pdu: timeout\n");

    assertThat(run.lastWords(List.of(), Map.of("community", "CANARY", "ip", "pdu")))
        .isEqualTo("snmpget -c <masked> pdu: timeout");
  }
}
