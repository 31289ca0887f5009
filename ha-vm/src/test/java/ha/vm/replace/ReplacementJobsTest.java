package ha.vm.replace;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.StatusProblem;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.jobs.JobLeader;
import ha.jobs.JobSchedule;
import ha.jobs.TestLeader;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.HypervisorType;
import ha.model.vm.LibraryImage;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.vm.reboot.ServerJobFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplacementJobsTest {
  private static final long GIB = 1L << 30;
  private static final NodeName DORA = new NodeName("dora");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final ResourceId MAIL = new ResourceId("mail");
  private static final VolumeRequest REPLACE =
      new VolumeRequest.ReplaceServer(BOB, Optional.of("/dev/sdb"));

  private final ServerJobFixture servers = new ServerJobFixture();
  private final TestLeader leader = servers.leader;
  private Optional<String> diskObstacle = Optional.empty();
  private boolean blank;

  ReplacementJobsTest() throws Refusal {}

  @Test
  void theServersAreLockedOnlyUntilTheOldOneIsOff() throws Refusal {
    servers.start(REPLACE);
    assertThat(servers.run(JobAction.RETIRE_NODE)).contains(JobAction.WAIT_UNTIL_DRAINED);
    assertThat(leader.context().locks().admitsSchedules()).isFalse();

    powerOffBob();
    leader.now = leader.now.plus(Duration.ofDays(30));

    assertThat(servers.run()).isEmpty();
    assertThat(leader.context().locks().areServersLocked()).isFalse();
    assertThat(leader.context().locks().admitsSchedules()).isTrue();
    assertThat(problem().remedy()).contains("hactl init --replace bob");
    submit(new VolumeRequest.GrowVolume(DISK, 2 * GIB));
    assertThat(finish(leader.job()).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void theClusterCopiesEachVolumeToAReinstalledServer() throws Refusal {
    leader.configure(leader.yaml() + "  mail: {disks: {root: {size: 1G}}}\n");
    servers.cluster.create(MAIL);
    reinstallBob();

    Job first = tick().orElseThrow();
    assertThat(first.plan().volumes().getFirst().on(BOB).orElseThrow().disk()).contains("/dev/sdb");
    assertThat(tick()).as("the volume group does not exist yet").isEmpty();
    run(first, JobAction.WAIT_UNTIL_SYNCED);
    finish(tick().orElseThrow());
    assertThat(servers.run()).isEmpty();
    assertThat(problem().text()).contains("is copying " + first.plan().volumes().getFirst().name());

    finish(first);
    assertDone();
  }

  @Test
  void aServerWithAnotherNameGetsItsVoteAndItsReplicas() throws Refusal {
    admitDora();
    assertThat(servers.run()).isEmpty();
    assertThat(leader.yaml()).contains("votes: 0");
    assertThatThrownBy(this::cancel).hasMessageContaining("cannot be canceled");
    assertThat(submit(REPLACE).job()).map(Job::id).contains(servers.job().id());

    leader.members.add(DORA);
    assertThat(problem().fixes())
        .as("the way out if the job cannot grant the vote")
        .anyMatch(fix -> fix.isHactl("config", "edit"));
    servers.run();
    assertThat(leader.yaml()).doesNotContain("votes");
    finish(tick().orElseThrow());

    assertThat(servers.cluster.volume(WEB).nodes()).containsExactly(ALICE, DORA);
    assertDone();
  }

  @Test
  void theJobEndsIfTheNewServerIsRemovedBeforeItJoins() throws Refusal {
    admitDora();
    leader.configure(leader.yaml().replaceAll("  dora.*\n", ""));
    servers.run();
    assertThat(servers.job().cause()).isEqualTo("dora was removed from the configuration");
  }

  @Test
  void aCanceledReplacementAdmitsNoServer() throws Refusal {
    servers.start(REPLACE);
    powerOffBob();
    cancel();
    assertThatThrownBy(() -> submit(admission())).hasMessageContaining("no replacement is waiting");
    servers.run();
    assertThat(servers.job().state()).isEqualTo(JobState.CANCELED);
    assertThat(ReplacementPending.find(leader.record, leader.members, leader::replicas)).isEmpty();
  }

  @Test
  void aWrongDiskIsReportedAndCanBeCorrected() throws Refusal {
    reinstallBob();
    diskObstacle = Optional.of("has a file system");
    assertThat(tick()).isEmpty();
    assertThat(problem().text()).contains("web-disk: /dev/sdb on bob cannot be used");
    assertThatThrownBy(this::tick).isInstanceOf(Refusal.class);

    diskObstacle = Optional.empty();
    submit(new VolumeRequest.ReplaceServer(BOB, Optional.of("/dev/sdc")));
    finish(tick().orElseThrow());

    assertThat(servers.cluster.volume(WEB).on(BOB).orElseThrow().disk()).contains("/dev/sdc");
    assertDone();
  }

  @Test
  void aFailedCopyIsRepeatedAfterAPause() throws Refusal {
    reinstallBob();
    Job copy = run(tick().orElseThrow(), JobAction.WAIT_UNTIL_SYNCED);
    leader.report(copy.stepId(), BOB, new StepOutcome.StepFailed("no progress"));
    assertThat(problem().text()).contains("no progress");
    assertThat(tick()).isEmpty();
    assertThat(servers.run()).isEmpty();

    servers.passAnHour();
    blank = false;
    finish(tick().orElseThrow());
    assertDone();
  }

  @Test
  void thePreviewNamesAllThatOnlyTheOldServerHas() throws Refusal {
    snapshotOnlyOnBob();
    for (List<NodeName> copies : List.of(List.of(BOB), List.of(ALICE, BOB))) {
      var image =
          new LibraryImage(copies.size() + ".iso", 1, "", leader.now, "root", copies, true, false);
      leader.commit(List.of(LedgerEntry.ImageChanged.to(leader.now, image)));
    }
    leader.commit(
        List.of(leader.context().recorded(servers.cluster.volume(WEB).oldReplica(BOB, 3))));

    assertThat(String.join("\n", leader.submit(REPLACE, true, hosts()).warnings()))
        .contains(
            "snapshot 'before-upgrade' of web",
            "the image 1.iso",
            "the old replica of web-disk",
            "logical volumes on bob, and does not copy them: vg0/archive.",
            "payroll")
        .doesNotContain("2.iso");
  }

  @Test
  void aLostSnapshotDoesNotKeepItsVolumeFromBeingCopied() throws Refusal {
    snapshotOnlyOnBob();
    reinstallBob();
    assertThat(tick()).isEmpty();
    finish(tick().orElseThrow());
    assertDone();
  }

  @Test
  void anOldReplicaIsNotDeletedWithoutACommand() throws Refusal {
    servers.start(REPLACE);
    powerOffBob();
    submit(new VolumeRequest.GrowVolume(DISK, 2 * GIB));
    assertThat(finish(leader.job()).state()).isEqualTo(JobState.DONE);
    leader.members.add(BOB);
    servers.run();

    assertThat(tick()).isEmpty();
    assertThat(problem().text()).contains("bob still has an old replica of web-disk");

    blank = true;
    finish(tick().orElseThrow());
    assertThat(leader.record.volumes()).singleElement().matches(volume -> !volume.isSingle());
    assertDone();
  }

  @Test
  void theServerWithTheOnlyCurrentReplicaIsNotReplaced() {
    leader.agentReports(ALICE, "drbd-web-disk", Optional.empty());
    assertThatThrownBy(() -> submit(REPLACE)).hasMessageContaining("bob may have the only current");

    String disconnected = "role=Secondary disk=UpToDate peer=peer,Connecting,Unknown,DUnknown";
    leader.agentReports(ALICE, "drbd-web-disk", Optional.of(disconnected));
    assertThatThrownBy(() -> submit(REPLACE)).hasMessageContaining("bob may have the only current");
  }

  @Test
  void theStatusStopsAdvisingTheReplacementIfTheOldDiskIsNeeded() throws Refusal {
    servers.start(REPLACE);
    powerOffBob();
    leader.agentReports(ALICE, "drbd-web-disk", Optional.of("role=Primary disk=Diskless"));
    assertThat(problem().remedy())
        .contains("keep the data disk of bob")
        .doesNotContain("--replace");
  }

  @Test
  void aLostServerIsRefused() {
    leader.members.remove(BOB);
    leader.lost.add(BOB);
    leader.commit(List.of(new LedgerEntry.NodeLeft(leader.now, BOB, new Incarnation(1))));
    assertThatThrownBy(() -> submit(REPLACE)).hasMessageContaining("not confirmed");
  }

  private void snapshotOnlyOnBob() {
    var spec =
        new SnapshotSpec(
            "1",
            Optional.of("before-upgrade"),
            DISK,
            List.of(BOB),
            Optional.of(servers.cluster.vm(WEB)));
    var snapshot =
        new VolumeSnapshot(
            spec, leader.now, VolumeSnapshot.SnapshotConsistency.STOPPED, List.of(), Duration.ZERO);
    leader.commit(
        List.of(
            leader
                .context()
                .recorded(servers.cluster.volume(WEB).withSnapshots(List.of(snapshot)))));
  }

  private void powerOffBob() {
    servers.run(JobAction.LIFT_MOVES);
    leader.members.remove(BOB);
    leader
        .record
        .volumes()
        .forEach(volume -> leader.agentReports(BOB, "drbd-" + volume.name(), Optional.empty()));
    servers.run();
    assertThat(servers.action()).isEqualTo(JobAction.WAIT_FOR_NEW_SERVER);
  }

  private void reinstallBob() throws Refusal {
    servers.start(REPLACE);
    powerOffBob();
    blank = true;
    leader.members.add(BOB);
    servers.run();
  }

  private void admitDora() throws Refusal {
    servers.start(REPLACE);
    powerOffBob();
    submit(admission());
  }

  private VolumeRequest admission() {
    return new VolumeRequest.AdmitSuccessor(
        DORA,
        leader.record.revision().orElseThrow().number(),
        leader.yaml().replace("[bob-bmc]", "[bob-bmc], votes: 0").replace("bob", "dora"));
  }

  private void cancel() throws Refusal {
    var request = new JobCancel(servers.job().id(), false);
    leader.commit(new JobLeader(leader.context()).cancel(request, "root").entries());
  }

  /** Makes the schedule's first request, and returns the job that it has started. */
  private Optional<Job> tick() throws Refusal {
    var state =
        new JobSchedule.ScheduleInput(
            leader.context().definitions(),
            leader.record,
            (_, _, _) -> Optional.empty(),
            leader.now);
    List<JobSchedule.DueRequest> due = ReplacementProgress.SCHEDULE.due().apply(state);
    return due.isEmpty() ? Optional.empty() : submit(due.getFirst().request()).job();
  }

  private Job finish(Job job) {
    return run(job, JobAction.MEASURE_DISK);
  }

  private Job run(Job start, JobAction until) {
    Job job = leader.record.job(start.id()).orElseThrow();
    while (job.state().isActive() && !job.isAt(until)) {
      NodeName node = job.waitingFor().stream().findFirst().orElse(ALICE);
      assertThat(leader.report(job.stepId(), node, new StepOutcome.StepDone(JobResult.NONE)))
          .isEqualTo(StepVerdict.OVER);
      job = leader.record.job(start.id()).orElseThrow();
    }
    return job;
  }

  private void assertDone() {
    servers.run();
    assertThat(servers.job().plan().kind()).isEqualTo(JobKind.REPLACE_SERVER);
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
    assertThat(ReplacementPending.find(leader.record, leader.members, leader::replicas)).isEmpty();
  }

  private StatusProblem problem() {
    return ReplacementPending.find(leader.record, leader.members, leader::replicas).getFirst();
  }

  private JobAnswer submit(VolumeRequest request) throws Refusal {
    return leader.submit(request, false, hosts());
  }

  private List<HostInventory> hosts() {
    return leader.members.stream().map(this::host).toList();
  }

  private HostInventory host(NodeName node) {
    SortedMap<String, Long> sizes = new TreeMap<>(Map.of("archive", GIB));
    for (ManagedVolume volume : leader.record.volumes()) {
      volume.on(node).ifPresent(own -> sizes.put(own.logicalVolume(), volume.backingBytes()));
    }
    var group = new HostInventory.VolumeGroup("vg0", 500 * GIB, 4 << 20, false, false, sizes);
    var guests =
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            Optional.of(List.of("payroll")),
            List.of());
    return new HostInventory(
        node,
        node.value(),
        List.of(node.equals(ALICE) ? "192.168.9.1" : "192.168.9.2"),
        List.of(),
        node.equals(DORA) || (blank && node.equals(BOB)) ? List.of() : List.of(group),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(new HostInventory.InspectedDisk(500 * GIB, Optional.empty(), diskObstacle)),
        false,
        Optional.empty(),
        new TreeMap<>(),
        Optional.of(guests),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }
}
