package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.model.snapshot.Standing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A managed volume on a host that lacks its address, or whose DRBD files have an error. */
class FailingDrbdadmTest {
  private final DrbdDouble drbd = new DrbdDouble();
  private final DrbdCluster cluster = new DrbdCluster();
  private final Calls calls =
      new Calls("drbd", "disk:0")
          .with(Map.of("resource", "r0", "connect-timeout", "600ms"))
          .every(Duration.ofSeconds(10))
          .running(drbd);
  private DrbdAgent agent;
  private Path file;

  @BeforeEach
  void bootAlone(@TempDir Path directory) throws Exception {
    file = Files.createDirectories(directory.resolve("etc/drbd.d")).resolve("r0.res");
    Files.writeString(file, ManagedDrbdFile.mark("id"));
    drbd.on(directory);
    drbd.version84 = true;
    drbd.connectsWhenUp = false;
    drbd.diskWhenUp = "Consistent";
    cluster.nodes.put(DrbdCluster.BOB, Standing.FENCED);
    agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), directory);
  }

  private AgentResult run(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, Duration.ofSeconds(30)));
  }

  private void startWithoutAddress() throws InterruptedException {
    drbd.hasAddress = false;
    assertThat(run(Operation.START)).isInstanceOf(AgentResult.Ok.class);
  }

  private void assertNotPromoted() throws InterruptedException {
    assertThat(run(Operation.PROMOTE)).isInstanceOf(AgentResult.Failed.class);
    assertThat(drbd.asked).noneMatch(command -> command.contains("primary"));
  }

  private void peerIsOnStandby() {
    cluster.nodes.put(DrbdCluster.BOB, Standing.MEMBER);
    cluster.present.remove(DrbdCluster.BOB);
  }

  @Test
  void theLastServerPromotesWithoutItsAddressAndKeepsTheTuning() throws Exception {
    startWithoutAddress();
    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(cluster.marks).containsOnlyKeys(DrbdCluster.BOB);
    assertThat(drbd.asked)
        .containsSubsequence(
            "drbdmeta 0 v08 /dev/ha/r0 internal apply-al",
            "drbdsetup attach 0 /dev/ha/r0 /dev/ha/r0 internal --c-max-rate=5M",
            "drbdsetup connect r0 ipv6:[fd00::1]:7900 ipv6:[fd00::2]:7900 --sndbuf-size=1M"
                + " --protocol=C --ping-int=3")
        .noneMatch(command -> command.contains("--force"));
  }

  @Test
  void aPeerOnStandbyDoesNotPreventThePromotion() throws Exception {
    peerIsOnStandby();
    startWithoutAddress();
    assertThat(calls.attributes).containsKey("promotion-score disk:0");
    calls.with(Map.of("resource", "r0", "connect-timeout", "20s"));
    assertThat(run(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(cluster.marks).containsOnlyKeys(DrbdCluster.BOB);
  }

  @Test
  void aPeerThatMayWritePreventsThePromotion() throws Exception {
    cluster.nodes.put(DrbdCluster.BOB, Standing.MEMBER);
    startWithoutAddress();
    assertNotPromoted();
  }

  @Test
  void aSplitBrainPreventsThePromotion() throws Exception {
    peerIsOnStandby();
    cluster.splitBrain = true;
    startWithoutAddress();
    assertNotPromoted();
  }

  @Test
  void aReplicaThatMayHaveMissedAWriteIsNotPromoted() throws Exception {
    drbd.crashed = true;
    startWithoutAddress();
    assertNotPromoted();
  }

  @Test
  void aWrongAddressInAHandwrittenFileStillFailsTheStart() throws Exception {
    Files.writeString(file, "resource r0 {}");
    drbd.hasAddress = false;
    assertThat(run(Operation.START).reason()).contains("not found on this host");
  }

  @Test
  void onlyAFailedDiskGetsTheAdviceToReplaceIt() throws Exception {
    drbd.hasSyntaxError = true;
    assertThat(run(Operation.START).reason())
        .contains("Parse error")
        .doesNotContain("replace-disk");
    drbd.hasSyntaxError = false;
    drbd.hasAddress = false;
    drbd.hasDisk = false;
    assertThat(run(Operation.START).reason()).contains("/dev/ha/r0", "replace-disk");
  }

  @Test
  void aSyntaxErrorDoesNotRenewThePeersMarkRepeatedly() throws Exception {
    run(Operation.START);
    drbd.hasSyntaxError = true;
    assertThat(run(Operation.PROMOTE).reason()).contains("Parse error");
    assertThat(cluster.marks).isEqualTo(Map.of(DrbdCluster.BOB, 1L));
  }

  @Test
  void aPrimaryResumesItsWritesAndIsDemotedDespiteASyntaxError() throws Exception {
    drbd.configured = true;
    drbd.role = "Primary";
    drbd.suspended = "fencing";
    drbd.hasSyntaxError = true;
    cluster.hasLeader = false;
    run(Operation.MONITOR);
    assertThat(drbd.suspended).as("before the peer is marked").isEqualTo("fencing");

    cluster.hasLeader = true;
    run(Operation.MONITOR);
    run(Operation.MONITOR);
    assertThat(drbd.suspended).isEqualTo("no");
    assertThat(run(Operation.DEMOTE)).isEqualTo(AgentResult.OK);
  }
}
