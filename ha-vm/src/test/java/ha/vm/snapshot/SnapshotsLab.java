package ha.vm.snapshot;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.command.MonoClock;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.storage.host.EmulatedHost;
import ha.storage.host.EmulatedPair;
import ha.vm.VmPlanner;
import ha.vm.feature.VmFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Snapshots of a VM with two disks on real LVM and DRBD. A shell script plays the guest. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class SnapshotsLab extends EmulatedPair {
  private static final long MIB = 1 << 20;
  private static final ResourceId VM = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("store");

  /** Writes each number to the first disk and then to the second, unless it is paused. */
  private static final String GUEST =
      """
      n=0
      while [ -e /tmp/running ]; do
        n=$((n + 1))
        for minor in 100 101; do
          while [ -e /tmp/pause ]; do : >/tmp/paused; sleep 1; done
          echo $n | dd of=/dev/drbd$minor bs=4k conv=sync oflag=direct,dsync status=none
        done
      done
      : >/tmp/off
      """;

  private static final String VIRSH =
      """
      #!/sbin/sh
      case "$*" in
        *list*) [ -e /tmp/running ] || exit 0
          if [ -e /tmp/pause ]; then echo ' 7   web   paused'; else echo ' 7   web   running'; fi ;;
        *suspend*) : >/tmp/pause; until [ -e /tmp/paused ]; do sleep 1; done ;;
        *resume*) rm /tmp/pause; rm -f /tmp/paused ;;
        *) echo 'error: Guest agent is not responding: QEMU guest agent is not connected'; exit 1 ;;
      esac
      """;

  /** A snapshot of such a small disk cannot overflow, so this gives it the share of a large one. */
  private static final String SMALL_SNAPSHOTS =
      """
      #!/sbin/sh
      for word; do
        shift
        case "$word" in --size=*m) word=--size=4m ;; esac
        set -- "$@" "$word"
      done
      exec /real/lvm "$@"
      """;

  SnapshotsLab() {
    super(VmFeature.JOBS);
  }

  @Test
  @Order(1)
  void takesBothDisksAtOneInstantWhileTheGuestWrites() throws Exception {
    createVm();
    host(ALICE).must(": >/tmp/running; dash /tmp/guest >/dev/null 2>&1 &");
    await().atMost(Duration.ofMinutes(1)).until(() -> !firstLine(ALICE, "/dev/drbd101").isEmpty());
    submit(new CreateSnapshot(VM, "first"));
    assertDone();

    VolumeSnapshot snapshot = volume().snapshot("first").orElseThrow();
    assertThat(snapshot.consistency()).isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertThat(snapshot.disks().getFirst().bytes())
        .asString()
        .isEqualTo(host(ALICE).must("blockdev --getsize64 /dev/drbd100"));
    List<Integer> numbers = numbersIn(snapshot, ALICE);
    assertThat(numbers.get(0) - numbers.get(1)).isBetween(0, 1);
    assertThat(numbersIn(snapshot, BOB)).isEqualTo(numbers);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Integer.parseInt(firstLine(ALICE, "/dev/drbd101")) > numbers.get(0));
    assertThat(host(ALICE).list("/run/ha-snapshots")).isEmpty();
  }

  @Test
  @Order(2)
  void aDisconnectionWhileTheGuestIsPausedLeavesNoSnapshot() throws Exception {
    submit(new CreateSnapshot(VM, "second"));
    runUntil(JobAction.THAW_GUEST);
    host(BOB).must("drbdadm disconnect store");
    host(ALICE).must("echo missed | dd of=/dev/drbd100 bs=4k seek=1 conv=sync oflag=direct");
    host(BOB).must("drbdadm connect store");
    awaitSync();
    Job job = finish();

    assertThat(job.state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(job.cause()).contains("the replicas were disconnected");
    assertThat(host(ALICE).must("virsh list")).endsWith("running");
    assertThat(snapshotsOn(ALICE) + snapshotsOn(BOB)).isEqualTo(4);
  }

  /** A merge would restore DRBD's metadata, and a full copy would overflow the snapshot. */
  @Test
  @Order(3)
  void aRollbackRestoresBothReplicasAndUsesNoSnapshotSpace() throws Exception {
    host(ALICE).must("rm /tmp/running; until [ -e /tmp/off ]; do sleep 1; done");
    host(ALICE).must("echo last | dd of=/dev/drbd101 bs=4k seek=2047 conv=sync oflag=direct");
    VolumeSnapshot snapshot = volume().snapshot("first").orElseThrow();
    String usage = "lvm lvs --noheadings -o data_percent";
    String before = host(ALICE).must(usage);
    submit(new RollBackSnapshot(VM, "first", Optional.empty(), false));
    assertDone();

    assertThat(host(ALICE).must(usage)).isEqualTo(before);
    for (VolumeSnapshot.SnapshotDisk disk : snapshot.disks()) {
      String wanted = checksum(ALICE, snapshot.device(volume(), disk, ALICE), disk.bytes());
      for (NodeName node : hosts.keySet()) {
        String replica = volume().disk(disk.number()).on(node).orElseThrow().path();
        assertThat(checksum(node, replica, disk.bytes())).as("%s", node).isEqualTo(wanted);
      }
    }
    assertThat(volume().halfWritten()).isEmpty();
  }

  /** Only alice has space to extend the snapshot. */
  @Test
  @Order(4)
  void aFullSnapshotIsReportedAndDoesNotStopTheGuest() throws Exception {
    host(BOB).must("lvm lvcreate --yes --extents 100%FREE --name filler ha");
    assertThatThrownBy(() -> submit(new CreateSnapshot(VM, "second")))
        .hasMessageContainingAll("'ha' on bob has 0", "a snapshot of 'store' needs 32 MiB");
    List<ReportLostSnapshot> lost = new ArrayList<>();
    for (int mib = 0; mib < 9; mib += 3) {
      host(ALICE)
          .must("yes | dd of=/dev/drbd100 bs=1M count=3 iflag=fullblock oflag=direct seek=" + mib);
      assertThat(check(ALICE, Optional.of(leader.record))).isEmpty();
      lost = check(BOB, Optional.of(leader.record));
    }
    assertThat(host(ALICE).must("cat /proc/drbd")).doesNotContain("Diskless");
    assertThat(firstLine(BOB, "/dev/ha/store")).isEqualTo("y");
    assertThat(lost).hasSize(1);
    assertThat(host(ALICE).must("lvm lvs --noheadings -o lv_size -S origin=store"))
        .isEqualTo("16.00m");

    submit(lost.getFirst());
    assertThat(volume().snapshot("first").orElseThrow().spec().nodes()).containsExactly(ALICE);
    check(BOB, Optional.of(leader.record));
    assertThat(snapshotsOn(BOB)).isZero();
    host(BOB).must("lvm lvremove --yes ha/filler");
    assertThat(numbersIn(volume().snapshot("first").orElseThrow(), ALICE)).hasSize(2);
  }

  /** {@code resume-io} would also end the suspension with which DRBD waits for fencing. */
  @Test
  @Order(5)
  void aSnapshotDoesNotResumeSuspendedDrbd() throws Exception {
    submit(new CreateSnapshot(VM, "second"));
    runUntil(JobAction.THAW_GUEST);
    host(ALICE).must("drbdsetup suspend-io 100");
    assertDone();

    assertThat(host(ALICE).must("drbdsetup events2 --now store")).contains("suspended:user");
    host(ALICE).must("drbdsetup resume-io 100");
    assertThat(volume().snapshot("second").map(VolumeSnapshot::consistency))
        .contains(SnapshotConsistency.STOPPED);
    hosts
        .values()
        .forEach(host ->
            assertThat(host.commands)
                .noneMatch(command -> command.matches("(?s).*(suspend-io|resume-io|lvconvert).*")));
  }

  @Test
  @Order(6)
  void deletesOnlyItsOwnForgottenSnapshotsAndOnlyWithARecentState() throws Exception {
    host(BOB).must("lvm lvcreate --snapshot --size 4m --name foreign ha/store");
    submit(new RemoveSnapshot(VM, "second"));
    runStep();
    leader.members.remove(BOB);
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepWatched());
    assertDone();
    leader.members.add(BOB);
    assertThat(List.of(snapshotsOn(ALICE), snapshotsOn(BOB))).containsExactly(2L, 2L);

    check(BOB, Optional.empty());
    check(BOB, Optional.of(ClusterRecord.EMPTY));
    assertThat(snapshotsOn(BOB)).isEqualTo(2);
    assertThat(check(BOB, Optional.of(leader.record))).isEmpty();
    assertThat(snapshotsOn(BOB)).isZero();
    host(BOB).must("lvm lvremove --yes ha/foreign");
  }

  @Test
  @Order(7)
  void theNextDaemonResumesALogicalVolumeThatLvmHasLeftSuspended() throws Exception {
    host(BOB).write("/run/ha-snapshots/ha=store.lvm", "ha/store");
    host(BOB).must("dmsetup suspend ha-store");
    new SnapshotKeeper(host(BOB), BOB, MonoClock.SYSTEM).recover();

    assertThat(host(BOB).must("dmsetup info -c --noheadings -o suspended"))
        .doesNotContain("Suspended");
    assertThat(host(BOB).list("/run/ha-snapshots")).isEmpty();
  }

  @Test
  @Order(8)
  void aDiskGrowsOnlyAfterItsSnapshotWasRemoved() throws Exception {
    assertThatThrownBy(() -> submit(new VolumeRequest.GrowVolume(DISK, 16 * MIB)))
        .hasMessageContaining("cannot be grown while it has a snapshot");
    submit(new RemoveSnapshot(VM, "first"));
    assertDone();
    assertThat(snapshotsOn(ALICE)).isZero();
    submit(new VolumeRequest.GrowVolume(DISK, 16 * MIB));
    assertDone();
  }

  private void createVm() throws Exception {
    submit(
        new VolumeRequest.CreateVolume(
            DISK, 8 * MIB, disk("/dev/vdb"), Optional.empty(), Optional.empty()));
    assertDone();
    diskJobs().add(DISK, 1, 8 * MIB);
    assertDone();
    leader.configure(leader.yaml() + "vms:\n  web: {volume: store, disks: {root: {}, data: {}}}\n");
    VmRecord vm =
        VmPlanner.of(
                VM,
                Objects.requireNonNull(leader.context().definitions().vms().get(VM)),
                TypedVms.of(leader.record))
            .result(volume(), new VmPlatform("pc-q35-7.2", "qemu64", List.of()), List.of());
    leader.commit(List.of(new LedgerEntry.VmChanged(leader.now, VM, Optional.of(vm))));
    for (EmulatedHost host : hosts.values()) {
      host.must("mkdir /real; mv /sbin/lvm /real/");
      host.write("/sbin/lvm", SMALL_SNAPSHOTS);
      host.write("/sbin/virsh", VIRSH);
      host.write("/tmp/guest", GUEST);
      host.must("chmod +x /sbin/lvm /sbin/virsh");
    }
  }

  private List<ReportLostSnapshot> check(NodeName node, Optional<ClusterRecord> state)
      throws Exception {
    List<ReportLostSnapshot> lost = new ArrayList<>();
    new SnapshotKeeper(host(node), node, MonoClock.SYSTEM).check(() -> state, lost::add);
    return lost;
  }

  private void awaitSync() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            host(ALICE)
                .must("grep -c 'cs:Connected.*UpToDate/UpToDate' /proc/drbd || :")
                .equals("2"));
  }

  private long snapshotsOn(NodeName node) {
    return host(node)
        .must("lvm lvs --noheadings -o lv_name")
        .lines()
        .filter(name -> name.contains("_hasnap_"))
        .count();
  }

  private List<Integer> numbersIn(VolumeSnapshot snapshot, NodeName node) {
    return snapshot.disks().stream()
        .map(disk -> Integer.valueOf(firstLine(node, snapshot.device(volume(), disk, node))))
        .toList();
  }

  private String firstLine(NodeName node, String device) {
    return host(node)
        .must(
            "dd if=" + device + " bs=4k count=1 iflag=direct status=none | tr -d '\\0' | head -1");
  }

  private String checksum(NodeName node, String device, long bytes) {
    return host(node)
        .must(
            "dd if=%s bs=1M iflag=direct,count_bytes count=%d status=none | md5sum"
                .formatted(device, bytes));
  }

  private ManagedVolume volume() {
    return leader.record.volume(DISK).orElseThrow();
  }
}
