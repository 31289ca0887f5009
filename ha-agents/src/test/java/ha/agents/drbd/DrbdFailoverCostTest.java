package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.model.snapshot.Standing;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each process that the agent starts between a fence and the start of a VM delays the failover. */
class DrbdFailoverCostTest {
  private final DrbdCluster cluster = new DrbdCluster();
  private final DrbdDouble drbd = new DrbdDouble();
  private final Calls calls =
      new Calls("drbd", "disk:0").with(Map.of("resource", "r0")).running(drbd);

  @Test
  void aFailoverQueriesDrbdThreeTimes(@TempDir Path system) throws Exception {
    drbd.on(system);
    DrbdAgent agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), system);
    agent.start(calls.of(Operation.START));
    drbd.cut("Connecting");
    cluster.nodes.put(DrbdCluster.BOB, Standing.FENCED);
    drbd.asked.clear();

    notify(agent, "post", "stop");
    assertThat(calls.attributes).containsEntry("promotion-score disk:0", "1000");
    notify(agent, "pre", "promote");
    assertThat(agent.promote(calls.of(Operation.PROMOTE))).isEqualTo(AgentResult.OK);
    notify(agent, "post", "promote");

    assertThat(calls.attributes.get("drbd-disk")).contains("role=Primary");
    assertThat(drbd.asked).filteredOn(command -> command.contains("events2")).hasSize(3);
    assertThat(drbd.asked).hasSize(8);
  }

  private void notify(DrbdAgent agent, String type, String operation) throws InterruptedException {
    String prefix = "OCF_RESKEY_CRM_meta_notify_";
    calls.withEnvironment(Map.of(prefix + "type", type, prefix + "operation", operation));
    assertThat(agent.notify(calls.of(Operation.NOTIFY))).isEqualTo(AgentResult.OK);
    calls.withEnvironment(Map.of());
  }
}
