package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Primary's writes have timed out on a link that drops large packets, and DRBD reconnected. */
class ReconnectionTest {
  private static final String DISCONNECT = "drbdadm disconnect --force r0";
  private static final String CONNECT = "drbdadm connect r0";
  private static final String HOLD = "#replication-hold/disk";

  private final DrbdDouble drbd = new DrbdDouble();
  private final DrbdCluster cluster = new DrbdCluster();
  private final Calls calls =
      new Calls("drbd", "disk:0")
          .with(Map.of("resource", "r0", "connect-timeout", "1ms"))
          .every(Duration.ofSeconds(10))
          .running(drbd);
  private DrbdAgent agent;
  private Watch watch;

  @BeforeEach
  void stall(@TempDir Path directory) {
    drbd.on(directory);
    drbd.version84 = true;
    drbd.configured = true;
    drbd.role = "Primary";
    drbd.connected("Secondary", "UpToDate");
    agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), directory);
    watch = agent.watch(calls.of(Operation.MONITOR), _ -> {});
    cluster.narrowLinks.add("192.168.9.2");
    drbd.happens("change connection name:r0 peer-node-id:0 conn-name:peer connection:Timeout");
  }

  @AfterEach
  void close() {
    watch.close();
  }

  private AgentResult run(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, Duration.ofSeconds(5)));
  }

  @Test
  void theReplicaStaysDisconnectedUntilTheProbePasses() throws Exception {
    run(Operation.MONITOR);
    run(Operation.MONITOR);
    assertThat(drbd.asked).containsOnlyOnce(DISCONNECT).doesNotContain(CONNECT);
    assertThat(cluster.marks).containsOnlyKeys(DrbdCluster.BOB);
    assertThat(calls.attributes)
        .containsEntry(HOLD, "LARGE_PACKETS_DROPPED 192.168.9.1 192.168.9.2");

    cluster.narrowLinks.clear();
    run(Operation.MONITOR);
    assertThat(drbd.asked).contains(CONNECT);
    assertThat(calls.attributes).doesNotContainKey(HOLD);
  }

  @Test
  void aHeldReplicaIsPromotedAgainAsWithACutCable() throws Exception {
    run(Operation.MONITOR);
    run(Operation.MONITOR);
    cluster.present.remove(DrbdCluster.BOB);
    run(Operation.DEMOTE);
    run(Operation.MONITOR);

    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(drbd.asked).doesNotContain(CONNECT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "two Primaries",
        "cluster file system",
        "no disk",
        "own mark",
        "no handler",
        "maintenance",
        "other link"
      })
  void theReplicaStaysConnected(String reason) throws Exception {
    switch (reason) {
      case "two Primaries" -> drbd.peerRole = "Primary";
      case "cluster file system" ->
          calls.withEnvironment(Map.of("OCF_RESKEY_CRM_meta_promoted_max", "2"));
      case "no disk" -> drbd.disk = "Diskless";
      case "own mark" -> cluster.marks.put(DrbdCluster.ALICE, 1L);
      case "no handler" -> drbd.asksCluster = false;
      case "maintenance" -> cluster.unmanaged = true;
      default -> {
        cluster.narrowLinks.clear();
        cluster.narrowLinks.add("10.0.0.2");
      }
    }
    run(Operation.MONITOR);
    assertThat(drbd.asked).doesNotContain(DISCONNECT);
  }
}
