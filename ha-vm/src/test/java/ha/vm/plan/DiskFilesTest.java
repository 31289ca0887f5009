package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.plan.FileCluster.MIB;
import static ha.vm.plan.FileCluster.MOUNT;
import static ha.vm.plan.FileCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.api.job.VolumeRequest.RemoveVolume;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.api.job.VolumeRequest.VerifyVolume;
import ha.host.domain.VmRenderer;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Coded;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFiles;
import ha.model.yaml.check.ResourceDependencies;
import ha.storage.host.StorageTools;
import ha.storage.job.ManagedVolumeProblems;
import ha.storage.plan.FileSystems;
import ha.vm.feature.VmFeature;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.snapshot.FileSystemWatch;
import ha.vm.snapshot.SnapshotProblems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DiskFilesTest {
  private static final String TWO_DISKS = "disks: {root: {size: 10M}, data: {size: 20M}}";
  private static final CreateSnapshot MONDAY = new CreateSnapshot(WEB, "monday");

  private FileCluster cluster = new FileCluster("ocfs2", 100 * MIB);

  @Test
  void theDisksAreAllocatedFilesAndTheVmDependsOnTheMount() throws Exception {
    cluster.create("web", TWO_DISKS);

    ManagedVolume volume = cluster.volume(WEB);
    assertThat(cluster.files.paths()).containsExactly(volume.device(), volume.disk(1).device());
    assertThat(cluster.leader.record.volumes()).containsExactly(volume);
    assertThat(VmRenderer.render(cluster.leader.record.vm(WEB).orElseThrow()))
        .contains(
            "vdev=xvda,access=rw,no-discard,target=/srv/xen/web-disk." + volume.id() + ".raw");
    Definitions definitions = cluster.leader.context().definitions();
    assertThat(new ResourceDependencies(definitions).dependsOn(WEB, MOUNT)).isTrue();
    assertThat(cluster.leader.context().defines(volume.name())).isFalse();
    assertThat(volume.migrationHosts()).isEqualTo("alice=192.168.9.1 bob=192.168.9.2");
  }

  @Test
  void onlyAClusterFileSystemIsOfferedForNewVms() throws Exception {
    assertThat(FileSystems.shared(cluster.leader.context().definitions())).containsExactly(MOUNT);
    cluster = new FileCluster("ext4", 100 * MIB);
    assertThat(FileSystems.shared(cluster.leader.context().definitions())).isEmpty();
  }

  @Test
  void noStepWritesBelowAMissingMount() throws Exception {
    cluster.configure("web", TWO_DISKS);
    cluster.submit(new ApplyVm(WEB, Optional.empty(), false));
    cluster.host(ALICE).mount(Optional.empty());

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause())
        .contains("/srv/xen is not mounted");
    assertThat(cluster.host(ALICE).commands())
        .noneMatch(call -> call.has("install") || call.has("fallocate"));
  }

  @Test
  void aStepGivesWayToTheUnmount() throws Exception {
    cluster.configure("web", TWO_DISKS);
    cluster.submit(new ApplyVm(WEB, Optional.empty(), false));
    cluster.runUntil(JobAction.CREATE_FILE);
    var stop =
        new PlannedAction.Operation(
            new ResourceId("images:0"),
            MOUNT,
            AgentRef.builtIn("filesystem"),
            "stop",
            ALICE,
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
            Reason.of("standby", "the node is in standby"));

    assertThat(VmFeature.JOBS.runnableOn(ALICE, cluster.leader.record, List.of())).hasSize(1);
    assertThat(VmFeature.JOBS.runnableOn(ALICE, cluster.leader.record, List.of(stop))).isEmpty();
  }

  @Test
  void allDisksAreLinkedInOnePauseAndARollbackRestoresThem() throws Exception {
    cluster.create("web", TWO_DISKS);
    List<String> disks = cluster.files.paths();
    cluster.write(disks.getLast(), 1);
    SimulatedDomain guest = cluster.guestsOn(BOB).getFirst();
    List<Boolean> paused = new ArrayList<>();
    cluster
        .host(BOB)
        .intercept((call, command) -> {
          if (call.has("--reflink=always")) {
            paused.add(guest.paused);
          }
          return command.run();
        });

    cluster.done(MONDAY);
    assertThat(paused).containsExactly(true, true);
    assertThat(guest.paused).isFalse();
    assertThat(cluster.host(BOB).commands())
        .filteredOn(call -> call.verb().equals("pause"))
        .hasSize(1);

    cluster.write(disks.getLast(), 2);
    cluster.done(new RollBackSnapshot(WEB, "monday", Optional.empty(), false));
    assertThat(cluster.read(disks.getLast())).isEqualTo(1);
    cluster.done(new RemoveSnapshot(WEB, "monday"));
    assertThat(cluster.files.paths()).isEqualTo(disks);
  }

  @Test
  void aFailedReflinkResumesTheGuestAndLeavesNoFile() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.host(BOB).timeOut("cp");
    cluster.submit(MONDAY);

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(cluster.guestsOn(BOB).getFirst().paused).isFalse();
    assertThat(cluster.files.paths()).hasSize(2);
  }

  @Test
  void aSnapshotFailsIfItsVmRunsOnANodeThatWasNotAsked() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.start(WEB, ALICE);
    cluster.leader.members.remove(BOB);
    cluster.submit(MONDAY);
    cluster.leader.members.add(BOB);
    cluster.start(WEB, BOB);

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains("has moved to bob");
    assertThat(cluster.volume(WEB).snapshots()).isEmpty();
  }

  @Test
  void eachSnapshotReservesItsFullDivergence() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.done(MONDAY);
    cluster.configure("mail", "disks: {root: {size: 40M}}");
    assertRefused(
        new ApplyVm(new ResourceId("mail"), Optional.empty(), false),
        VolumeError.FILE_SYSTEM_FULL,
        "has 38 MiB available, but the job needs 40 MiB");

    cluster.files.add("/srv/xen/other.iso", 10 * MIB);
    assertRefused(
        new CreateSnapshot(WEB, "friday"),
        VolumeError.FILE_SYSTEM_FULL,
        "has 28 MiB available, but the job needs 30 MiB");
  }

  @Test
  void anActiveJobHasReservedItsSpace() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.configure("mail", "disks: {root: {size: 40M}}");
    cluster.submit(new ApplyVm(new ResourceId("mail"), Optional.empty(), false));

    assertRefused(MONDAY, VolumeError.VOLUME_BUSY, "has reserved the free space");
  }

  @Test
  void aDiskMustLeaveTheSpaceForBackups() throws Exception {
    cluster.leader.configure(cluster.leader.yaml() + "backup: {repository: /mnt/nas}\n");
    cluster.create("web", TWO_DISKS);

    assertRefused(
        ChangeVm.of(WEB, Map.of("disks.data.size", "40M"), List.of()),
        VolumeError.FILE_SYSTEM_FULL,
        "the backups need 50 MiB");
    cluster.done(ChangeVm.of(WEB, Map.of("disks.data.size", "30M"), List.of()));
    assertThat(new StorageTools(cluster.host(BOB)).size(cluster.volume(WEB).disk(1).device()))
        .isEqualTo(30 * MIB);
  }

  @Test
  void gfs2NeedsAStoppedVmAndCopiesItsFiles() throws Exception {
    cluster = new FileCluster("gfs2", 100 * MIB);
    cluster.create("web", TWO_DISKS);
    String disk = cluster.volume(WEB).device();
    cluster.write(disk, 1);
    assertRefused(MONDAY, VolumeError.VM_MUST_BE_STOPPED, "gfs2");

    cluster.stop(WEB);
    cluster.done(MONDAY);
    cluster.write(disk, 2);
    cluster.done(new RollBackSnapshot(WEB, "monday", Optional.empty(), false));
    assertThat(cluster.read(disk)).isEqualTo(1);
  }

  @Test
  void aCopyFailsIfTheVmHasWrittenMeanwhile() throws Exception {
    cluster = new FileCluster("gfs2", 100 * MIB);
    cluster.create("web", TWO_DISKS);
    cluster.stop(WEB);
    String disk = cluster.volume(WEB).device();
    cluster
        .host(ALICE)
        .intercept((call, command) -> {
          if (call.has("fallocate")) {
            assertThatCode(() -> cluster.write(disk, 3)).doesNotThrowAnyException();
          }
          return command.run();
        });
    cluster.submit(MONDAY);

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains("were written to");
    assertThat(cluster.files.paths()).hasSize(2);
  }

  @Test
  void onlyACommandThatNamesThemDeletesTheFiles() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.done(MONDAY);
    ResourceId volume = cluster.volume(WEB).name();
    assertRefused(new RemoveVolume(volume), VolumeError.VOLUME_IN_USE, "still used by web");
    assertRefused(
        new VerifyVolume(volume), RequestError.INVALID_ARGUMENT, "no replicas of its own");

    cluster.done(new RemoveVm(WEB, List.of()));
    assertThat(cluster.files.paths()).hasSize(4);
    cluster.done(new RemoveVolume(volume));
    assertThat(cluster.files.paths()).isEmpty();
    assertThat(cluster.leader.record.vms()).isEmpty();
  }

  @Test
  void aFileThatIsInUseIsNeitherDeletedNorGivenToAVm() throws Exception {
    cluster.create("web", TWO_DISKS);
    ManagedVolume volume = cluster.volume(WEB);
    cluster.done(new RemoveVm(WEB, List.of()));
    cluster.host(BOB).write("/sys/block/loop3/loop/backing_file", volume.disk(1).device() + "\n");

    cluster.submit(new RemoveVolume(volume.name()));
    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains("still open");
    assertThat(cluster.files.paths()).hasSize(2);

    cluster.configure("mail", TWO_DISKS + ", volume: " + volume.name());
    cluster.submit(new ApplyVm(new ResourceId("mail"), Optional.empty(), false));
    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains("still open");
  }

  @Test
  void aVmCanBeRemovedFromADestroyedFileSystem() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.stop(WEB);
    cluster.stop(MOUNT);
    cluster.hosts.values().forEach(host -> host.mount(Optional.empty()));
    RemoveVm removal = new RemoveVm(WEB, List.of(cluster.volume(WEB).id()));
    assertRefused(removal, VolumeError.VOLUME_NOT_READY, "no server has mounted /srv/xen");

    // hactl stop names the clone.
    ResourceId clone = new ResourceId("images-clone");
    var stop = new OperatorOverride.TargetRole(clone, Role.STOPPED, Optional.empty());
    cluster.leader.commit(
        List.of(new LedgerEntry.OverrideSet(cluster.leader.now, stop, "root", "")));
    assertThat(cluster.submit(removal).warnings())
        .anyMatch(text -> text.contains("cannot delete the files"));
    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).state()).isEqualTo(JobState.DONE);
    assertThat(cluster.leader.record.volumes()).isEmpty();
  }

  @Test
  void aVolumeThatItsOwnerHasMountedStoresTheFiles() throws Exception {
    cluster.create("web", TWO_DISKS);
    ManagedVolume pool =
        new ManagedVolume(
            new ResourceId("pool"),
            "id",
            1,
            1,
            100,
            7800,
            List.of(),
            Optional.empty(),
            true,
            VerifyState.NONE,
            Optional.empty());
    String drbd =
        "  pool: {agent: drbd, with: {resource: pool}, promotable: {promoted-max: 2, notify:"
            + " true}}\n";
    cluster.leader.configure(
        cluster.leader.yaml().replace("  images:\n", drbd + "  images:\n    depends-on: pool\n"));

    assertThat(cluster.leader.context().stores(pool, cluster.volume(WEB).files().orElseThrow()))
        .isTrue();
  }

  @Test
  void aLargeFileIsAllocatedInPieces() throws Exception {
    cluster = new FileCluster("gfs2", 4096 * MIB);
    cluster.create("web", "disks: {root: {size: 2560M}}");

    assertThat(cluster.host(ALICE).commands())
        .filteredOn(call -> call.has("fallocate"))
        .extracting(call -> String.join(" ", call.words().subList(1, call.words().size() - 1)))
        .containsExactly(
            "--keep-size --offset=0 --length=1073741824",
            "--keep-size --offset=1073741824 --length=1073741824",
            "--length=2684354560");
  }

  @Test
  void theWatchReportsLowSpaceAndTidiesSnapshots() throws Exception {
    cluster.create("web", TWO_DISKS);
    cluster.done(MONDAY);
    ManagedVolume volume = cluster.volume(WEB);
    VolumeFiles place = volume.files().orElseThrow();
    List<String> wanted = cluster.files.paths();
    String prefix = "/srv/xen/" + VolumeFiles.snapshotPrefix(volume);
    cluster.files.add(prefix + "tmp1", MIB);
    cluster.files.add(prefix + "newer", MIB);
    List<ReportLostSnapshot> lost = new ArrayList<>();
    FileSystemWatch watch =
        new FileSystemWatch(cluster.host(ALICE), ALICE, cluster.attributes(ALICE), lost::add);

    watch.checkSnapshots(place, () -> Optional.of(cluster.leader.record));
    assertThat(SnapshotProblems.of(cluster.leader.record, cluster.leader.now))
        .singleElement()
        .matches(problem -> problem.text().endsWith("does not list: " + prefix + "newer"));
    new StorageTools(cluster.host(BOB)).run("rm", prefix + "newer");
    watch.checkSnapshots(place, () -> Optional.of(cluster.leader.record));
    assertThat(SnapshotProblems.of(cluster.leader.record, cluster.leader.now)).isEmpty();
    watch.reportSpace(place);
    assertThat(cluster.files.paths()).isEqualTo(wanted);
    assertThat(lost).isEmpty();
    assertThat(ManagedVolumeProblems.of(cluster.leader.record)).isEmpty();

    new StorageTools(cluster.host(BOB)).run("rm", "-f", wanted.get(1));
    cluster.files.add("/srv/xen/other.iso", 65 * MIB);
    watch.checkSnapshots(place, () -> Optional.of(cluster.leader.record));
    watch.reportSpace(place);
    assertThat(lost).hasSize(1);
    assertThat(ManagedVolumeProblems.of(cluster.leader.record))
        .singleElement()
        .matches(problem -> problem.text().contains("/srv/xen has only 5% free"));
  }

  private void assertRefused(VolumeRequest request, Coded code, String text) {
    assertThatThrownBy(() -> cluster.submit(request))
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> {
              assertThat(refusal.error().message()).contains(text);
              assertThat(refusal.error().is(code)).as(refusal.error().toString()).isTrue();
            });
  }
}
