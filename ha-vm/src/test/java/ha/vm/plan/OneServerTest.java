package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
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
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.storage.job.ManagedVolumeProblems;
import ha.vm.feature.VmFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jobs while bob is off, and after bob has returned. */
final class OneServerTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final String VM = "vms:\n  web:\n    memory: 1G\n    disks: {root: {size: 4G}}\n";
  private static final VolumeRequest CREATE =
      new VolumeRequest.CreateVolume(
          DISK, GIB, StorageTarget.DEFAULT, Optional.empty(), Optional.empty());
  private static final VolumeRequest GROW = new VolumeRequest.GrowVolume(DISK, 2 * GIB);
  private static final VolumeRequest REPLICATE =
      new VolumeRequest.ReplicateVolume(DISK, Optional.empty(), StorageTarget.DEFAULT);

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);
  private long freeBytes = 100 * GIB;
  private boolean bobIsBlank;

  @BeforeEach
  void upgrade() {}

  @Test
  void needsAConfirmation() {
    leader.members.remove(BOB);
    leader.lost.add(BOB);
    assertThatThrownBy(() -> submit(CREATE)).hasMessageContaining("not confirmed");
  }

  @Test
  void aVmFromAOneNodeClusterIsPreparedOnTheSecondNode() throws Refusal {
    leader.members.remove(BOB);
    leader.configure(TestLeader.YAML.replaceAll("  bob.*\n", "") + VM);
    run(new VolumeRequest.ApplyVm(WEB, Optional.empty(), true));
    assertThat(ManagedVolumeProblems.of(leader.record))
        .singleElement()
        .matches(problem -> problem.is(ManagedVolumeProblems.VolumeSingleReplica.class));
    assertThatThrownBy(() -> submit(REPLICATE)).hasMessageContaining("only one server");
    assertThatThrownBy(() -> submit(new VolumeRequest.VerifyVolume(DISK)))
        .hasMessageContaining("only one replica");

    leader.members.add(BOB);
    leader.configure(TestLeader.YAML + VM);
    assertThat(run(REPLICATE))
        .containsSubsequence(
            JobAction.CHECK_SSH, JobAction.ADD_REPLICA, JobAction.ADD_PEER, JobAction.VALIDATE_VM);
    assertThat(volume().migrationHosts()).isEqualTo("alice=192.168.9.1 bob=192.168.9.2");
    assertThat(leader.record.outdatedReplicas(DISK).containsKey(BOB)).isTrue();
    assertThat(leader.yaml()).isEqualTo(TestLeader.YAML + VM);
    assertThat(ManagedVolumeProblems.of(leader.record)).isEmpty();
  }

  @Test
  void aVmChangesItsDisksAndIsRemoved() throws Refusal {
    leader.configure(TestLeader.YAML + VM);
    run(new VolumeRequest.ApplyVm(WEB, Optional.empty(), true));
    leader.members.remove(BOB);
    run(VolumeRequest.ChangeVm.of(WEB, Map.of("networks.lan.bridge", "br0"), List.of()));
    assertThat(volume().nodes()).containsExactly(ALICE, BOB);
    assertThat(
            run(
                VolumeRequest.ChangeVm.of(
                    WEB, Map.of("disks.root.size", "5G", "disks.logs.size", "1G"), List.of())))
        .containsOnlyOnce(JobAction.DROP_REPLICA);
    assertThat(volume().disks()).hasSize(2).allMatch(ManagedVolume::isSingle);
    run(
        new VolumeRequest.ChangeVm(
            WEB, new TreeMap<>(), List.of("disks.logs"), Optional.of("logs"), false));
    run(new VolumeRequest.RemoveVm(WEB, List.of(volume().id())));
    ManagedVolume old = leader.record.volumes().getFirst();
    assertThat(old.oldReplicaOf()).contains(DISK);
    assertThatThrownBy(() -> submit(new VolumeRequest.RemoveVolume(old.name())))
        .hasMessageContaining("bob is offline");
    leader.members.add(BOB);
    assertThatThrownBy(() -> submit(CREATE)).hasMessageContaining("old replica");
    run(new VolumeRequest.RemoveVolume(old.name()));
    assertThat(leader.record.volumes()).isEmpty();
  }

  @Test
  void anAutomaticJobWaitsForTheNode() {
    leader.members.remove(BOB);
    leader.configure(TestLeader.YAML + VM);
    assertThatThrownBy(() -> submit(new VolumeRequest.ApplyVm(WEB, Optional.empty(), true)))
        .hasMessageContaining("bob is offline");
  }

  @Test
  void aNodeThatReturnsDuringTheJobKeepsItsReplica() throws Refusal {
    run(CREATE);
    ManagedVolume before = volume();
    leader.members.remove(BOB);
    submit(GROW);
    leader.members.add(BOB);
    assertThat(finish().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(leader.record.volumes()).containsExactly(before);
  }

  @Test
  void anOutdatedReplicaNeverBecomesTheOnlyOne() throws Refusal {
    run(CREATE);
    leader.members.remove(BOB);
    leader.commit(
        List.of(
            new LedgerEntry.OverrideSet(
                leader.now, new OperatorOverride.ReplicaBehind(DISK, ALICE, 1), "cluster", "")));
    assertThatThrownBy(() -> submit(GROW)).hasMessageContaining("not promoted and up to date");
  }

  @Test
  void anOldReplicaIsDeletedOnlyForACurrentOneAndFreesItsSpace() throws Refusal {
    run(CREATE);
    leader.members.remove(BOB);
    run(GROW);
    leader.members.add(BOB);
    leader.states.clear();
    assertThatThrownBy(() -> submit(REPLICATE)).hasMessageContaining("not promoted and up to date");
    promote();
    freeBytes = GIB / 2;
    assertThatThrownBy(() -> submit(REPLICATE)).hasMessageContaining("free");
    freeBytes = GIB;
    assertThat(run(REPLICATE))
        .containsSubsequence(JobAction.DELETE, JobAction.CREATE_LOGICAL_VOLUME);
    assertThat(leader.record.volumes()).containsExactly(volume());
  }

  @Test
  void aRecreatedVolumeSharesNothingWithTheOldReplica() throws Refusal {
    run(CREATE);
    ManagedVolume first = volume();
    leader.members.remove(BOB);
    run(new VolumeRequest.RemoveVolume(DISK));
    run(CREATE);
    assertThat(volume().port()).isNotEqualTo(first.port());
    assertThat(volume().minor()).isNotEqualTo(first.minor());
    leader.members.add(BOB);
    run(REPLICATE);
    JobPlan plan = leader.job().plan();
    assertThat(plan.steps())
        .filteredOn(step -> step.action() == JobAction.DELETE)
        .singleElement()
        .matches(
            step -> step.nodes().equals(List.of(BOB)) && plan.volume(step).id().equals(first.id()));
  }

  @Test
  void aReplacedServerGetsItsReplica() throws Refusal {
    run(CREATE);
    assertThat(run(REPLICATE)).doesNotContain(JobAction.CREATE_METADATA);
    bobIsBlank = true;
    run(REPLICATE);
    assertThat(leader.job().plan().steps())
        .contains(new JobStep(JobAction.CREATE_METADATA, DISK, List.of(BOB)));
  }

  @Test
  void aServerWithAnotherNameTakesThePlaceOfARemovedOne() throws Refusal {
    run(CREATE);
    NodeName carol = new NodeName("carol");
    leader.members.remove(BOB);
    leader.members.add(carol);
    leader.configure(leader.yaml().replace("[alice, bob]", "[alice]").replace("bob", "carol"));
    run(REPLICATE);
    assertThat(volume().nodes()).containsExactly(ALICE, carol);
    assertThat(leader.yaml()).contains("only-on: [alice, carol]");
  }

  private ManagedVolume volume() {
    return leader.record.volume(DISK).orElseThrow();
  }

  private List<JobAction> run(VolumeRequest request) throws Refusal {
    submit(request);
    Job job = finish();
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    assertThat(job.plan().steps()).allMatch(step -> leader.members.containsAll(step.nodes()));
    return job.plan().steps().stream().map(JobStep::action).toList();
  }

  /** Plays the nodes and the scheduler. */
  private Job finish() {
    for (int i = 0; i < 100 && leader.job().state().isActive(); i++) {
      switch (leader.job().step().orElseThrow().action()) {
        case WAIT_UNTIL_STARTED, WAIT_UNTIL_VM_STARTED -> promote();
        case STOP_VM, STOP_RESOURCES -> leader.states.clear();
        case JobAction _ -> {}
      }
      leader.report(
          leader.job().stepId(),
          leader.job().waitingFor().stream().findFirst().orElse(ALICE),
          new StepOutcome.StepDone(JobResult.NONE));
    }
    return leader.job();
  }

  private void promote() {
    leader.states.put(List.of(DISK, ALICE), ResourceStatus.State.PROMOTED);
    leader.states.put(List.of(WEB, ALICE), ResourceStatus.State.STARTED);
    leader.setAttribute(
        ALICE, "drbd-web-disk", Optional.of("resource=web-disk role=Primary disk=UpToDate"));
  }

  private void submit(VolumeRequest request) throws Refusal {
    leader.submit(request, false, leader.members.stream().map(this::host).toList());
  }

  private HostInventory host(NodeName node) {
    var sizes = new TreeMap<String, Long>();
    leader.record.volumes().stream()
        .filter(_ -> !(bobIsBlank && node.equals(BOB)))
        .flatMap(volume -> volume.disks().stream())
        .forEach(disk ->
            disk.on(node)
                .ifPresent(replica -> sizes.put(replica.logicalVolume(), disk.backingBytes())));
    var facts =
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
            Optional.empty());
    return new HostInventory(
        node,
        node.value(),
        List.of(node.equals(ALICE) ? "192.168.9.1" : "192.168.9.2"),
        List.of(),
        List.of(new HostInventory.VolumeGroup("ha", freeBytes, 4 << 20, true, false, sizes)),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        false,
        Optional.empty(),
        new TreeMap<>(),
        Optional.of(
            new VmHost(
                HypervisorType.KVM,
                List.of(),
                Optional.empty(),
                Optional.of(facts),
                List.of("br0"),
                Optional.empty(),
                Optional.empty())),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }
}
