package ha.backup.restore;

import static ha.backup.RestoreCluster.ID;
import static ha.backup.RestoreCluster.asNew;
import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.api.job.VolumeRequest.TestRestore;
import ha.backup.RestoreCluster;
import ha.host.domain.TypedVms;
import ha.jobs.JobLeader;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.CronTimes;
import ha.model.backup.StoredBackup;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.RestoreTestDetail;
import ha.model.job.RestoreTestDetail.BootSkipped;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import ha.model.ownership.VolumeOwnership;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.vm.VmPlanner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The jobs that restore and test backups, and their effects on the cluster state. */
final class RestorePlansTest {
  private static final String BACKUP =
      "backup: {repository: /mnt/nas, test-schedule: 0 0 5 * * ?}\n";
  private static final String VMS =
      """
      vms:
        web:
          disks: {root: {size: 4G}, data: {size: 1G}}
          networks: {lan: {bridge: br0}}
          cloud-init: {user: admin}
          storage: {volume-group: vg0}
      """;
  private static final String ONE_SERVER =
      """
      cluster: {name: new}
      nodes:
        alice: {links: [192.168.9.1], fence: [alice-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
      """;
  private static final ResourceId COPY = new ResourceId("copy");
  private static final CronTimes DAILY =
      (_, _, after) -> Optional.of(after.plus(Duration.ofDays(1)));

  private final RestoreCluster cluster = new RestoreCluster(TestLeader.YAML + BACKUP + VMS);
  private final TestLeader leader = cluster.leader;

  @BeforeEach
  void createVm() throws Refusal {
    cluster.create(WEB);
  }

  @Test
  void aRestoreOvertakesAPruneJobThatIsStillWaiting() throws Refusal {
    Job prune = submitPrune();
    Job restore = cluster.submit(asNew("copy", cluster.backUp(WEB))).job().orElseThrow();

    assertThat(isQueued(restore)).isFalse();
    assertThat(isQueued(prune)).isTrue();
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(isQueued(prune)).isFalse();
  }

  @Test
  void aRestoreWaitsForARunningPruneJobUntilThatIsCanceled() throws Refusal {
    Job prune = submitPrune();
    assertThat(isQueued(prune)).isFalse();
    Job restore = cluster.submit(asNew("copy", cluster.backUp(WEB))).job().orElseThrow();
    assertThat(isQueued(restore)).isTrue();

    leader.commit(
        new JobLeader(leader.context()).cancel(new JobCancel(prune.id(), false), "root").entries());
    assertThat(isQueued(restore)).isTrue();
    Job canceled = leader.record.job(prune.id()).orElseThrow();
    leader.report(
        canceled.stepId(), canceled.waitingFor().getFirst(), new StepOutcome.StepInterrupted());
    assertThat(isQueued(restore)).isFalse();
  }

  private Job submitPrune() throws Refusal {
    return cluster.submit(new PruneBackups(Optional.empty(), false)).job().orElseThrow();
  }

  private boolean isQueued(Job job) {
    return leader.report(job.stepId(), ALICE, new StepOutcome.StepReady()) == StepVerdict.ASK_AGAIN;
  }

