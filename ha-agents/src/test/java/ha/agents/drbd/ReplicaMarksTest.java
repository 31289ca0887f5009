package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.host.drbd.DrbdGeneration;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Safety rule S15 in the agent: marks, their confirmation, and the return of redundancy. */
class ReplicaMarksTest {
  private static final NodeName ALICE = DrbdCluster.ALICE;
  private static final NodeName BOB = DrbdCluster.BOB;

  private final DrbdDouble drbd = new DrbdDouble();
  private final DrbdCluster cluster = new DrbdCluster();
  private final Calls calls =
      new Calls("drbd", "disk:0")
          .with(Map.of("resource", "r0", "connect-timeout", "1ms"))
          .every(Duration.ofSeconds(10))
          .running(drbd);
  private DrbdAgent agent;

  @BeforeEach
  void connect(@TempDir Path directory) {
    drbd.on(directory);
    drbd.version84 = true;
    drbd.configured = true;
    drbd.connected("Secondary", "UpToDate");
    agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), directory);
  }

  private AgentResult run(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, Duration.ofMillis(600)));
  }

  private void bootAlone() {
    drbd.configured = false;
    drbd.connectsWhenUp = false;
    drbd.diskWhenUp = "Consistent";
    drbd.cut("Connecting");
    cluster.nodes.put(BOB, Standing.FENCED);
  }

  @ParameterizedTest
  @CsvSource({"Primary,Secondary", "Secondary,Primary", "Primary,Primary"})
  void failedDiskIsMarkedOnceAndNeverFenced(String role, String peerRole) throws Exception {
    cluster.nodes.put(new NodeName("carol"), Standing.MEMBER);
    drbd.role = role;
    drbd.connected(peerRole, "Diskless");
    run(Operation.MONITOR);
    run(Operation.MONITOR);
    assertThat(cluster.marks).isEqualTo(Map.of(BOB, 1L));
    assertThat(cluster.declarations).isEmpty();
  }

  @Test
  void disconnectedPrimaryRestoresAMissingMark() throws Exception {
    drbd.cut("Connecting");
    run(Operation.MONITOR);
    assertThat(cluster.marks).as("a Secondary does not write").isEmpty();
    drbd.role = "Primary";
    run(Operation.MONITOR);
    assertThat(cluster.marks).containsOnlyKeys(BOB);
  }

  @Test
  void diskThatReturnsIsNotPromotedAlone() throws Exception {
    bootAlone();
    drbd.crashed = true;
    cluster.hasLeader = false;
    assertThat(run(Operation.START).reason()).contains("could not mark the replica on alice");
    assertThat(drbd.configured).as("the metadata is unchanged").isFalse();
    cluster.hasLeader = true;
    run(Operation.START);
    assertThat(run(Operation.PROMOTE).reason()).contains("marked as outdated");
    assertThat(cluster.marks).containsOnlyKeys(ALICE);
  }

  @Test
  void onlyCurrentDiskIsPromotedAfterACrashAndRenewsTheMark() throws Exception {
    bootAlone();
    drbd.crashed = true;
    drbd.bitmap = "1111111111111111";
    cluster.marks.put(BOB, 5L);
    run(Operation.START);
    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(cluster.marks).isEqualTo(Map.of(BOB, 6L));
  }

  @Test
  void promotionNeedsTheMarkOfADisklessPeer() throws Exception {
    drbd.connected("Secondary", "Diskless");
    cluster.hasLeader = false;
    assertThat(run(Operation.PROMOTE).reason()).contains("could not mark the replica on bob");
    assertThat(drbd.isPrimary()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "Secondary,UpToDate,false,true",
    "Primary,Diskless,false,true",
    "Secondary,Diskless,false,false",
    "Secondary,Diskless,true,false",
    "Secondary,Inconsistent,false,false",
    "Secondary,Inconsistent,true,true"
  })
  void bothSidesJudgeAMarkByTheOtherReplica(
      String role, String disk, boolean alsoMarked, boolean confirmed) throws Exception {
    cluster.marks.putAll(alsoMarked ? Map.of(ALICE, 4L, BOB, 4L) : Map.of(ALICE, 4L));
    drbd.connected(role, disk);
    run(Operation.MONITOR);
    assertThat(calls.attributes.get("replica-disk")).isEqualTo(confirmed ? "4" : null);
    assertThat(cluster.marks.containsKey(BOB))
        .as("a stale replica marks no other")
        .isEqualTo(alsoMarked);

    cluster.marks.put(BOB, 4L);
    cluster.marks.keySet().removeIf(node -> node.equals(ALICE) && !alsoMarked);
    drbd.role = role;
    drbd.disk = disk;
    drbd.connected("Secondary", "UpToDate");
    run(Operation.MONITOR);
    assertThat(calls.attributes.get("synced-peers-disk")).isEqualTo(confirmed ? "bob=4" : null);
  }

  @Test
  void markIsCopiedToTheDiskUnlessAllReplicasAreMarked() throws Exception {
    drbd.cut("Connecting");
    cluster.marks.putAll(Map.of(ALICE, 4L, BOB, 5L));
    run(Operation.MONITOR);
    assertThat(drbd.disk).isEqualTo("UpToDate");
    cluster.marks.remove(BOB);
    run(Operation.MONITOR);
    assertThat(drbd.disk).isEqualTo("Outdated");
  }

  @Test
  void standAloneIsReconnectedExceptAfterASplitBrainOrInMaintenance() throws Exception {
    drbd.cut("StandAlone");
    cluster.splitBrain = true;
    run(Operation.MONITOR);
    cluster.splitBrain = false;
    cluster.unmanaged = true;
    run(Operation.MONITOR);
    assertThat(drbd.asked).doesNotContain("drbdadm connect r0");
    cluster.unmanaged = false;
    run(Operation.MONITOR);
    assertThat(drbd.asked).contains("drbdadm connect r0");
  }

  @ParameterizedTest
  @CsvSource({
    "1:1:0:1:0:0:0,true",
    "1:1:1:0:0:0:0,true",
    "1:1:0:0:0:1:1,false",
    "1:1:0:0:1:0:0:1:0:1:0:1,true",
    "1:1:0:1:1:0:0:0:1:1:0:1,false"
  })
  void flagsAreReadInBothVersions(String flags, boolean inUse) {
    assertThat(DrbdGeneration.parse("0000000000000005:" + "0000000000000000:".repeat(3) + flags))
        .containsExactly(new DrbdGeneration(4, 0, inUse));
  }

  @Test
  void replicaWhosePeerIsOutsideTheClusterIsNotMarked() throws Exception {
    bootAlone();
    drbd.crashed = true;
    cluster.nodes.remove(BOB);
    run(Operation.START);
    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
  }

  @Test
  void singleReplicaIsPromotedAfterACrashWithoutMarks(@TempDir Path root) throws Exception {
    connect(root);
    Files.writeString(
        Files.createDirectories(root.resolve("etc/drbd.d")).resolve("r0.res"),
        ManagedDrbdFile.mark("1") + "\n  on " + ManagedDrbdFile.NO_PEER + " {\n");
    bootAlone();
    drbd.crashed = true;
    cluster.nodes.put(BOB, Standing.MEMBER);
    run(Operation.START);
    assertThat(drbd.asked).contains("drbdadm disconnect r0");
    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(cluster.marks).isEmpty();
    assertThat(cluster.declarations).isEmpty();
  }
}
