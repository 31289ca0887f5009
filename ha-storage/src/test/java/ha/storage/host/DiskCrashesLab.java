package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.ResyncRates;
import ha.model.job.JobAction;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.storage.feature.StorageFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Power losses while the disks of a volume change, on real DRBD 8.4. The tests run in order, and
 * only on request: see docs/development/labs.md.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class DiskCrashesLab extends EmulatedPair {
  private static final long SIZE = 4 << 20;
  private static final ResourceId WEB = new ResourceId("web");

  DiskCrashesLab() {
    super(StorageFeature.JOBS);
  }

  @Test
  @Order(1)
  void createsTwoDisks() throws Exception {
    onHosts(hosts.keySet(), host -> host.must("lvm vgcreate ha /dev/vdb"));
    diskJobs().create(WEB, 2, SIZE);
    assertDone();
    leader.commit(
        List.of(
            new LedgerEntry.VolumeChanged(
                leader.now, WEB, Optional.of(volume().withComplete(true)))));
    onHosts(hosts.keySet(), host -> agent(host.name, WEB, Operation.START, false));
    awaitSync();
    host(BOB).must("drbdadm primary web/0");
    assertThat(agent(BOB, WEB, Operation.PROMOTE, false)).isEqualTo(AgentResult.OK);
    write(BOB, 101);
  }

  @Test
  @Order(2)
  void thePrimaryLosesPowerWhileADiskJoins() throws Exception {
    diskJobs().add(WEB, 2, SIZE);
    runUntil(JobAction.JOIN_DISKS);
    for (NodeName node : List.of(ALICE, BOB, ALICE)) {
      new DrbdSettings(host(node), node, ResyncRates.DEFAULT).updateFile(volume(), () -> true);
    }
    failOver(BOB, ALICE);
    assertDone();
    awaitSync();
    write(ALICE, 102);
  }

  @Test
  @Order(3)
  void thePrimaryLosesPowerWhileADiskLeaves() throws Exception {
    diskJobs().delete(WEB, 1);
    runUntil(JobAction.STOP_DISK);
    failOver(ALICE, BOB);
    assertDone();
    awaitSync();
  }

  @Test
  @Order(4)
  void aReplicaCatchesUpOnADiskThatOnlyItsPeerHadListed() throws Exception {
    host(ALICE).must("drbdadm down web");
    host(ALICE)
        .write(
            "/etc/drbd.d/web.res",
            new DrbdConfigFile(volume().disk(0), false).withFencing(host(ALICE).fenceHandler()));
    write(BOB, 102);
    agent(ALICE, WEB, Operation.START, false);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> {
          new DrbdSettings(host(ALICE), ALICE, ResyncRates.DEFAULT)
              .updateFile(volume(), () -> true);
          return isInSync();
        });
  }

  @Test
  @Order(5)
  void verifiesRepairsMovesAndRemovesAllDisks() throws Exception {
    host(ALICE).must("dd if=/dev/urandom of=/dev/ha/web_disk2 bs=4k count=1 oflag=direct");
    submit(new VolumeRequest.VerifyVolume(WEB));
    assertThat(assertDone().result().differentBytes()).contains(4096L);
    submit(new VolumeRequest.RepairVolume(WEB, Optional.of(BOB)));
    assertThat(assertDone().result().differentBytes()).contains(0L);
    new DrbdSettings(host(BOB), BOB, new ResyncRates(7, 77))
        .updateKernel(volume(), List.of(volume()));
    assertThat(host(BOB).must("drbdsetup show web | grep -c 78848k")).isEqualTo("2");

    submit(new VolumeRequest.ReplaceDisk(WEB, ALICE, disk("/dev/vdc")));
    assertDone();
    assertThat(host(ALICE).must("lvm pvs --noheadings -o pv_name")).isEqualTo("/dev/vdc");
    submit(new VolumeRequest.RemoveVolume(WEB));
    assertDone();
    assertThat(host(ALICE).must("lvm lvs; ls /etc/drbd.d/ /etc/udev/rules.d"))
        .doesNotContain("web");
  }

  /** The lost node then reconnects without the disk that the survivor still has. */
  private void failOver(NodeName lost, NodeName survivor) throws Exception {
    host(lost).close();
    leader.members.remove(lost);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> host(survivor).must("drbdadm cstate web").startsWith("WFConnection"));
    assertThat(agent(survivor, WEB, Operation.PROMOTE, false)).isEqualTo(AgentResult.OK);
    write(survivor, 100);
    host(lost).powerOn();
    host(lost).awaitBoot();
    leader.members.add(lost);
    assertThat(agent(lost, WEB, Operation.START, false)).isInstanceOf(AgentResult.Ok.class);
    write(survivor, 100);
  }

  private void write(NodeName node, int minor) {
    host(node).must("dd if=/dev/urandom of=/dev/drbd" + minor + " bs=4k count=1 oflag=direct");
  }

  private void awaitSync() {
    await().atMost(Duration.ofMinutes(1)).until(this::isInSync);
  }

  private boolean isInSync() throws Exception {
    return onHosts(hosts.keySet(), host -> agent(host.name, WEB, Operation.MONITOR, false)).stream()
        .allMatch(result -> result.reason().isEmpty());
  }

  private ManagedVolume volume() {
    return leader.record.volume(WEB).orElseThrow();
  }
}