  @Test
  void aBlankServerGetsTheSameGuestOnTheHardwareThatItHas() throws Refusal {
    RestoreCluster blank = new RestoreCluster(ONE_SERVER + BACKUP);
    blank.leader.members.remove(BOB);
    blank.bridge = "lan0";
    blank.machineType = "pc-q35-6.0";
    blank.cpuModels = List.of("qemu64");
    JobAnswer answer = blank.submit(asNew("web", cluster.backUp(WEB)));
    assertThat(blank.finish().state()).isEqualTo(JobState.DONE);

    VmRecord vm = blank.vm(WEB);
    assertThat(addresses(vm)).isEqualTo(addresses(cluster.vm(WEB)));
    assertThat(vm.attached(DeviceType.NETWORK)).map(VmDevice::source).containsExactly("lan0");
    assertThat(vm.platform().machineType() + vm.platform().cpuModel())
        .isEqualTo("pc-q35-6.0qemu64");
    assertThat(String.join("\n", answer.warnings())).contains("lan0", "EPYC", "6.0", "one replica");
    ManagedVolume volume = blank.volume(WEB);
    assertThat(volume.seed().orElseThrow().files())
        .isEqualTo(cluster.volume(WEB).seed().orElseThrow().files());
    assertThat(vm.attached(DeviceType.SEED))
        .map(VmDevice::source)
        .containsExactly(volume.seed().orElseThrow().path());
    assertThat(volume.disks()).map(ManagedVolume::bytes).containsExactly(4L << 30, 1L << 30);
    assertThat(blank.leader.context().isStopRequested(WEB))
        .as("its original may run elsewhere")
        .isTrue();
    assertOwnsItsVolume(blank, WEB);
  }

  @Test
  void aCopyHasItsOwnDisksAndMacAddressAndStaysStopped() throws Refusal {
    VmRecord original = cluster.vm(WEB);
    cluster.submit(asNew("copy", cluster.backUp(WEB), "memory", "1G"));
    assertThat(cluster.finish().plan().steps())
        .allMatch(step -> step.volume().value().startsWith("copy"))
        .filteredOn(step -> step.action() == JobAction.FILL_FROM_BACKUP)
        .hasSize(2);

    VmRecord copy = cluster.vm(COPY);
    String mac = copy.attached(DeviceType.NETWORK).getFirst().address();
    assertThat(cluster.vm(WEB)).isEqualTo(original);
    assertThat(original.devices()).noneMatch(device -> device.address().equals(mac));
    assertThat(copy.disks()).noneMatch(disk -> cluster.volume(WEB).isAt(disk.source()));
    assertThat(cluster.volume(COPY).seed().orElseThrow().files().get("network-config"))
        .contains(mac);
    assertThat(copy.spec().memoryBytes()).isEqualTo(1L << 30);
    assertThat(leader.context().isStopRequested(COPY)).isTrue();
    assertOwnsItsVolume(cluster, COPY);
  }

  @Test
  void aFormerVmDoesNotStartWithTheAddressOfItsSuccessor() throws Refusal {
    String yaml = TestLeader.YAML + BACKUP + VMS.replace("user: admin", "address: 10.0.0.50/24");
    RestoreCluster former = new RestoreCluster(yaml);
    former.leader.now = former.leader.now.minusSeconds(3600);
    former.create(WEB);
    BackupManifest backup = former.backUp(WEB);
    RestoreCluster current = new RestoreCluster(yaml);
    assertThat(current.create(WEB).uuid()).isNotEqualTo(former.vm(WEB).uuid());
    var started =
        new RestoreAsNew(
            COPY,
            ID,
            backup,
            StorageTarget.DEFAULT,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(true));

    assertThatThrownBy(() -> current.submit(started)).hasMessageContaining("IP address of web");
    assertThat(current.submit(asNew("copy", backup)).warnings())
        .contains("copy has the IP address of web.");
    current.finish();
    assertThat(current.leader.context().isStopRequested(COPY)).isTrue();
    JobAnswer moved = current.submit(asNew("moved", backup, "cloud-init.address", "10.0.0.51/24"));
    assertThat(moved.warnings()).noneMatch(warning -> warning.contains("has the IP address"));
  }

