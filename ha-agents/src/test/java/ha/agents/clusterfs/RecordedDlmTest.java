package ha.agents.clusterfs;

import ha.agents.AgentResult;
import ha.host.Recording;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Parses recorded output of {@code dlm_tool status}, with two hosts and with one. */
class RecordedDlmTest {
  @Test
  void everyStateIsReadAsItWas() throws IOException {
    String read =
        Recording.all("dlm-status").stream()
            .map(r -> r.place() + ": " + sentence(DlmAgent.quorate(r.output())))
            .collect(Collectors.joining("\n", "", "\n"));

    Recording.check("dlm", read);
  }

  private static String sentence(AgentResult result) {
    return result.equals(AgentResult.OK) ? "gives locks" : result.reason();
  }
}
