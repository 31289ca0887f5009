package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the state that the cluster gets for a replica that the OCF agent manages. */
final class LinbitAgentTest {
  @TempDir private Path directory;
  private final DrbdDouble drbd = new DrbdDouble();

  /** An agent that always succeeds and sets no attributes. */
  private static final class Silent implements ResourceAgent {
    @Override
    public AgentDescription describe() {
      return new AgentDescription.Unavailable("it is a double");
    }

    @Override
    public AgentResult start(AgentCall call) {
      return AgentResult.OK;
    }

    @Override
    public AgentResult stop(AgentCall call) {
      return AgentResult.OK;
    }

    @Override
    public AgentResult monitor(AgentCall call) {
      return AgentResult.OK;
    }
  }

  @Test
  void itsStateIsKnownAndThatItHasCaughtUp() throws Exception {
    drbd.on(directory);
    drbd.configured = true;
    drbd.cut("Connecting");
    DrbdCluster cluster = new DrbdCluster();
    cluster.marks.put(DrbdCluster.ALICE, 42L);
    AgentSettings settings =
        AgentSettings.of(directory.resolve("run"), directory.resolve("log")).with(cluster);
    ResourceAgent agent = new LinbitAgent(new Silent(), settings, directory);
    Calls calls =
        new Calls("ocf:linbit:drbd", "disk:0").with(Map.of("drbd_resource", "r0")).running(drbd);

    agent.perform(calls.of(Operation.MONITOR, Duration.ofSeconds(20)));
    assertThat(calls.attributes.get("drbd-disk")).startsWith("resource=r0 role=Secondary");
    assertThat(calls.attributes).as("it lacks something").doesNotContainKey("replica-disk");

    drbd.connected("Primary", "UpToDate");
    agent.perform(calls.of(Operation.MONITOR, Duration.ofSeconds(20)));
    assertThat(calls.attributes).containsEntry("replica-disk", "42");

    drbd.configured = false;
    agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(20)));
    assertThat(calls.attributes).isEmpty();
  }
}