  @Test
  void aLimitedScheduleTestsTheVmsInRotationAtTheBackupRate() throws Refusal {
    leader.configure(
        leader.yaml().replace("/mnt/nas,", "/mnt/nas, test-count: 1,")
            + "  db: {disks: {root: {size: 1G}}, storage: {volume-group: vg0}}\n");
    cluster.create(new ResourceId("db"));
    var settings = leader.context().definitions().backup().orElseThrow();
    for (VmRecord vm : leader.record.vms()) {
      StoredBackup backup = StoredBackup.of(ID, cluster.backUp(vm.name()));
      BackupStatus first =
          BackupStatus.initial(backup.subject(), settings.repository(), leader.now);
      leader.commit(List.of(LedgerEntry.BackupChanged.to(leader.now, first.completed(backup))));
    }
    leader.author = Job.DAEMON + ALICE;
    List<String> tested = new ArrayList<>();

    for (int day = 0; day < 3; day++) {
      leader.now = leader.now.plus(Duration.ofDays(1));
      BackupSubject subject = due().orElseThrow().subject();
      cluster.submit(new TestRestore(subject, ID, Optional.empty(), Optional.empty()));
      assertThat(RestoreTestDetail.of(cluster.finish()).orElseThrow().bytesPerSecond())
          .contains(100L << 20);
      assertThat(due()).isEmpty();
      tested.add(subject.name());
    }

    assertThat(tested.get(1)).isNotEqualTo(tested.get(0)).isNotEqualTo(tested.get(2));
  }

