package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VmHost.InspectedImage;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.AdoptVm;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.ConvertVm;
import ha.api.job.VolumeRequest.CreateVm;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.host.domain.VmRenderer;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.vm.InlineVmFixture;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import ha.vm.job.VmJobs;
import ha.vm.job.VmNotApplied;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The jobs that the planner makes for the section {@code vms}, and their results. */
final class TypedVmJobsTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final String YAML =
      TestLeader.YAML
          + """
          vms:
            web:
              memory: 4G # for the database
              disks: {data: {size: 20G}, root: {size: 40G, image: /var/tmp/debian.qcow2}}
              networks: {lan: {bridge: br0}}
          """;

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);
  private HypervisorType hypervisor = HypervisorType.KVM;

  @Test
  void createsWhatIsMissingOnlyOnce() throws Refusal {
    leader.configure(YAML);
    assertThat(due()).containsExactly(WEB);
    Job job = apply(true).orElseThrow();
    assertThat(job.step()).contains(new JobStep(JobAction.VALIDATE_VM, WEB, List.of(ALICE, BOB)));
    assertThat(job.plan().vm().flatMap(PlannedVm::image).map(DiskImage::node)).contains(BOB);
    assertThat(apply(false)).contains(job);
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(volume().disks())
        .extracting(ManagedVolume::bytes)
        .containsExactly(40 * GIB, 20 * GIB);
    assertThat(leader.yaml()).isEqualTo(YAML);
    assertThat(due()).isEmpty();
    assertThat(apply(false)).isEmpty();
  }

  @Test
  void aFailedJobIsReportedAndRepeatedOnlyOnRequest() throws Refusal {
    leader.configure(YAML);
    apply(true);
    failAt(JobAction.COPY_IMAGE);
    assertThat(leader.record.volumes()).isEmpty();
    for (int id = 2; id < 60; id++) {
      submit(
          new VolumeRequest.CreateVolume(
              new ResourceId("v"), GIB, StorageTarget.DEFAULT, Optional.empty(), Optional.empty()));
      failAt(JobAction.CREATE_LOGICAL_VOLUME);
    }
    assertThat(due()).isEmpty();
    assertThat(apply(true)).isEmpty();
    assertThat(VmNotApplied.find(leader.record, leader.context().definitions()))
        .singleElement()
        .asString()
        .contains("I/O error");
    assertThat(apply(false)).isPresent();
  }

  @Test
  void anAutomaticRequestWaitsForANodeButRecordsAMistake() throws Refusal {
    leader.configure(YAML.replace("br0", "br9"));
    leader.members.remove(BOB);
    assertThatThrownBy(() -> apply(true)).hasMessageContaining("bob is offline");
    leader.members.add(BOB);
    assertThat(apply(true).orElseThrow().cause()).contains("br9 does not exist");
    assertThat(due()).isEmpty();
    leader.configure(YAML);
    assertThat(due()).containsExactly(WEB);
  }

  @Test
  void aSettingChangesOnlyAfterItsValidationAndStopsNothing() throws Refusal {
    create();
    submit(set("memory", "8G"));
    assertThat(leader.record.operation(WEB)).isPresent();
    assertThat(failAt(JobAction.VALIDATE_VM).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(leader.yaml()).isEqualTo(YAML);
    submit(set("memory", "8G"));
    assertThat(finish().plan().steps())
        .extracting(JobStep::action)
        .containsExactly(JobAction.VALIDATE_VM, JobAction.RECORD_VM);
    assertThat(leader.yaml()).isEqualTo(YAML.replace("4G", "8GiB"));
    assertThat(submit(set("memory", "8192M"))).isEmpty();
  }

  private static ChangeVm restarting(Map<String, String> set) {
    return new ChangeVm(WEB, new TreeMap<>(set), List.of(), Optional.empty(), true);
  }

  @Test
  void theTextOfAResizeRestartsTheVmButItsRollbackDoesNot() throws Refusal {
    create();
    assertThat(submit(restarting(Map.of("memory", "4GiB")))).isEmpty();
    ClusterRecord before = leader.record;
    submit(restarting(Map.of("memory", "8GiB")));
    finish();
    String resized = leader.yaml();
    leader.record = before;
    for (String yaml : List.of(resized, YAML)) {
      leader.configure(yaml);
      apply(true);
      assertThat(
              finish().plan().steps().stream().anyMatch(step -> step.action() == JobAction.STOP_VM))
          .isEqualTo(yaml.equals(resized));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "memory, lots, lots",
    "memory, 64G, has only 16 GiB",
    "machine-type, q35, not a versioned",
    "machine-type, pc-q35-99.0, not a versioned",
    "color, red, not a setting",
    "disks.data.size, 1G, cannot shrink",
    "disks.data.image, /x.raw, has no effect",
    "storage.link, 0, has no effect",
    "networks.dmz.bridge, br9, does not exist",
    "hypervisor, qemu, cannot change"
  })
  void refusesImpossibleChanges(String key, String value, String message) throws Refusal {
    create();
    assertThatThrownBy(() -> submit(set(key, value)))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
  }

  @Test
  void aFileFromBeforeAGrowthKeepsTheDisk() throws Refusal {
    create();
    leader.configure(YAML.replace("20G", "10G"));

    assertThat(answer(new ApplyVm(WEB, Optional.empty(), false)).warnings().toString())
        .contains("keeps its size");
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(volume().disk(1).bytes()).isEqualTo(20 * GIB);
  }

  @Test
  void aResizeInMaintenanceModeIsAppliedAfterward() throws Refusal {
    create();
    leader.inMaintenance.add(BOB);
    leader.configure(YAML.replace("memory: 4G", "memory: 5G"));

    assertThat(apply(false)).isEmpty();
    assertThat(due()).containsExactly(WEB);
  }

  @Test
  void theLatestMachineTypeIsStoredWithItsVersion() throws Refusal {
    create();
    submit(set("machine-type", "pc-q35-2.12"));
    finish();
    assertThat(VmRenderer.render(leader.record.vm(WEB).orElseThrow())).contains("pc-q35-2.12");

    submit(set("machine-type", "latest"));
    finish();
    assertThat(leader.yaml())
        .contains("machine-type: " + leader.record.vm(WEB).orElseThrow().platform().machineType());
  }

  @Test
  void warnsAboutAMissingNetworkAndADiskThatRemains() throws Refusal {
    leader.configure(YAML.replace("networks: {lan: {bridge: br0}}", ""));
    assertThat(answer(new ApplyVm(WEB, Optional.empty(), false)).warnings())
        .anyMatch(text -> text.contains("has no network"));
    finish();
    assertThat(answer(ChangeVm.of(WEB, Map.of(), List.of("disks.data"))).warnings().toString())
        .contains("must have unmounted the disk data", "disk remove web data --delete");
  }

  @Test
  void anEditKeepsTheDataOfADisk() throws Refusal {
    create();
    ClusterRecord before = leader.record;
    for (String yaml : List.of(YAML.replace("data: {size: 20G}, ", ""), YAML)) {
      leader.configure(yaml);
      apply(true);
      assertThat(finish().plan().steps())
          .extracting(JobStep::action)
          .endsWith(JobAction.UPDATE_GUEST)
          .doesNotContain(JobAction.DELETE, JobAction.ZERO);
      assertThat(leader.record.volumes()).isEqualTo(before.volumes());
    }
    assertThat(leader.record.vms()).isEqualTo(before.vms());
    assertThatThrownBy(
            () -> submit(new ChangeVm(WEB, new TreeMap<>(), List.of(), Optional.of("data"), false)))
        .hasMessageContaining("no detached disk");
    leader.configure(YAML.replace("root:", "system:"));
    assertThatThrownBy(() -> apply(false)).hasMessageContaining("boot disk");
  }

  @Test
  void aDiskThatFailedToJoinIsUsedByTheNextAttempt() throws Refusal {
    create();
    submit(set("disks.logs.size", "1G"));
    assertThat(failAt(JobAction.JOIN_DISKS).state()).isEqualTo(JobState.FAILED);
    submit(set("disks.logs.size", "1G"));
    assertThat(finish().plan().steps()).extracting(JobStep::action).contains(JobAction.JOIN_DISKS);
    assertThat(volume().numbers()).containsExactly(0, 1, 2);
  }

  @Test
  void anIncompleteVolumeCanBeRemovedBeforeARetry() throws Refusal {
    leader.configure(YAML);
    apply(true);
    failAt(JobAction.WRITE_CONFIGURATION, JobAction.RECORD_DISK);
    leader.states.clear();
    submit(new VolumeRequest.RemoveVolume(DISK));
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.record.overrides()).isEmpty();
    assertThat(apply(false)).isPresent();
  }

  @Test
  void theWaitEndsWhenTheStartHasFailedOnBothNodes() throws Refusal {
    leader.configure(YAML);
    apply(true);
    runUntil(JobAction.WAIT_UNTIL_VM_STARTED);
    for (NodeName node : List.of(ALICE, BOB)) {
      assertThat(leader.job().state()).isEqualTo(JobState.RUNNING);
      leader.commit(
          List.of(
              new LedgerEntry.OperationFailed(
                  leader.now,
                  WEB,
                  node,
                  "start",
                  Duration.ZERO,
                  1,
                  "no memory",
                  true,
                  Optional.empty(),
                  Optional.empty())));
      report(new StepOutcome.StepReady());
    }
    assertThat(leader.job().cause()).contains("on alice: no memory; on bob: no memory");
  }

  @Test
  void theNextVmOnAVolumeInheritsItsDisks() throws Refusal {
    create();
    VmRecord before = leader.record.vm(WEB).orElseThrow();
    leader.configure(YAML + "constraints:\n  - order: [other, web]\n");
    submit(new RemoveVm(WEB, List.of()));
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.yaml()).contains("web-disk:").doesNotContain("web:", "order");
    assertThat(leader.record.overrides()).isEmpty();
    assertThatThrownBy(() -> submit(command("web", Optional.empty())))
        .hasMessageContaining("already exists");
    submit(command("shop", Optional.of(DISK)));
    finish();
    assertThat(leader.record.vms()).extracting(VmRecord::devices).containsExactly(before.devices());
    assertThat(due()).isEmpty();
  }

  @Test
  void aRollbackLiftsOnlyItsOwnOverrides() throws Refusal {
    create();
    submit(new RemoveVm(WEB, List.of()));
    runUntil(JobAction.REMOVE_VM);
    var other =
        new OperatorOverride.TargetRole(new ResourceId("other"), Role.STOPPED, Optional.empty());
    leader.commit(
        List.of(
            new LedgerEntry.OverrideSet(
                leader.now, other, "root@alice", leader.record.overrides().getFirst().reason())));
    leader.cancel(false);
    assertThat(finish().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(leader.record.overrides())
        .extracting(ClusterRecord.OverrideFact::override)
        .containsExactly(other);
  }

  @Test
  void aRemovalDeletesOnlyTheConfirmedAndClosedVolume() throws Refusal {
    create();
    assertThatThrownBy(() -> submit(new RemoveVm(WEB, List.of("0123"))))
        .hasMessageContaining("no volume with the ID");
    submit(new RemoveVm(WEB, List.of(volume().id())));
    failAt(JobAction.CHECK_CLOSED);
    assertThat(volume().complete()).isTrue();
    assertThat(leader.record.overrides()).isEmpty();
  }

  @Test
  void aConversionKeepsTheOptions() throws Refusal {
    submit(InlineVmFixture.volumeOf(WEB));
    finish();
    InlineVmFixture.define(leader, WEB);
    leader.configure(leader.yaml() + "    prefers: {bob: 50}\n");
    submit(new ConvertVm(WEB));
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.yaml())
        .contains("vms:", "prefers: {bob: 50}", "volume: web-disk", "timeout: 1min")
        .doesNotContain("definition");
    assertThat(due()).isEmpty();
    assertThat(submit(new ConvertVm(WEB))).isEmpty();
  }

  @Test
  void anAdoptionRecordsTheJobWithTheConfiguration() throws Refusal {
    String yaml = TestLeader.YAML + "  web: {agent: libvirt, with: {config: /etc/web.xml}}\n";
    assertThatThrownBy(() -> submit(new AdoptVm(WEB, BOB, 7, yaml)))
        .hasMessageContaining("someone else");
    assertThat(submit(new AdoptVm(WEB, BOB, 1, yaml)).flatMap(Job::step))
        .contains(new JobStep(JobAction.UNDEFINE_VM, WEB, List.of(BOB)));
    assertThat(leader.yaml()).isEqualTo(yaml);
    assertThat(finish().state()).isEqualTo(JobState.DONE);
  }

  @Test
  void anAdoptionCannotEndAProtection() {
    String yaml =
        TestLeader.YAML.replaceFirst("cluster: \\{", "$0startup-fencing: false, ")
            + "  web: {agent: libvirt, with: {config: /etc/web.xml}}\n";
    long base = leader.record.revision().orElseThrow().number();

    assertThatThrownBy(() -> submit(new AdoptVm(WEB, BOB, base, yaml)))
        .hasMessageContaining("no longer fenced");
  }

  @Test
  void onlyAResizeWorksWithOneNode() throws Refusal {
    create();
    submit(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));
    finish();
    leader.members.remove(BOB);
    leader.lost.add(BOB);
    for (ChangeVm change :
        List.of(
            set("discard", "true"),
            new ChangeVm(WEB, new TreeMap<>(), List.of(), Optional.of("data"), false))) {
      assertThatThrownBy(() -> submit(change)).hasMessageContaining("bob is offline");
    }
    submit(restarting(Map.of("memory", "1GiB", "cpus", "1")));
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.job().plan().steps()).flatExtracting(JobStep::nodes).containsOnly(ALICE);
  }

  @Test
  void aRejectedRevisionDoesNotRestartTheVm() throws Refusal {
    create();
    List<VmRecord> before = leader.record.vms();
    leader.configure(YAML + "    raw: <typo/>\n    restart-serial: 1\n");
    assertThat(apply(true).orElseThrow().plan().steps())
        .extracting(JobStep::action)
        .contains(JobAction.STOP_VM);
    failAt(JobAction.VALIDATE_VM);
    assertThat(leader.context().states(WEB)).contains(State.STARTED);
    assertThat(leader.record.overrides()).isEmpty();
    assertThat(leader.record.vms()).isEqualTo(before);
    assertThat(VmNotApplied.find(leader.record, leader.context().definitions()))
        .singleElement()
        .asString()
        .contains("I/O error");
  }

  @Test
  void listingTheVolumeChangesOnlyTheRecord() throws Refusal {
    create();
    leader.configure(
        YAML.replace(
                "vms:",
                "  web-disk: {agent: drbd, with: {resource: web-disk}, promotable: {notify:"
                    + " true}}\n"
                    + "vms:")
            + "    volume: web-disk\n");
    apply(true);
    assertThat(finish().plan().steps())
        .extracting(JobStep::action)
        .containsExactly(JobAction.VALIDATE_VM, JobAction.RECORD_VM);
    assertThat(due()).isEmpty();
  }

  @Test
  void aXenHostNamesTheMissingKey() throws Refusal {
    leader.configure(YAML);
    hypervisor = HypervisorType.XEN;
    assertThat(apply(true).orElseThrow().cause()).contains("set 'hypervisor: xen'");
  }

  private void create() throws Refusal {
    leader.configure(YAML);
    apply(true);
    finish();
  }

  private ManagedVolume volume() {
    return leader.record.volume(DISK).orElseThrow();
  }

  private List<ResourceId> due() {
    return new VmJobs(leader.record).due(leader.context().definitions());
  }

  private static ChangeVm set(String key, String value) {
    return ChangeVm.of(WEB, Map.of(key, value), List.of());
  }

  private static CreateVm command(String name, Optional<ResourceId> volume) {
    return new CreateVm(
        new ResourceId(name),
        GIB,
        1,
        Optional.of(new DiskImage(BOB, "/d.raw", DiskImage.ImageFormat.RAW))
            .filter(_ -> volume.isEmpty()),
        Optional.empty(),
        volume,
        Optional.empty(),
        StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        new TreeMap<>());
  }

  private Optional<Job> apply(boolean automatic) throws Refusal {
    return submit(new ApplyVm(WEB, Optional.empty(), automatic));
  }

  private Job failAt(JobAction action, JobAction... after) {
    List.of(after).forEach(this::runUntil);
    runUntil(action);
    report(new StepOutcome.StepFailed("I/O error"));
    return finish();
  }

  private Job finish() {
    runUntil(JobAction.MEASURE_DISK);
    return leader.job();
  }

  /** Plays the nodes and the scheduler. */
  private void runUntil(JobAction end) {
    for (int i = 0;
        i < 200 && leader.job().step().filter(step -> step.action() != end).isPresent();
        i++) {
      switch (leader.job().step().orElseThrow().action()) {
        case WAIT_UNTIL_STARTED -> leader.states.put(List.of(DISK, ALICE), State.PROMOTED);
        case WAIT_UNTIL_VM_STARTED -> leader.states.put(List.of(WEB, ALICE), State.STARTED);
        case STOP_VM -> leader.states.clear();
        case JobAction _ -> {}
      }
      report(new StepOutcome.StepDone(JobResult.NONE));
    }
  }

  private void report(StepOutcome outcome) {
    leader.report(
        leader.job().stepId(),
        leader.job().waitingFor().stream().findFirst().orElse(ALICE),
        outcome);
  }

  private Optional<Job> submit(VolumeRequest request) throws Refusal {
    return answer(request).job();
  }

  private JobAnswer answer(VolumeRequest request) throws Refusal {
    return leader.submit(
        request,
        false,
        List.of(
            VmCluster.host(ALICE, "192.168.9.1", host(Optional.of("it does not exist"))),
            VmCluster.host(BOB, "192.168.9.2", host(Optional.empty()))));
  }

  private VmHost host(Optional<String> imageObstacle) {
    return new VmHost(
        hypervisor,
        List.of(),
        Optional.empty(),
        Optional.of(
            new HypervisorFacts(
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
        Optional.empty(),
        new TreeMap<>(Map.of("root", new InspectedImage(3 * GIB, imageObstacle))),
        Optional.empty(),
        List.of());
  }
}
