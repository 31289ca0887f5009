package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.jobs.JobUpdate;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.feature.StorageFeature;
import ha.testing.NeedsRoot;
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
 * The jobs and the DRBD agent against real DRBD 8.4 and LVM, on two emulated hosts. The tests tell
 * one story and share the hosts. Every step runs twice, as it would after a crash.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@NeedsRoot
final class RealDrbdTest extends EmulatedPair {
  private static final long MIB = 1 << 20;
  private static final ResourceId WEB = new ResourceId("web");
  private static final String RECORD = "an acknowledged record";

  RealDrbdTest() {
    super(StorageFeature.JOBS);
  }

  @Test
  @Order(1)
  void refusesAUsedDiskAFullDiskAndATakenPort() {
    host(BOB).must("mkfs.ext4 -q /dev/vdc 8M");
    assertThatThrownBy(() -> submit(create(WEB, 32 * MIB, "/dev/vdc", Optional.empty())))
        .hasMessage("/dev/vdc on bob cannot be used, because it contains data (ext4)");
    assertThatThrownBy(() -> submit(create(WEB, 32 * MIB, "/dev/vda", Optional.empty())))
        .hasMessageContaining("is mounted on /var");
    assertThatThrownBy(() -> submit(create(WEB, 32 * MIB, "/dev/vdx", Optional.empty())))
        .hasMessageContaining("does not exist");
    assertThatThrownBy(() -> submit(create(WEB, 508 * MIB, "/dev/vdb", Optional.empty())))
        .hasMessageContaining("has 508 MiB free");
    assertThatThrownBy(() ->
            submit(
                new VolumeRequest.CreateVolume(
                    WEB, 32 * MIB, disk("/dev/vdb"), Optional.empty(), Optional.of(23))))
        .hasMessage("port 23 is already used on alice");
    host(BOB).must("touch /etc/drbd.d/web.res");
    assertThatThrownBy(() -> submit(create(WEB, 32 * MIB, "/dev/vdb", Optional.empty())))
        .hasMessageContainingAll("bob", "web");
    host(BOB).must("rm /etc/drbd.d/web.res");
    assertThat(leader.record.jobs()).isEmpty();
    host(BOB).must("wipefs -a /dev/vdc");
  }

  @Test
  @Order(2)
  void aCanceledCreationLeavesBlankDisks() throws Exception {
    submit(create(WEB, 32 * MIB, "/dev/vdb", Optional.empty()));
    runUntil(JobAction.DISCONNECT);
    leader.cancel(false);
    assertThat(finish().state()).isEqualTo(JobState.ROLLED_BACK);
    hosts
        .values()
        .forEach(host ->
            assertThat(host.must("wipefs /dev/vdb; ls /etc/drbd.d/; drbdsetup events2 --now all"))
                .isEqualTo("exists -"));
    assertThat(leader.record.volumes()).isEmpty();
  }

  @Test
  @Order(3)
  void createsEqualReplicasOnUsedDisks() throws Exception {
    hosts
        .values()
        .forEach(
            host -> host.must("dd if=/dev/urandom of=/dev/vdb bs=1M seek=3 count=2 oflag=direct"));
    submit(create(WEB, 16 * MIB, "/dev/vdb", Optional.empty()));
    assertDone();
    assertThat(Long.parseLong(host(ALICE).must("blockdev --getsize64 /dev/drbd100")))
        .isGreaterThanOrEqualTo(16 * MIB);
    host(ALICE).must("echo " + RECORD + " | dd of=/dev/drbd100 bs=4k conv=sync,fsync");
    submit(new VolumeRequest.VerifyVolume(WEB));
    assertThat(assertDone().result().differentBytes()).contains(0L);
  }