  @Test
  void aDetachedDiskIsRestoredAsDetached() throws Refusal {
    cluster.submit(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));
    cluster.finish();
    cluster.submit(asNew("copy", cluster.backUp(WEB)));
    cluster.finish();
    assertThat(cluster.vm(COPY).disk("data").orElseThrow())
        .matches(disk -> disk.detached() && cluster.volume(COPY).isAt(disk.source()));
  }

  @Test
  void aDiskGrowsIfTheImageWouldNotFit() throws Refusal {
    BackupManifest backup = withRootOf(cluster.backUp(WEB), (4L << 30) + (30 << 20));
    assertThatThrownBy(() -> cluster.submit(inPlace(backup))).hasMessageContaining("is larger");
    cluster.submit(asNew("copy", backup));
    cluster.finish();
    assertThat(cluster.volume(COPY).bytes()).isEqualTo(backup.files().getFirst().bytes());
  }

  @Test
  void refusesWhatWouldOverwriteOrLoseSomething() throws Refusal {
    BackupManifest backup = cluster.backUp(WEB);
    assertThatThrownBy(() -> cluster.submit(asNew("web", backup)))
        .hasMessage("'web' already exists");
    assertThatThrownBy(() -> cluster.submit(asNew("copy", backup, "disks.root.size", "1G")))
        .hasMessageContaining("cannot be set");
    assertThatThrownBy(() -> cluster.submit(asNew("copy", backup, "hypervisor", "xen")))
        .hasMessageContaining("between Xen and KVM");
    assertThatThrownBy(
            () -> cluster.submit(asNew("copy", backup.withFiles(backup.files().subList(0, 1)))))
        .hasMessageContaining("does not describe all its disks");
    assertThatThrownBy(() -> cluster.submit(asNew("copy", withRootOf(backup, 600L << 30))))
        .hasMessageContaining("free");
    assertThatThrownBy(() -> cluster.submit(new RestoreInPlace(WEB, ID, backup, "other", false)))
        .hasMessageContaining("replaced after the confirmation");
    cluster.submit(
        new ChangeVm(WEB, new TreeMap<>(), List.of("disks.data"), Optional.of("data"), false));
    cluster.finish();
    cluster.submit(ChangeVm.of(WEB, Map.of("disks.logs.size", "2G"), List.of()));
    cluster.finish();
    assertThatThrownBy(() -> cluster.submit(inPlace(backup)))
        .hasMessage("web no longer has the disk 'data' of the backup");
  }

  @Test
  void aRestoreInPlaceKeepsGrownAndNewerDisks() throws Refusal {
    BackupManifest backup = cluster.backUp(WEB);
    cluster.submit(
        ChangeVm.of(
            WEB, Map.of("cpus", "4", "disks.root.size", "8G", "disks.logs.size", "1G"), List.of()));
    cluster.finish();
    cluster.submit(inPlace(backup));
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(cluster.vm(WEB).spec().cpus()).isEqualTo(2);
    assertThat(cluster.vm(WEB).disk("logs").orElseThrow().detached()).isTrue();
    assertThat(cluster.volume(WEB).disks())
        .map(disk -> disk.bytes() >> 30)
        .containsExactly(8L, 1L, 1L);
    assertOwnsItsVolume(cluster, WEB);
  }

  @Test
  void anIsoIsRestoredOnlyWhileTheLibraryHasIt() throws Refusal {
    LibraryImage iso =
        new LibraryImage("a.iso", 1, ID, leader.now, "root", List.of(ALICE, BOB), true, false);
    leader.commit(List.of(LedgerEntry.ImageChanged.to(leader.now, iso)));
    cluster.isoBytes = Optional.of(1L);
    cluster.submit(ChangeVm.of(WEB, Map.of("iso", "a.iso"), List.of()));
    cluster.finish();
    BackupManifest backup = cluster.backUp(WEB);
    ChangeVm eject = ChangeVm.of(WEB, Map.of(), List.of("iso"));
    cluster.submit(eject);
    cluster.finish();

    cluster.submit(inPlace(backup));
    cluster.finish();
    assertThat(cluster.vm(WEB).spec().value("iso")).contains("a.iso");

    cluster.submit(eject);
    cluster.finish();
    // The nodes still have the file, because its deletion has only begun.
    leader.commit(List.of(LedgerEntry.ImageChanged.to(leader.now, iso.asRemoved())));
    for (VolumeRequest restore : List.of(inPlace(backup), asNew("copy", backup))) {
      assertThat(cluster.submit(restore).warnings())
          .contains("The ISO a.iso is missing, so the CD drive is empty.");
      assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    }
    assertThat(leader.yaml()).doesNotContain("a.iso");
    assertThat(leader.record.vms()).hasSize(2).allMatch(vm -> vm.spec().iso().isEmpty());
  }

  @Test
  void aDamagedBackupDoesNotStopTheVm() throws Refusal {
    cluster.submit(inPlace(cluster.backUp(WEB)));
    cluster.runUntil(JobAction.CHECK_BACKUP);
    assertThat(leader.record.overrides()).isEmpty();
    assertThat(leader.record.operation(WEB)).isEmpty();
    cluster.report(new StepOutcome.StepFailed("wrong checksum"));
    assertThat(leader.job().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(cluster.volume(WEB).halfWritten()).isEmpty();
  }

  @Test
  void restoresAVolumeBesideItsOriginalAndInPlace() throws Refusal {
    ResourceId files = new ResourceId("files");
    var ext4 = Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/files"));
    cluster.submit(
        new VolumeRequest.CreateVolume(
            files, 1 << 30, StorageTarget.DEFAULT, ext4, Optional.empty()));
    cluster.finish();
    ManagedVolume volume = leader.record.volume(files).orElseThrow();
    BackupManifest backup =
        cluster.manifest(Optional.empty(), volume, RestoreCluster.files(volume));
    assertThatThrownBy(() -> cluster.submit(asNew("copy", backup)))
        .hasMessage("the volume 'files' is mounted on /srv/files");

    cluster.submit(
        new RestoreAsNew(
            COPY,
            ID,
            backup,
            StorageTarget.DEFAULT,
            new TreeMap<>(),
            Optional.empty(),
            Optional.of("/srv/old"),
            Optional.empty()));
    assertThat(cluster.finish().plan().steps())
        .map(JobStep::action)
        .contains(JobAction.FILL_FROM_BACKUP)
        .doesNotContain(JobAction.CREATE_FILE_SYSTEM);
    assertThat(leader.yaml()).contains("copy-fs", "/srv/old");

    cluster.submit(new RestoreInPlace(files, ID, backup, volume.id(), false));
    cluster.runUntil(JobAction.WRITE_BACKUP);
    assertThat(leader.context().isStopRequested(volume.mountResource())).isTrue();
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.context().isStopRequested(volume.mountResource())).isFalse();
  }

  @Test
  void aTestRunsBesideTheVmAndRecordsWhatItProved() throws Refusal {
    assertThat(startTest().job().orElseThrow().plan().steps().getLast().nodes())
        .containsExactly(BOB);
    assertThatThrownBy(this::startTest).hasMessageContaining("is still running");
    assertThat(leader.record.activeJob(cluster.volume(WEB).name())).isEmpty();
    cluster.finish();
    assertThat(status().test().orElseThrow()).matches(test -> test.passed() && test.booted());

    startTest();
    cluster.runUntil(JobAction.BOOT_BACKUP);
    cluster.report(new StepOutcome.StepDone(JobResult.of(new BootSkipped("no memory"))));
    assertThat(status().test().orElseThrow()).matches(test -> test.passed() && !test.booted());

    startTest();
    cluster.runUntil(JobAction.BOOT_BACKUP);
    cluster.report(new StepOutcome.StepFailed("no answer"));
    assertThat(status().test().map(RestoreTestResult::detail)).contains("on bob: no answer");
    assertThat(status().passedTest().map(RestoreTestResult::detail)).contains("no memory");
  }

  @Test
  void theScheduleRepeatsATestAfterALostNodeButNotAfterACancellation() throws Refusal {
    var settings = leader.context().definitions().backup().orElseThrow();
    StoredBackup backup = StoredBackup.of(ID, cluster.backUp(WEB));
    BackupStatus first = BackupStatus.initial(backup.subject(), settings.repository(), leader.now);
    leader.commit(List.of(LedgerEntry.BackupChanged.to(leader.now, first.completed(backup))));
    assertThat(due()).isEmpty();
    leader.now = leader.now.plus(Duration.ofDays(1));
    assertThat(due()).contains(backup);

    startTest();
    assertThat(due()).isEmpty();
    cluster.runUntil(JobAction.BOOT_BACKUP);
    leader.members.remove(BOB);
    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepWatched());
    assertThat(status().test()).isEmpty();
    assertThat(due()).contains(backup);

    startTest();
    leader.cancel(false);
    cluster.finish();
    assertThat(status().test()).isEmpty();
    assertThat(due()).isEmpty();
  }

  private Optional<StoredBackup> due() {
    return new RestoreTests(leader.record).due(leader.context().definitions(), DAILY, leader.now);
  }

  private JobAnswer startTest() throws Refusal {
    return cluster.submit(
        new TestRestore(BackupSubject.of(cluster.vm(WEB)), ID, Optional.empty(), Optional.empty()));
  }

  private BackupStatus status() {
    return new BackupCoverage(leader.context().definitions(), leader.record)
        .status(BackupSubject.of(cluster.vm(WEB)))
        .orElseThrow();
  }

  private RestoreInPlace inPlace(BackupManifest backup) {
    return new RestoreInPlace(WEB, ID, backup, cluster.vm(WEB).volumeId(), false);
  }

  private static BackupManifest withRootOf(BackupManifest backup, long bytes) {
    return backup.withFiles(
        List.of(
            new BackupFile("root.raw", Optional.of(0), ID, bytes, ID, 0),
            backup.files().getLast()));
  }

  private static List<String> addresses(VmRecord vm) {
    return vm.devices().stream()
        .map(one -> one.name() + one.address() + one.port())
        .sorted()
        .toList();
  }

  /** The other commands must accept the VM, and the leader must find nothing to change. */
  private static void assertOwnsItsVolume(RestoreCluster in, ResourceId vm) {
    var record = in.leader.record;
    var definitions = in.leader.context().definitions();
    assertThat(VmPlanner.unapplied(definitions, record)).isEmpty();
    assertThat(VolumeOwnership.conflicts(definitions, record)).isEmpty();
    assertThat(
            new VolumeOwnership(
                    TypedVms.of(record).resolve(definitions),
                    record.volumes(),
                    _ -> Optional.empty())
                .volumesOf(vm))
        .containsExactly(in.volume(vm));
  }
}
