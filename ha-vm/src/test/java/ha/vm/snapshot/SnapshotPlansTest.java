package ha.vm.snapshot;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.Replica;
import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.ReplaceDisk;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.ledger.DiskOverlay;
import ha.model.ledger.LastingAttributes;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.EmulatedPair;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import ha.vm.job.VmJobs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The plans and refusals of {@code hactl vm snapshot}, and their effect on other jobs. */
final class SnapshotPlansTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final RollBackSnapshot ROLLBACK =
      new RollBackSnapshot(WEB, "old", Optional.empty(), false);

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);
  private boolean blankDisk;
  private boolean drbd9;

  @BeforeEach
  void createVmAndSnapshot() throws Refusal {
    leader.configure(
        TestLeader.YAML
            + """
            vms:
              web:
                memory: 4G
                disks: {root: {size: 40G}, data: {size: 20G}}
                networks: {lan: {bridge: br0}}
            """);
    replicas("UpToDate", "UpToDate");
    run(new ApplyVm(WEB, Optional.empty(), false));
    run(new CreateSnapshot(WEB, "old"));
  }

  @Test
  void refusesBadRequests() throws Refusal {
    assertRefused(new CreateSnapshot(WEB, "../x"), "1 to 40 letters");
    assertRefused(new CreateSnapshot(WEB, "old"), "already has a snapshot named");
    assertRefused(new CreateSnapshot(new ResourceId("db"), "new"), "db");
    assertRefused(new RemoveSnapshot(WEB, "odl"), "no snapshot named 'odl'; it has old");
    assertRefused(new RollBackSnapshot(WEB, "old", Optional.of("other"), false), "was replaced");
    run(new CreateSnapshot(WEB, "new"));
    assertRefused(new CreateSnapshot(WEB, "third"), "already has 2 snapshots");
  }

  @Test
  void refusesAVmThatWritesToAnOverlay() {
    DiskOverlay overlay = new DiskOverlay(ALICE, vm().uuid(), "/dev/drbd100", "/tmp/top.qcow2");
    leader.setAttribute(
        ALICE,
        LastingAttributes.named(DiskOverlay.attribute(WEB)),
        Optional.of(DiskOverlay.encode(List.of(overlay))));
    assertRefused(new CreateSnapshot(WEB, "new"), "lacks the writes that went to /tmp/top.qcow2");
  }

  @Test
  void onlyAReplicaThatIsUpToDateGetsTheSnapshot() throws Refusal {
    replicas("UpToDate", "Inconsistent");
    assertThat(nodesOf(new CreateSnapshot(WEB, "new"), JobAction.FREEZE_GUEST))
        .containsExactly(ALICE);
    assertThat(nodesOf(new CreateSnapshot(WEB, "new"), JobAction.CREATE_SNAPSHOT))
        .containsExactly(ALICE);

    replicas("Diskless", "UpToDate");
    assertThat(nodesOf(new CreateSnapshot(WEB, "new"), JobAction.FREEZE_GUEST))
        .containsExactly(ALICE, BOB);
    assertThat(nodesOf(new CreateSnapshot(WEB, "new"), JobAction.CREATE_SNAPSHOT))
        .containsExactly(BOB);

    leader.members.remove(ALICE);
    leader.states.clear();
    assertRefused(new CreateSnapshot(WEB, "new"), "is known to be up to date");
  }

  @Test
  void aRollbackRestoresTheHardwareAndKeepsANewerDisk() throws Refusal {
    VmRecord before = vm();
    run(
        ChangeVm.of(
            WEB,
            Map.of("memory", "8G", "disks.log.size", "1G", "freeze", "false"),
            List.of("networks.lan")));
    run(new RollBackSnapshot(WEB, "old", Optional.empty(), true));
    assertThat(vm().spec().memoryBytes()).isEqualTo(8 * GIB);

    assertThat(run(ROLLBACK).warnings()).singleElement().asString().contains("'log'");
    assertThat(vm().spec()).isEqualTo(before.spec().with("freeze", "false"));
    assertThat(leader.context().definitions().vms()).containsEntry(WEB, vm().spec());
    assertThat(vm().devices()).containsAll(before.devices());
    assertThat(vm().disk("log").map(VmDevice::detached)).contains(true);
    assertThat(volume().numbers()).hasSize(3);
  }

  @Test
  void drbd9GetsAndLosesNoDiskWhileTheVolumeIsPromoted() throws Refusal {
    run(new RemoveSnapshot(WEB, "old"));
    run(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));
    drbd9 = true;

    assertRefused(ChangeVm.of(WEB, Map.of("disks.log.size", "1G"), List.of()), "has DRBD 9");
    assertRefused(
        new ChangeVm(WEB, new TreeMap<>(), List.of(), Optional.of("data"), false), "has DRBD 9");
  }

  @Test
  void aRollbackAttachesADetachedDiskAtItsFormerAddress() throws Refusal {
    VmRecord before = vm();
    run(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));

    run(ROLLBACK);

    assertThat(vm().devices()).containsExactlyInAnyOrderElementsOf(before.devices());
    assertThat(vm().spec().diskBytes("data")).contains(20 * GIB);
  }

  @Test
  void aRollbackReservesSpaceForTheOtherSnapshotBeforeItStopsTheVm() throws Refusal {
    run(new CreateSnapshot(WEB, "keep"));

    assertThat(submit(ROLLBACK, true).job().orElseThrow().plan().steps())
        .containsSequence(
            new JobStep(JobAction.RESERVE_SNAPSHOT_SPACE, DISK, List.of(ALICE, BOB)),
            new JobStep(JobAction.STOP_USER, DISK, List.of()));
  }

  @Test
  void aCanceledRollbackLeavesTheVolumeHalfWritten() throws Refusal {
    submit(ROLLBACK, false);
    runUntil(JobAction.WRITE_SNAPSHOT);
    assertThat(problems()).isEmpty();
    leader.cancel(false);
    assertThat(leader.job().hasBegunOverwrite()).isTrue();
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepInterrupted());

    assertThat(leader.job().state()).isEqualTo(JobState.CANCELED);
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("half written", "vm snapshot rollback web old");
    assertRefused(new CreateSnapshot(WEB, "new"), "half written");
    assertRefused(new RemoveSnapshot(WEB, "old"), "last valid snapshot");
    run(ROLLBACK);
    assertThat(problems()).isEmpty();
    assertThat(leader.job().hasBegunOverwrite()).isFalse();
  }

  @Test
  void aRollbackGivesWayToTheDemotionOfItsVolume() throws Refusal {
    submit(ROLLBACK, false);
    runUntil(JobAction.WRITE_SNAPSHOT);
    assertThat(runnable(ALICE, "demote", DISK)).doesNotContain(leader.job());
    assertThat(runnable(ALICE, "stop", DISK)).doesNotContain(leader.job());
    assertThat(runnable(ALICE, "monitor", DISK)).contains(leader.job());
    assertThat(runnable(ALICE, "demote", new ResourceId("db-disk"))).contains(leader.job());
    assertThat(runnable(BOB, "stop", DISK)).contains(leader.job());
  }

  @Test
  void reportsLostAndOldSnapshots() throws Refusal {
    leader.now = leader.now.plus(Duration.ofDays(3));
    assertThat(problems()).singleElement().asString().contains("older than 3 days");
    lose(ALICE);
    assertThat(problems().getFirst().toString()).contains("is valid only on bob");
    assertThat(nodesOf(ROLLBACK, JobAction.WRITE_SNAPSHOT)).containsExactly(BOB);
    lose(BOB);
    assertThat(problems()).singleElement().asString().contains("is no longer valid");
    assertRefused(ROLLBACK, "no longer valid on any node");
  }

  @Test
  void aDiskWithASnapshotIsNeitherGrownNorDeleted() throws Refusal {
    ChangeVm grow = ChangeVm.of(WEB, Map.of("disks.data.size", "30G"), List.of());
    assertRefused(grow, "cannot be grown while it has a snapshot");
    assertRefused(new VolumeRequest.GrowVolume(DISK, 50 * GIB), "cannot be grown");
    assertRefused(
        new ChangeVm(WEB, new TreeMap<>(), List.of("disks.data"), Optional.of("data"), false),
        "cannot be deleted");
    run(new RemoveSnapshot(WEB, "old"));
    run(grow);
  }

  @Test
  void aRebuiltReplicaLosesItsCopyButNeverTheOnlyOne() throws Refusal {
    assertThat(run(new ReplaceDisk(DISK, BOB, StorageTarget.DEFAULT)).warnings())
        .anyMatch(warning -> warning.contains("'old' is deleted on bob"));
    assertThat(volume().snapshots().getFirst().spec().nodes()).containsExactly(ALICE);
    assertRefused(new ReplaceDisk(DISK, ALICE, StorageTarget.DEFAULT), "the only copy");
  }

  @Test
  void aReplicaWithASnapshotDoesNotMove() {
    blankDisk = true;
    assertRefused(
        new ReplaceDisk(DISK, BOB, EmulatedPair.disk("/dev/sdc")), "cannot move to another disk");
  }

  @Test
  void aSnapshotDoesNotMakeTheLeaderRepeatAFailedJob() throws Refusal {
    leader.configure(leader.yaml().replace("br0", "br9"));
    submit(new ApplyVm(WEB, Optional.empty(), true), false);
    run(new CreateSnapshot(WEB, "new"));
    assertThat(new VmJobs(leader.record).due(leader.context().definitions())).isEmpty();
  }

  private List<Job> runnable(NodeName node, String operation, ResourceId resource) {
    return leader.types.runnableOn(
        node,
        leader.record,
        List.of(
            new PlannedAction.Operation(
                resource,
                resource,
                AgentRef.builtIn("drbd"),
                operation,
                node,
                Duration.ZERO,
                Duration.ofMinutes(1),
                false,
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                0,
                false,
                Reason.of("test", "for the test"))));
  }

  private void lose(NodeName node) throws Refusal {
    submit(new ReportLostSnapshot(DISK, volume().snapshots().getFirst().spec().id(), node), false);
  }

  private List<StatusProblem> problems() {
    return SnapshotProblems.of(leader.record, leader.now);
  }

  private List<NodeName> nodesOf(VolumeRequest request, JobAction action) throws Refusal {
    return submit(request, true).job().orElseThrow().plan().steps().stream()
        .filter(step -> step.action() == action)
        .flatMap(step -> step.nodes().stream())
        .toList();
  }

  private void assertRefused(VolumeRequest request, String message) {
    assertThatThrownBy(() -> submit(request, false))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
  }

  /** alice is the Primary. */
  private void replicas(String alice, String bob) {
    String state = "resource=web-disk role=%s disk=%s peer=peer,Connected,%s,%s";
    leader.setAttribute(
        ALICE,
        Replica.PREFIX + DISK,
        Optional.of(state.formatted("Primary", alice, "Secondary", bob)));
    leader.setAttribute(
        BOB,
        Replica.PREFIX + DISK,
        Optional.of(state.formatted("Secondary", bob, "Primary", alice)));
    leader.states.put(List.of(DISK, ALICE), State.PROMOTED);
  }

  private JobAnswer run(VolumeRequest request) throws Refusal {
    JobAnswer answer = submit(request, false);
    runUntil(JobAction.MEASURE_DISK);
    assertThat(leader.job().state()).as(leader.job().cause()).isEqualTo(JobState.DONE);
    return answer;
  }

  /** Plays the nodes and the scheduler. */
  private void runUntil(JobAction end) {
    for (int i = 0;
        i < 200 && leader.job().step().filter(step -> step.action() != end).isPresent();
        i++) {
      Job job = leader.job();
      JobStep step = job.step().orElseThrow();
      JobResult result = JobResult.NONE;
      switch (step.action()) {
        case WAIT_UNTIL_VM_STARTED -> leader.states.put(List.of(WEB, ALICE), State.STARTED);
        case STOP_USER -> leader.states.remove(List.of(WEB, ALICE));
        case CREATE_SNAPSHOT ->
            result =
                JobResult.of(
                    new SnapshotCreated(
                        leader.now,
                        volume().numbers().stream()
                            .map(number -> new SnapshotDisk(number, GIB))
                            .toList()));
        case JobAction _ -> {}
      }
      leader.report(
          job.stepId(),
          job.waitingFor().stream().findFirst().orElse(ALICE),
          new StepOutcome.StepDone(result));
    }
  }

  private JobAnswer submit(VolumeRequest request, boolean dryRun) throws Refusal {
    VmHost host =
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.of(
                new VmHost.HypervisorFacts(
                    List.of(),
                    "pc-q35-7.2",
                    List.of("qemu64"),
                    16 * GIB,
                    12 * GIB,
                    0,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty())),
            List.of("br0"),
            Optional.empty(),
            Optional.empty());
    return leader.submit(
        request,
        dryRun,
        List.of(
            drbd9
                ? withDisk(VmCluster.host(ALICE, "192.168.9.1", host))
                : VmCluster.host(ALICE, "192.168.9.1", host),
            withDisk(VmCluster.host(BOB, "192.168.9.2", host))));
  }

  private HostInventory withDisk(HostInventory host) {
    var disk = new HostInventory.InspectedDisk(100 * GIB, Optional.empty(), Optional.empty());
    return new HostInventory(
        host.node(),
        host.hostName(),
        host.addresses(),
        List.of(),
        host.volumeGroups(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(disk).filter(_ -> blankDisk),
        false,
        Optional.empty(),
        new TreeMap<>(),
        host.vm(),
        Optional.empty(),
        Optional.of(true).filter(_ -> drbd9),
        new TreeMap<>(),
        Optional.empty());
  }

  private VmRecord vm() {
    return leader.record.vm(WEB).orElseThrow();
  }

  private ManagedVolume volume() {
    return leader.record.volume(DISK).orElseThrow();
  }
}