  @Test
  @Order(4)
  void aStepFromAnOldLogCannotTouchTheData() {
    Job creation = leader.record.jobs().get(1);
    for (JobAction action :
        List.of(
            JobAction.ZERO,
            JobAction.CREATE_METADATA,
            JobAction.INITIALIZE,
            JobAction.DISCARD_LOGICAL_VOLUME)) {
      JobPlan old = creation.plan();
      JobPlan plan =
          new JobPlan(
              old.kind(),
              old.volumes(),
              List.of(new JobStep(action, WEB, List.of(ALICE))),
              List.of(),
              0,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      assertThat(leader.runStep(ALICE, JobUpdate.start(9, plan, "root", leader.now), host(ALICE)))
          .isEqualTo(
              new StepOutcome.StepFailed(
                  "/dev/ha/web may already hold data, so it is left as it is"));
    }
    assertRecordOn(ALICE);
  }

  @Test
  @Order(5)
  void allowsTwoPrimariesOnlyDuringAMigration() throws Exception {
    assertThat(agent(BOB, WEB, Operation.PROMOTE, false)).isInstanceOf(AgentResult.Failed.class);
    assertThat(agent(BOB, WEB, Operation.PROMOTE, true)).isEqualTo(AgentResult.OK);
    assertThat(agent(ALICE, WEB, Operation.MONITOR, false))
        .isInstanceOf(AgentResult.Promoted.class);
    assertThat(host(ALICE).must("drbdadm role web; drbdsetup show web"))
        .contains("Primary/Primary", "allow-two-primaries");
    assertThat(agent(ALICE, WEB, Operation.DEMOTE, false)).isEqualTo(AgentResult.OK);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !host(BOB).must("drbdsetup show web").contains("allow-two-primaries"));
    assertRecordOn(BOB);
  }

  @Test
  @Order(6)
  void reportsOnlyCurrentDifferences() throws Exception {
    host(ALICE).must("dd if=/dev/urandom of=/dev/ha/web bs=4k seek=100 count=3 oflag=direct");
    submit(new VolumeRequest.VerifyVolume(WEB));
    assertThat(assertDone().result().differentBytes()).contains(3 * 4096L);
    assertThat(host(ALICE).must("dmesg")).contains("Starting Online Verify from sector 800");
    // DRBD keeps its marks although these blocks are equal again.
    host(BOB).must("dd if=/dev/zero of=/dev/drbd100 bs=4k seek=100 count=3 oflag=direct");
    submit(new VolumeRequest.VerifyVolume(WEB));
    assertThat(assertDone().result().differentBytes()).contains(0L);

    // The kernel log is too small for this many separate differences.
    host(ALICE)
        .must(
            "fio --name=damage --filename=/dev/ha/web --rw=write:4k --offset=4k --size=19M"
                + " --io_size=9600k --end_fsync=1");
    submit(new VolumeRequest.VerifyVolume(WEB));
    assertThat(assertDone().result().differentBytes().orElseThrow())
        .isBetween(2400 * 4096L, 2403 * 4096L);
    submit(new VolumeRequest.RepairVolume(WEB, Optional.of(BOB)));
    assertThat(assertDone().result().differentBytes()).contains(0L);
    assertThat(host(ALICE).must("dmesg")).containsPattern("will sync 96[01][0-9] KB");
  }

  @Test
  @Order(7)
  void growsAcrossAPowerLossBeforeTheMetadataHasMoved() throws Exception {
    hosts
        .values()
        .forEach(host ->
            host.must(
                "yes deleted | dd of=/dev/vdb bs=1M seek=22 count=2 iflag=fullblock oflag=direct"));
    submit(new VolumeRequest.GrowVolume(WEB, 28 * MIB));
    runUntil(JobAction.APPEND_NEW_SPACE);
    Job append = leader.job();
    host(ALICE)
        .must(
            "drbdadm check-resize web; sync; lvm lvremove -y ha/web_grow; lvm lvextend -L 32m"
                + " ha/web");
    host(ALICE).close();
    host(ALICE).powerOn();
    host(ALICE).awaitBoot();
    assertThat(agent(ALICE, WEB, Operation.START, false)).isInstanceOf(AgentResult.Ok.class);
    runUntil(JobAction.USE_NEW_SPACE);
    assertThat(host(BOB).must("cat /sys/block/drbd100/size")).isEqualTo("40880");
    // Without the size limit, DRBD would grow and copy the new space now.
    host(ALICE)
        .must("drbdadm disconnect web; drbdadm connect web; drbdsetup wait-sync 100; dmesg -C");
    assertDone();
    assertThat(Long.parseLong(host(BOB).must("blockdev --getsize64 /dev/drbd100")))
        .isGreaterThanOrEqualTo(28 * MIB);
    assertThat(host(ALICE).must("dd if=/dev/ha/web bs=4k count=1 iflag=direct status=none"))
        .startsWith(RECORD);
    for (EmulatedHost host : hosts.values()) {
      assertThat(
              host.must("dd if=/dev/ha/web bs=1M count=31 iflag=direct status=none | tr -d '\\0'"))
          .isEqualTo(RECORD);
    }
    assertThat(host(ALICE).must("dmesg")).contains("--assume-clean").doesNotContain("Inconsistent");
    // This block held the old metadata.
    host(BOB).must("echo new | dd of=/dev/drbd100 bs=4k seek=5119 conv=sync,fsync");
    assertThat(leader.runStep(ALICE, append, host(ALICE))).isInstanceOf(StepOutcome.StepDone.class);
    assertThat(
            host(ALICE).must("dd if=/dev/ha/web bs=4k skip=5119 count=1 iflag=direct status=none"))
        .startsWith("new");
  }

