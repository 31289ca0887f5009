package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.plan.ThreeServers.CAROL;
import static ha.vm.plan.ThreeServers.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.PlannedChange;
import ha.api.job.VolumeRequest;
import ha.jobs.LeaderStep;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.storage.job.ManagedVolumeProblems;
import ha.vm.VmPlanner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A VM on alice and bob changes its servers. */
final class ReplicaMoveTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final String VM =
      """
      vms:
        web:
          memory: 1G
          disks: {root: {size: 100G}, data: {size: 20G}}
          networks: {lan: {bridge: br0}}
          storage: {nodes: [alice, bob]}
      """;

  private final ThreeServers servers = new ThreeServers();
  private final TestLeader leader = servers.leader;

  @BeforeEach
  void create() throws Refusal {
    leader.configure(ThreeServers.YAML + VM);
    servers.run(apply(WEB));
  }

  @Test
  void aChangedFileMovesTheReplicaAndKeepsTheOldData() throws Refusal {
    leader.configure(leader.yaml().replace("[alice, bob]", "[carol, alice]"));

    Job job = servers.run(apply(WEB));

    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertThat(servers.volume(WEB).disks())
        .hasSize(2)
        .allMatch(disk -> disk.nodes().equals(List.of(ALICE, CAROL)));
    assertThat(servers.volume(WEB).migrationHosts())
        .isEqualTo("alice=192.168.9.1 carol=192.168.9.3");
    assertThat(leader.record.outdatedReplicas(DISK)).containsOnlyKeys(CAROL);
    assertThat(VmPlanner.unapplied(leader.context().definitions(), leader.record)).isEmpty();
    assertThat(job.plan().steps())
        .filteredOn(step -> step.nodes().contains(BOB))
        .extracting(JobStep::action)
        .containsExactly(JobAction.RETIRE_REPLICA);
    assertThat(job.plan().steps())
        .extracting(JobStep::action)
        .containsSubsequence(
            JobAction.VALIDATE_VM,
            JobAction.CHECK_SSH,
            JobAction.CREATE_METADATA,
            JobAction.VERIFY,
            JobAction.RELEASE_REPLICA,
            JobAction.REMOVE_PEER,
            JobAction.ADD_PEER);
    assertThat(ManagedVolumeProblems.of(leader.record))
        .singleElement()
        .matches(
            problem -> Fix.text(problem.fixes()).contains("hactl volume remove web-disk_old2"));
  }

  @Test
  void thePreviewNamesTheTimeAndTheSnapshots() throws Refusal {
    snapshotOn(ALICE, BOB);
    servers.runs(WEB, BOB, ALICE);

    JobAnswer preview = servers.submit(set("[alice, carol]"), true);

    assertThat(preview.changes())
        .extracting(PlannedChange::text)
        .containsExactly("move the replica of web from bob to carol");
    assertThat(String.join(" ", preview.warnings()))
        .contains(
            "web migrates live to alice",
            "only one replica, on alice",
            "about 21 minutes",
            "'before' is not copied to carol. It remains only on alice, and is deleted on bob",
            "keeps its space on bob");
  }

  @Test
  void theOnlyCopyOfASnapshotIsNeverGivenUp() throws Refusal {
    snapshotOn(BOB);
    assertThatThrownBy(() -> servers.submit(set("alice,carol"), false))
        .hasMessageContaining("only copy");

    snapshotOn(ALICE, BOB);
    servers.submit(set("alice,carol"), false);
    servers.runUntil(JobAction.LEAVE_REPLICA);
    snapshotOn(BOB);
    assertRolledBack("only copy");
  }

  @Test
  void replicasThatDifferAreBothKept() throws Refusal {
    servers.submit(set("alice,carol"), false);
    servers.runUntil(JobAction.VERIFY);
    servers.report(ThreeServers.compared(4096));

    assertRolledBack("replicas differ");
  }

  @Test
  void theVmLeavesTheOldServerFirst() throws Refusal {
    servers.runs(WEB, BOB, ALICE);
    servers.submit(set("alice,carol"), false);
    servers.runUntil(JobAction.RELEASE_REPLICA);

    assertThat(leader.record.override(OperatorOverride.Move.key(WEB))).isPresent();
    assertThat(servers.report(JobResult.NONE)).isEqualTo(StepVerdict.ASK_AGAIN);
    servers.runs(WEB, ALICE, BOB);
    assertThat(servers.report(JobResult.NONE))
        .as("bob's replica runs")
        .isEqualTo(StepVerdict.ASK_AGAIN);

    assertThat(servers.runUntil(JobAction.MEASURE_DISK).state()).isEqualTo(JobState.DONE);
    assertThat(leader.record.override(OperatorOverride.Move.key(WEB))).isEmpty();
  }

  @Test
  void aFailoverToTheOldServerEndsTheMove() throws Refusal {
    servers.submit(set("alice,carol"), false);
    servers.runUntil(JobAction.RELEASE_REPLICA);
    servers.runsAlone(WEB, BOB);
    leader.now = leader.now.plusSeconds(120);
    servers.report(JobResult.NONE);

    assertRolledBack("still uses the replica on bob");
  }

  @Test
  void anOutdatedReplicaIsNoSource() {
    leader.commit(
        List.of(
            new LedgerEntry.OverrideSet(
                leader.now, new OperatorOverride.ReplicaBehind(DISK, BOB, 1), "cluster", "")));

    assertThatThrownBy(() -> servers.submit(set("bob,carol"), false))
        .hasMessageContaining("not promoted and up to date");
  }

  @Test
  void aServerThatIsOffIsLeftButALostOneIsNot() throws Refusal {
    leader.members.remove(BOB);
    servers.runsAlone(WEB, ALICE);
    leader.lost.add(BOB);
    assertThatThrownBy(() -> servers.submit(set("alice,carol"), false))
        .hasMessageContaining("not confirmed");

    leader.lost.clear();
    servers.submit(set("alice,carol"), false);
    assertThat(servers.runUntil(JobAction.WAIT_UNTIL_SYNCED).plan().steps())
        .noneMatch(step -> step.action() == JobAction.VERIFY);
    assertThat(servers.volume(WEB).nodes()).containsExactly(ALICE, CAROL);
  }

  @Test
  void theWayBackNeedsTheDeletionOfTheOldReplicaByName() throws Refusal {
    servers.run(set("alice,carol"));
    assertThatThrownBy(() -> servers.submit(set("alice,bob"), false))
        .hasMessageContaining("bob still has an old replica");

    Job removal = servers.run(new VolumeRequest.RemoveVolume(new ResourceId("web-disk_old2")));
    assertThat(removal.plan().steps()).flatMap(JobStep::nodes).containsOnly(BOB);

    assertThat(servers.run(set("alice,bob")).state()).isEqualTo(JobState.DONE);
    assertThat(servers.volume(WEB).nodes()).containsExactly(ALICE, BOB);
  }

  @Test
  void aRepeatedCommandFinishesAMoveThatLeftOneReplica() throws Refusal {
    servers.submit(set("alice,carol"), false);
    Job job = servers.runUntil(JobAction.WRITE_CONFIGURATION);
    leader.report(job.stepId(), CAROL, new StepOutcome.StepFailed("no space"));
    assertThat(servers.volume(WEB).nodes()).containsExactly(ALICE);
    assertThat(leader.record.outdatedReplicas(DISK)).containsOnlyKeys(BOB);

    assertThat(servers.run(set("alice,carol")).state()).isEqualTo(JobState.DONE);

    assertThat(servers.volume(WEB).nodes()).containsExactly(ALICE, CAROL);
    assertThat(leader.yaml()).contains("nodes: [alice, carol]");
  }

  @Test
  void aRenamedVmMovesToo() throws Refusal {
    ResourceId shop = new ResourceId("shop");
    leader.commit(
        List.of(new LedgerEntry.OverrideSet(leader.now, LeaderStep.stopOf(WEB), "root", "")));
    leader.states.remove(List.of(WEB, ALICE));
    servers.run(new VolumeRequest.RenameVm(WEB, shop));

    Job job =
        servers.run(
            VolumeRequest.ChangeVm.of(shop, Map.of("storage.nodes", "alice,carol"), List.of()));

    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertThat(leader.yaml()).contains("only-on: [alice, carol]");
  }

  @Test
  void oneVmAtATimeGivesUpItsRedundancy() throws Refusal {
    ResourceId db = new ResourceId("db");
    leader.configure(leader.yaml() + VM.replace("vms:\n  web", "  db"));
    servers.run(apply(db));
    servers.submit(set("alice,carol"), false);
    Job first = servers.runUntil(JobAction.WAIT_UNTIL_SYNCED);

    servers.run(VolumeRequest.ChangeVm.of(db, Map.of("storage.nodes", "alice,carol"), List.of()));
    assertThat(leader.job().isAt(JobAction.LEAVE_REPLICA)).isTrue();

    assertThat(leader.context().locks().blocker(leader.job())).contains(first);
  }

  @Test
  void anUnsuitableServerIsRefusedBeforeAnyChange() {
    servers.bridges.put(CAROL, "br1");
    assertThatThrownBy(() -> servers.submit(set("alice,carol"), false))
        .hasMessageContaining("bridge br0");

    servers.bridges.clear();
    servers.freeBytes.put(CAROL, 110 * GIB);
    assertThatThrownBy(() -> servers.submit(set("alice,carol"), false))
        .hasMessageContaining("free");
  }

  @Test
  void aMoveIsNotCombinedWithOtherChanges() {
    var both =
        VolumeRequest.ChangeVm.of(
            WEB, Map.of("storage.nodes", "alice,carol", "cpus", "8"), List.of());

    assertThatThrownBy(() -> servers.submit(both, false))
        .hasMessageContaining("cannot be combined");
  }

  @Test
  void anotherOrderMovesNothing() throws Refusal {
    assertThat(servers.run(set("bob, alice")).plan().kind()).isEqualTo(JobPlan.JobKind.CHANGE_VM);
  }

  @Test
  void aMoveNeedsFormat11() {
    leader.format = 10;

    assertThatThrownBy(() -> servers.submit(set("alice,carol"), false))
        .hasMessageContaining("newer version");
  }

  private void assertRolledBack(String cause) {
    Job job = servers.runUntil(JobAction.MEASURE_DISK);
    assertThat(job.state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(job.cause()).contains(cause);
    assertThat(leader.record.volumes())
        .singleElement()
        .matches(volume -> volume.nodes().equals(List.of(ALICE, BOB)));
    assertThat(leader.yaml()).contains("nodes: [alice, bob]");
  }

  private void snapshotOn(NodeName... nodes) {
    var spec =
        new SnapshotSpec(
            "0123456789ab", Optional.of("before"), DISK, List.of(nodes), leader.record.vm(WEB));
    var snapshot =
        new VolumeSnapshot(
            spec, leader.now, VolumeSnapshot.SnapshotConsistency.FROZEN, List.of(), Duration.ZERO);
    leader.commit(
        List.of(leader.context().recorded(servers.volume(WEB).withSnapshots(List.of(snapshot)))));
  }

  private static VolumeRequest apply(ResourceId vm) {
    return new VolumeRequest.ApplyVm(vm, Optional.empty(), false);
  }

  private static VolumeRequest set(String nodes) {
    return VolumeRequest.ChangeVm.of(WEB, Map.of("storage.nodes", nodes), List.of());
  }
}
