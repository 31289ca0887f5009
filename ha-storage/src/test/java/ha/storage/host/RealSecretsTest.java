package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.Operation;
import ha.api.job.VolumeRequest;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdStatistics;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.storage.feature.StorageFeature;
import ha.testing.NeedsRoot;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** A volume of real DRBD 8.4 gets and changes its secret while it is in use. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@NeedsRoot
final class RealSecretsTest extends EmulatedPair {
  private static final ResourceId WEB = new ResourceId("web");
  private static final String AUTHENTICATED = "Peer authenticated using 32 bytes HMAC";

  RealSecretsTest() {
    super(StorageFeature.JOBS);
  }

  @Test
  @Order(1)
  void disconnectionBetweenTheTwoNodesEndsWithTheSecondUpdate() throws Exception {
    submit(
        new VolumeRequest.CreateVolume(
            WEB, 16 << 20, disk("/dev/vdb"), Optional.empty(), Optional.empty()));
    assertDone();
    SecretPair.beginTerm(leader, ALICE, BOB);
    host(ALICE).must("dmesg -c");

    update(ALICE, "first");
    assertThat(host(ALICE).must("drbdsetup show web")).contains("shared-secret");
    write("while only alice has the secret");
    assertThat(host(ALICE).must("dmesg")).doesNotContain("conn(");

    reconnectBob();
    awaitRefusal();
    write("while bob is refused");
    update(BOB, "first");

    awaitRecordOnBob("while bob is refused");
    assertThat(host(ALICE).must("dmesg -c")).contains(AUTHENTICATED);
  }

  @Test
  @Order(2)
  void changeOnBothNodesKeepsTheConnection() throws Exception {
    update(BOB, "second");
    update(ALICE, "second");
    assertThat(host(ALICE).must("dmesg")).doesNotContain("conn(");

    reconnectBob();
    write("with the second secret");

    awaitRecordOnBob("with the second secret");
    assertThat(host(ALICE).must("dmesg -c"))
        .contains(AUTHENTICATED)
        .doesNotContain("of peer failed");
  }

  @Test
  @Order(3)
  void peerWithTheFormerSecretIsRefusedUntilItsUpdate() throws Exception {
    host(BOB).must("drbdadm down web");
    update(ALICE, "third");
    write("while bob is off");
    host(BOB).must("drbdadm up web");
    awaitRefusal();

    update(BOB, "third");

    awaitRecordOnBob("while bob is off");
  }

  @Test
  @Order(4)
  void failedCommandDoesNotQuoteTheSecret() {
    assertThatThrownBy(() -> drbd(BOB).admin(DrbdAction.CONNECT))
        .hasMessageContaining("--shared-secret=<masked>")
        .hasMessageNotContaining("had1-");
  }

  /** Each update has a new daemon. */
  private void update(NodeName node, String nodeKeys) throws InterruptedException {
    host(node).secrets = SecretPair.secrets(node, nodeKeys);
    var updates = new SecretUpdates(node, host(node), () -> false);
    assertThat(SecretPair.update(updates, SecretPair.state(leader))).isEmpty();
  }

  private DrbdDevice drbd(NodeName node) {
    return new DrbdDevice(new StorageTools(host(node)), leader.record.volume(WEB).orElseThrow());
  }

  private void reconnectBob() {
    host(BOB).must("drbdadm disconnect web; drbdadm connect web");
  }

  private void awaitRefusal() throws Exception {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> host(ALICE).must("dmesg").contains("Authentication of peer failed"));
    assertThat(drbd(ALICE).is(DrbdStatistics::isConnected)).isFalse();
  }

  private void write(String record) {
    host(ALICE).must("echo " + record + " | dd of=/dev/drbd100 bs=4k conv=sync,fsync");
  }

  /** Only the agent's monitors reconnect the replicas. */
  private void awaitRecordOnBob(String record) {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> {
          onHosts(hosts.keySet(), host -> agent(host.name, WEB, Operation.MONITOR, false));
          return drbd(BOB).is(DrbdStatistics::isInSync);
        });
    assertThat(host(BOB).must("dd if=/dev/ha/web bs=4k count=1 iflag=direct status=none"))
        .startsWith(record);
  }
}