  @Test
  @Order(8)
  void replacesTheDiskOfThePrimary() throws Exception {
    VolumeRequest replace = new VolumeRequest.ReplaceDisk(WEB, BOB, disk("/dev/vdc"));
    assertThatThrownBy(() -> submit(new VolumeRequest.ReplaceDisk(WEB, BOB, disk("/dev/vdd"))))
        .hasMessageContaining("/dev/vdd on bob has 4096 bytes");
    host(BOB).must("dmesg -C");
    submit(replace);
    assertThat(assertDone().result().differentBytes()).contains(0L);
    assertThat(host(BOB).must("lvm pvs --noheadings -o pv_name")).isEqualTo("/dev/vdc");
    assertThat(host(BOB).must("dmesg")).doesNotContain("disk(");
    // These disks never lose unflushed writes. The lab scenario "disk-moves" tests that.
    assertThat(String.join("\n", host(BOB).commands))
        .containsSubsequence(
            "--atomic", "sync /dev/vdc", "--interval=1", "sync /dev/vdc", "vgreduce");

    host(BOB).changeAddress("192.168.9.12");
    // A growth cannot roll back while its disk is failing.
    String tag = "ha.volume=" + leader.record.volume(WEB).orElseThrow().id();
    host(BOB).must("lvm lvcreate -y -n web_grow -L 4m --addtag " + tag + " ha; drbdadm detach web");
    submit(new VolumeRequest.ReplaceDisk(WEB, BOB, disk("/dev/vdb")));
    runUntil(JobAction.WRITE_CONFIGURATION);
    // As the cluster would after a reboot at this point.
    host(BOB).must("drbdadm attach web");
    assertDone();
    assertThat(host(BOB).must("lvm lvs --noheadings -o lv_path")).isEqualTo("/dev/ha2/web");
    assertThat(host(ALICE).must("drbdsetup show web")).contains("192.168.9.12:");
    assertThat(host(BOB).must("cat /etc/udev/rules.d/*")).contains("\"ha2\"", "drbd100");
    assertThat(host(BOB).must("dd if=/dev/ha2/web bs=4k count=1 iflag=direct status=none"))
        .startsWith(RECORD);
  }

