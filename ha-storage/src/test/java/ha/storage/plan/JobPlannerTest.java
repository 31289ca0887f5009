package ha.storage.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobWaiting;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.ManagedVolume;
import ha.storage.feature.StorageFeature;
import ha.storage.job.ManagedVolumeProblems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests the leader refuses, and how it handles cancellation. */
final class JobPlannerTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId WEB = new ResourceId("web");
  private static final StorageTarget DISK =
      new StorageTarget(
          List.of(), Optional.empty(), new TreeMap<>(Map.of("*", "/dev/sdb")), Optional.empty());

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);
  private List<String> groupSuffixes = List.of();
  private int sectorBytesOnBob = 512;
  private List<String> missingPrograms = List.of();
  private Optional<String> obstacle = Optional.empty();
  private final SortedMap<String, String> openDevices = new TreeMap<>();

  @Test
  void eachNodeCanHaveItsOwnVolumeGroup() throws Refusal {
    groupSuffixes = List.of("-vg", "-data");
    assertRefused(createIn("alice-vg"), "bob has no volume group 'alice-vg'");
    assertRefused(createIn("alice-vg,carol=bob-vg"), "--vg names 'carol'");

    submit(createIn("alice-vg,bob=bob-data"));
    assertThat(leader.record.volume(WEB).orElseThrow().replicas())
        .extracting(ManagedVolume.Backing::volumeGroup)
        .containsExactly("alice-vg", "bob-data");
  }

  @Test
  void aBlockedPortIsFoundBeforeTheZeroing() throws Refusal {
    assertThat(leader.submit(create("web", GIB), true, hosts()).job().orElseThrow().plan().steps())
        .extracting(JobStep::action)
        .containsSubsequence(
            JobAction.CONNECT,
            JobAction.UNCONFIGURE,
            JobAction.ZERO,
            JobAction.CREATE_METADATA,
            JobAction.CONNECT);
  }

  @Test
  void aDryRunPlansTheStepsAndRecordsNothing() throws Refusal {
    ClusterRecord before = leader.record;
    var answer = leader.submit(create("web", GIB), true, hosts());
    assertThat(answer.job().orElseThrow().plan().steps())
        .extracting(JobStep::action)
        .containsSubsequence(JobAction.ZERO, JobAction.INITIALIZE, JobAction.ADD_RESOURCES);
    assertThat(answer.diff()).contains("promote-for-migration", "# Must survive every edit.");
    assertThat(leader.record).isEqualTo(before);
  }

  @Test
  void twoVolumesGetDifferentMinorsAndPorts() throws Refusal {
    createWeb();
    submit(create("mail", GIB));
    assertThat(leader.record.volumes())
        .extracting(ManagedVolume::minor)
        .containsExactlyInAnyOrder(100, 101);
    assertThat(leader.record.volumes())
        .extracting(ManagedVolume::port)
        .containsExactlyInAnyOrder(7901, 7902);
  }

  @Test
  void refusesAnAbsentPeer() {
    leader.members.remove(BOB);
    leader.lost.add(BOB);
    assertRefused(create("web", GIB), "bob is offline");
  }

  @Test
  void refusesANodeInMaintenanceMode() {
    leader.inMaintenance.add(BOB);
    assertRefused(create("web", GIB), "bob is in maintenance mode");
  }

  @Test
  void refusesAUsedDisk() {
    obstacle = Optional.of("contains data (xfs)");
    assertRefused(
        create("web", GIB), "/dev/sdb on alice cannot be used, because it contains data (xfs)");
  }

  @Test
  void refusesAHostWithoutLvm() {
    missingPrograms = List.of("lvm");
    assertRefused(create("web", GIB), "alice lacks lvm");
  }

  @Test
  void refusesWhatDoesNotFit() {
    assertRefused(create("web", 100 * GIB), "including the DRBD metadata");
  }

  @Test
  void refusesATakenPort() {
    assertRefused(
        new VolumeRequest.CreateVolume(WEB, GIB, DISK, Optional.empty(), Optional.of(7900)),
        "port 7900 is already used on alice");
  }

  @Test
  void refusesNamesThatAreTakenOrReserved() throws Refusal {
    assertRefused(create("other", GIB), "already has a resource named 'other'");
    assertRefused(create("all", GIB), "reserved");
    for (String name : List.of("disk", "net", "on", "meta-disk")) {
      assertRefused(create(name, GIB), "keyword of DRBD");
    }
    createWeb();
    assertRefused(create("web", GIB), "already exists");
  }

  @Test
  void refusesASecondJobOnOneVolume() throws Refusal {
    submit(create("web", GIB));
    assertRefused(new VolumeRequest.RemoveVolume(WEB), "job 1");
  }

  @Test
  void refusesToShrinkAndToGrowWithoutRunningReplicas() throws Refusal {
    createWeb();
    assertRefused(new VolumeRequest.GrowVolume(WEB, GIB / 2), "cannot shrink");
    assertRefused(new VolumeRequest.GrowVolume(WEB, 2 * GIB), "not both running");
  }

  @Test
  void refusesToReplaceTheOnlyKnownCopy() throws Refusal {
    createWeb();
    assertRefused(new VolumeRequest.ReplaceDisk(WEB, BOB, DISK), "may have the only current data");
  }

  @Test
  void refusesDifferentSectorSizes() throws Refusal {
    sectorBytesOnBob = 4096;
    assertRefused(create("web", GIB), "/dev/sdb on bob has 4096 bytes");
    sectorBytesOnBob = 512;
    createWebInSync();
    sectorBytesOnBob = 4096;
    for (VolumeRequest request :
        List.of(
            create("mail", GIB),
            new VolumeRequest.GrowVolume(WEB, 2 * GIB),
            new VolumeRequest.ReplaceDisk(WEB, BOB, DISK))) {
      assertRefused(request, "same logical sector size");
    }
  }

  @Test
  void verifiesANewVolumeMonthly() throws Refusal {
    createWeb();
    assertThat(leader.record.volume(WEB).orElseThrow().verify().schedule().orElseThrow().every())
        .hasDays(30);
  }

  @Test
  void rebuildsOnTheNamedDisk() throws Refusal {
    createWebInSync();
    report(BOB, "Diskless", "Connected");
    assertRefused(create("mail", 30 * GIB), "/dev/sdb on alice has 25");
    submit(new VolumeRequest.ReplaceDisk(WEB, BOB, DISK));
    assertThat(leader.job().plan().volumes().getFirst().on(BOB).orElseThrow().physicalVolume())
        .contains("sdb");
  }

  @Test
  void keepsADisconnectedReplicaThatMayBeNewer() throws Refusal {
    createWebInSync();
    report(BOB, "UpToDate", "Connecting");
    assertRefused(new VolumeRequest.ReplaceDisk(WEB, BOB, DISK), "may have data that alice lacks");
  }

  @Test
  void repairsOnlyFromThePrimary() throws Refusal {
    createWebInSync();
    assertRefused(new VolumeRequest.RepairVolume(WEB, Optional.of(BOB)), "which is on alice");
    leader.states.put(List.of(WEB, BOB), ResourceStatus.State.PROMOTED);
    assertRefused(new VolumeRequest.RepairVolume(WEB, Optional.empty()), "exactly one Primary");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{agent: dummy, depends-on: web}",
        "{agent: drbd, with: {resource: web}, promotable: true}",
        "{agent: filesystem, with: {device: /dev/drbd100, directory: /srv, type: ext4}}"
      })
  void refusesToRemoveAVolumeInUse(String user) throws Refusal {
    createWeb();
    leader.commit(
        List.of(
            new LedgerEntry.DefinitionsApplied(
                leader.now, leader.yaml() + "  user: " + user + "\n", "root@alice", "")));
    assertRefused(new VolumeRequest.RemoveVolume(WEB), "is still used by user");
  }

  @Test
  void refusesToRemoveAnOpenDevice() throws Refusal {
    createWeb();
    openDevices.put("/dev/drbd100", "attached to a Xen VM");
    assertRefused(
        new VolumeRequest.RemoveVolume(WEB), "/dev/drbd100 on alice is still attached to a Xen VM");
  }

  @Test
  void removeKeepsTheConstraintsUntilTheVolumeHasStopped() throws Refusal {
    createWeb();
    submit(new VolumeRequest.RemoveVolume(WEB));
    finish();
    assertThat(leader.yaml()).contains("web:");
    assertThat(leader.record.override("target-role/web-clone")).isPresent();
    leader.states.clear();
    finish();
    assertThat(leader.yaml()).doesNotContain("web");
    assertThat(leader.record.overrides()).isEmpty();
  }

  @Test
  void aCanceledRemovalLeavesAWholeVolume() throws Refusal {
    createWeb();
    submit(new VolumeRequest.RemoveVolume(WEB));
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepReady());
    leader.cancel(false);
    finish();
    assertThat(leader.job().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(leader.record.overrides()).isEmpty();
    assertThat(leader.record.volumes()).singleElement().matches(ManagedVolume::complete);
  }

  @Test
  void neverTouchesAManualVolume() {
    assertRefused(
        new VolumeRequest.RemoveVolume(new ResourceId("other")),
        "has not created a volume named 'other'");
  }

  @Test
  void aFailedStepRollsBackOnlyWhenTheOtherNodeHasStopped() throws Refusal {
    submit(create("web", GIB));
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepFailed("I/O error"));
    assertThat(leader.job().state()).isEqualTo(JobState.RUNNING);
    leader.report(leader.job().stepId(), BOB, new StepOutcome.StepDone(JobResult.NONE));
    assertThat(leader.job().state()).isEqualTo(JobState.ROLLING_BACK);
    finish();
    assertThat(leader.job().cause()).contains("alice", "I/O error");
    assertThat(leader.record.volumes()).isEmpty();
  }

  @Test
  void aRepeatedReportDoesNotAdvanceTheJob() throws Refusal {
    submit(create("web", GIB));
    Job.StepId first = leader.job().stepId();
    for (NodeName node : List.of(ALICE, BOB, ALICE, BOB)) {
      leader.report(first, node, new StepOutcome.StepDone(JobResult.NONE));
    }
    assertThat(leader.job().position()).isEqualTo(1);
    assertThat(leader.job().waitingFor()).containsExactly(ALICE, BOB);
  }

  @Test
  void aForcedCancellationNeedsTheWaitingNodesToBeOff() throws Refusal {
    submit(create("web", GIB));
    leader.members.remove(BOB);
    assertThatThrownBy(() -> leader.cancel(true)).hasMessageContaining("shut down or fenced");
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepDone(JobResult.NONE));
    assertThat(JobWaiting.find(leader.record, leader.members))
        .singleElement()
        .matches(problem -> problem.text().contains("waiting for bob"));
    leader.cancel(true);
    assertThat(ManagedVolumeProblems.of(leader.record))
        .singleElement()
        .matches(problem -> problem.text().contains("web is incomplete"));
  }

  private void assertRefused(VolumeRequest request, String message) {
    ClusterRecord before = leader.record;
    Refusal refusal = catchThrowableOfType(Refusal.class, () -> submit(request));
    assertThat(refusal).hasMessageContaining(message);
    assertThat(refusal.error().fixes()).isNotEmpty();
    assertThat(leader.record).isEqualTo(before);
  }

  private void createWeb() throws Refusal {
    leader.states.put(List.of(WEB, ALICE), ResourceStatus.State.PROMOTED);
    leader.states.put(List.of(WEB, BOB), ResourceStatus.State.UNPROMOTED);
    submit(create("web", GIB));
    finish();
    assertThat(leader.job().state()).isEqualTo(JobState.DONE);
  }

  private void createWebInSync() throws Refusal {
    createWeb();
    report(ALICE, "UpToDate", "Connected");
    report(BOB, "UpToDate", "Connected");
  }

  private void report(NodeName node, String disk, String connection) {
    leader.setAttribute(
        node,
        "drbd-web",
        Optional.of(
            "resource=web role=Secondary disk="
                + disk
                + " peer=peer,"
                + connection
                + ",Secondary,UpToDate"));
  }

  private void finish() {
    for (int i = 0; i < 100 && leader.job().state().isActive(); i++) {
      NodeName node = leader.job().waitingFor().stream().findFirst().orElse(ALICE);
      leader.report(leader.job().stepId(), node, new StepOutcome.StepDone(JobResult.NONE));
    }
  }

  private void submit(VolumeRequest request) throws Refusal {
    leader.submit(request, false, hosts());
  }

  private static VolumeRequest create(String name, long bytes) {
    return new VolumeRequest.CreateVolume(
        new ResourceId(name), bytes, DISK, Optional.empty(), Optional.empty());
  }

  private static VolumeRequest createIn(String groups) {
    var target =
        new StorageTarget(List.of(), Optional.of(groups), new TreeMap<>(), Optional.empty());
    return new VolumeRequest.CreateVolume(WEB, GIB, target, Optional.empty(), Optional.empty());
  }

  private List<HostInventory> hosts() {
    return List.of(host(ALICE, 512), host(BOB, sectorBytesOnBob));
  }

  private HostInventory host(NodeName node, int sectorBytes) {
    List<HostInventory.PhysicalVolume> disks =
        Stream.of("sda", "sdb")
            .map(name ->
                new HostInventory.PhysicalVolume(
                    "/dev/" + name,
                    name,
                    25 * GIB,
                    Optional.of(sectorBytes),
                    new TreeMap<>(name.equals("sda") ? Map.of("web", GIB) : Map.of())))
            .toList();
    List<HostInventory.VolumeGroup> groups =
        leader.record.volumes().isEmpty()
            ? groupSuffixes.stream()
                .map(suffix ->
                    new HostInventory.VolumeGroup(
                        node + suffix, 50 * GIB, 4 << 20, false, false, new TreeMap<>(), disks))
                .toList()
            : List.of(
                new HostInventory.VolumeGroup(
                    "ha", 50 * GIB, 4 << 20, true, false, new TreeMap<>(), disks));
    var disk =
        new HostInventory.InspectedDisk(
            100 * GIB,
            groups.stream().findFirst().map(HostInventory.VolumeGroup::name),
            obstacle,
            Optional.of("sdb"),
            Optional.of(sectorBytes));
    return new HostInventory(
        node,
        node.value(),
        List.of(node.equals(ALICE) ? "192.168.9.1" : "192.168.9.2"),
        missingPrograms,
        groups,
        List.of(),
        List.of(),
        List.of(),
        List.of(22, 7900),
        Optional.of(disk),
        false,
        Optional.empty(),
        openDevices,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }
}