  @Test
  @Order(9)
  void growsAMountedFileSystemAcrossADisconnection() throws Exception {
    ResourceId data = new ResourceId("data");
    submit(
        create(
            data,
            16 * MIB,
            "/dev/vdb",
            Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/data"))));
    assertDone();
    submit(new VolumeRequest.GrowVolume(data, 32 * MIB));
    runUntil(JobAction.USE_NEW_SPACE);
    host(BOB).must("drbdadm disconnect data");
    runUntil(JobAction.RECORD);
    host(BOB).must("drbdadm connect data");
    assertDone();
    assertThat(Integer.parseInt(host(ALICE).must("df -m /srv/data | awk 'END { print $2 }'")))
        .isGreaterThan(28);
  }

  @Test
  @Order(16)
  void refusesToRemoveAFileSystemThatAProcessUses() {
    String pid = host(ALICE).must("exec 3>/srv/data/log; sleep 600 >&3 2>&3 & echo $!");
    assertThatThrownBy(() -> submit(new VolumeRequest.RemoveVolume(new ResourceId("data"))))
        .hasMessage("/dev/drbd101 on alice is still used by process " + pid + ", in /srv/data");
    host(ALICE).must("kill " + pid);
  }

  @Test
  @Order(10)
  void measuresEverySetupAndDeletesTheScratchVolumes() throws Exception {
    submit(
        new VolumeRequest.BenchVolumes(16 * MIB, disk("/dev/vdb"), Duration.ofSeconds(1), false));
    assertThat(assertDone().result().measurements())
        .hasSize(3 * (2 + 1 + 2 + 2))
        .allMatch(one ->
            one.bytesPerSecond() > 0
                && one.p99Micros() >= one.medianMicros()
                && one.medianMicros() > 0);
    assertThat(host(ALICE).must("lvm lvs; ls /etc/drbd.d/")).doesNotContain("bench");
  }

  @Test
  @Order(11)
  void theToolsOfDrbd9AcceptTheirConfiguration() {
    ManagedVolume volume = leader.record.volume(WEB).orElseThrow();
    host(ALICE).write("/tmp/9.res", new DrbdConfigFile(volume, true).withFencing("/bin/true"));
    assertThat(
            host(ALICE).must("DRBD_DRIVER_VERSION_OVERRIDE=9.2.0 drbdadm -c /tmp/9.res dump web"))
        .contains("node-id", "fence-peer");
  }

  @Test
  @Order(12)
  void addsADiskWhileTheFirstOneCanFailOver() throws Exception {
    diskJobs().add(WEB, 1, 4 * MIB);
    runUntil(JobAction.JOIN_DISKS);
    hosts.values().forEach(host -> host.must("dmesg -C; drbdsetup new-minor web 102 1"));
    assertThat(agent(BOB, WEB, Operation.DEMOTE, false)).isEqualTo(AgentResult.OK);
    assertThat(agent(ALICE, WEB, Operation.PROMOTE, false)).isEqualTo(AgentResult.OK);
    assertDone();

    assertThat(monitors).isNotEmpty().allMatch(result -> result.reason().isEmpty());
    assertThat(host(ALICE).must("dmesg; drbdadm --dry-run adjust web"))
        .doesNotContain("susp(", "Inconsistent", "drbdsetup-84");
    assertThat(leader.record.volumes()).hasSize(2);
    host(ALICE).must("echo second | dd of=/dev/drbd102 bs=4k conv=sync,fsync");

    diskJobs().grow(WEB, 1, 10 * MIB);
    assertDone();
    assertThat(host(BOB).must("cat /sys/block/drbd10[02]/size | xargs")).isEqualTo("65456 24496");
  }

  @Test
  @Order(13)
  void oneFailedDiskMakesTheReplicaUnfitUntilItIsRebuilt() throws Exception {
    host(BOB).must("drbdadm detach web/1");
    assertThat(agent(BOB, WEB, Operation.PROMOTE, false).reason())
        .contains("0:UpToDate,1:Diskless");

    // The agent attaches the last copy again, although disk 0 is not ahead of its peer.
    host(ALICE).must("drbdsetup detach 102 --force");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            agent(ALICE, WEB, Operation.MONITOR, false)
                .reason()
                .equals("replica of peer is UpToDate+Diskless"));

    submit(new VolumeRequest.ReplaceDisk(WEB, BOB, disk("/dev/vdc")));
    assertDone();
    assertThat(host(BOB).must("lvm lvs --noheadings -o lv_path | xargs"))
        .isEqualTo("/dev/ha/web /dev/ha/web_disk1 /dev/ha2/data");
    assertThat(host(BOB).must("dd if=/dev/ha/web_disk1 bs=4k count=1 iflag=direct status=none"))
        .startsWith("second");
  }

  @Test
  @Order(14)
  void deletesADiskOnlyIfItIsClosed() throws Exception {
    String pid = host(ALICE).must("exec 3>/dev/drbd102; sleep 600 >&3 2>&3 & echo $!");
    diskJobs().delete(WEB, 1);
    assertThat(leader.runStep(ALICE, leader.job(), host(ALICE))).asString().contains("held open");
    host(ALICE).must("kill " + pid + "; dmesg -C");
    assertDone();

    assertThat(host(ALICE).must("dmesg")).doesNotContain("drbd100");
    assertThat(host(BOB).must("lvm lvs; cat /proc/drbd /etc/drbd.d/* /etc/udev/rules.d/*"))
        .doesNotContain("disk1", "102: ");
    assertRecordOn(ALICE);
  }

  @Test
  @Order(15)
  void removesOnlyItsOwnLogicalVolumes() throws Exception {
    host(ALICE).must("lvm lvcreate -y -n foreign -L 4m ha");
    submit(new VolumeRequest.RemoveVolume(WEB));
    assertDone();
    assertThat(host(ALICE).must("lvm lvs --noheadings -o lv_name | xargs; ls /etc/drbd.d/"))
        .isEqualTo("data foreign\ndata.res");
    assertThat(leader.yaml()).doesNotContain("web");
  }

  private void assertRecordOn(NodeName node) {
    assertThat(host(node).must("dd if=/dev/drbd100 bs=4k count=1 iflag=direct status=none"))
        .startsWith(RECORD);
  }

  private static VolumeRequest create(
      ResourceId name, long bytes, String disk, Optional<VolumeFileSystem> fileSystem) {
    return new VolumeRequest.CreateVolume(name, bytes, disk(disk), fileSystem, Optional.empty());
  }
}
