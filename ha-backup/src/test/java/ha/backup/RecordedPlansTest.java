package ha.backup;

import static ha.backup.RestoreCluster.ID;
import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.PatchDetail;
import ha.model.job.SnapshotFindings;
import ha.model.json.Json;
import ha.model.key.Spelling;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.LibraryImage;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.model.volume.VolumeSnapshot;
import ha.testing.GoldenFiles;
import ha.vm.InlineVmFixture;
import ha.vm.move.VmMarks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pins one plan of each kind of job, with its locks. {@code -Drewrite=true} records them again. */
final class RecordedPlansTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final ResourceId NEW = new ResourceId("new");
  private static final String ISO = "debian.iso";
  private static final String YAML =
      TestLeader.YAML
          + """
          vms:
            web:
              disks: {root: {size: 1G}, data: {size: 2G}}
              networks: {lan: {bridge: br0}}
          backup: {repository: /mnt/nas/backup}
          """;

  private final RestoreCluster cluster = new RestoreCluster(YAML);
  private final TestLeader leader = cluster.leader;

  @ParameterizedTest
  @EnumSource
  void thePlanIsUnchanged(JobKind kind) throws Refusal, IOException {
    cluster.create(WEB);
    assertThat(recorded(Spelling.of(kind), request(kind)).kind()).isEqualTo(kind);
  }

  @Test
  void aNewVmHasItsOwnPlans() throws Refusal, IOException {
    recorded("new-vm", newVm());
  }

  @Test
  void aSingleReplicaGetsItsSecond() throws Refusal, IOException {
    leader.members.remove(BOB);
    cluster.create(WEB);
    leader.members.add(BOB);
    recorded("second-replica", request(JobKind.REPLICATE));
  }

  @Test
  void aFileSystemIsRestoredAndRemoved() throws Refusal, IOException {
    cluster.submit(newVolume());
    cluster.finish();
    ManagedVolume volume = leader.record.volume(NEW).orElseThrow();
    BackupManifest backup =
        cluster.manifest(Optional.empty(), volume, RestoreCluster.files(volume));
    recorded(
        "file-system-in-place",
        new VolumeRequest.RestoreInPlace(NEW, ID, backup, volume.id(), false));
    cluster.finish();
    leader.states.clear();
    recorded("file-system-removal", new VolumeRequest.RemoveVolume(NEW));
    cluster.finish();
    recorded("file-system-as-new", RestoreCluster.asNew("new", backup));
  }

  private JobPlan recorded(String label, VolumeRequest request) throws Refusal, IOException {
    JobAnswer answer =
        request instanceof VolumeRequest.ImageRequest
            ? leader.submit(request, false, List.of(library(ALICE), library(BOB)))
            : cluster.submit(request);
    JobPlan plan = answer.job().orElseThrow().plan();

    List<String> lines = new ArrayList<>(List.of(plan.title()));
    answer.warnings().forEach(warning -> lines.add("warning: " + warning));
    leader.record.operations().forEach(lock -> lines.add("lock: " + Json.text(lock)));
    Map<?, ?> fields = Json.read(Json.text(plan), Map.class);
    fields.forEach((name, value) -> {
      List<?> items = value instanceof List<?> list ? list : Stream.ofNullable(value).toList();
      items.forEach(item -> lines.add(name + ": " + Json.text(item)));
    });
    Path file = Path.of("src/test/resources/plans", label + ".txt");
    if (GoldenFiles.isRewriting()) {
      Files.write(file, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(file));
    return plan;
  }

  private VolumeRequest request(JobKind kind) throws Refusal {
    return switch (kind) {
      case CREATE -> newVolume();
      case PATCH ->
          new VolumeRequest.PatchServers(
              List.of(TestLeader.ALICE, BOB), PatchDetail.PatchMode.UPDATE);
      case RETURN_VMS -> returnToBob();
      case BALANCE_VMS -> balanceToBob();
      case DRILL -> drill();
      case REHEARSAL -> new VolumeRequest.Rehearse();
      case REPLACE_SERVER -> new VolumeRequest.ReplaceServer(BOB, Optional.of("/dev/sdb"));
      case RENAME_VM -> {
        cluster.stop(WEB);
        yield new VolumeRequest.RenameVm(WEB, NEW);
      }
      case EXPORT_VM -> new VolumeRequest.ExportVm(WEB, ALICE, "/mnt/usb");
      case GROW -> new VolumeRequest.GrowVolume(DISK, 3 * GIB);
      case VERIFY -> new VolumeRequest.VerifyVolume(DISK);
      case REPAIR -> new VolumeRequest.RepairVolume(DISK, Optional.empty());
      case REPLACE_DISK -> new VolumeRequest.ReplaceDisk(DISK, BOB, StorageTarget.DEFAULT);
      case REPLICATE ->
          new VolumeRequest.ReplicateVolume(DISK, Optional.empty(), StorageTarget.DEFAULT);
      case REMOVE -> new VolumeRequest.RemoveVm(WEB, List.of(cluster.volume(WEB).id()));
      case BENCH ->
          new VolumeRequest.BenchVolumes(GIB, StorageTarget.DEFAULT, Duration.ofSeconds(5), true);
      case SETUP_SSH -> new VolumeRequest.SetUpSsh(DISK);
      case CREATE_VM -> RestoreCluster.asNew("copy", cluster.backUp(WEB));
      case CHANGE_VM -> VolumeRequest.ChangeVm.of(WEB, Map.of("disks.logs.size", "1G"), List.of());
      case CONVERT_VM -> new VolumeRequest.ConvertVm(inlineVm());
      case ADOPT_VM ->
          new VolumeRequest.AdoptVm(
              NEW,
              BOB,
              leader.record.revision().orElseThrow().number(),
              leader
                  .yaml()
                  .replace(
                      "vms:", "  new: {agent: libvirt, with: {definition: '<domain/>'}}\nvms:"));
      case REMOVE_VM -> new VolumeRequest.RemoveVm(WEB, List.of());
      case CREATE_SNAPSHOT -> new VolumeRequest.CreateSnapshot(WEB, "before");
      case ROLL_BACK_SNAPSHOT ->
          new VolumeRequest.RollBackSnapshot(WEB, snapshot(), Optional.empty(), false);
      case REMOVE_SNAPSHOT -> new VolumeRequest.RemoveSnapshot(WEB, snapshot());
      case BACK_UP -> new VolumeRequest.RunBackup(BackupSubject.SubjectKind.VM, "web", false);
      case PRUNE_BACKUPS -> new VolumeRequest.PruneBackups(Optional.empty(), false);
      case REPAIR_BACKUPS -> new VolumeRequest.RepairBackups();
      case RESTORE ->
          new VolumeRequest.RestoreInPlace(
              WEB, ID, cluster.backUp(WEB), cluster.volume(WEB).id(), false);
      case TEST_RESTORE ->
          new VolumeRequest.TestRestore(
              BackupSubject.of(cluster.vm(WEB)), ID, Optional.empty(), Optional.empty());
      case ADD_IMAGE ->
          new VolumeRequest.AddImage(
              ISO, ALICE, Optional.of("/srv/" + ISO), Optional.empty(), Optional.empty(), true);
      case SYNC_IMAGE -> new VolumeRequest.SyncImage(image(), BOB, false);
      case REMOVE_IMAGE -> new VolumeRequest.RemoveImage(image());
    };
  }

  private VolumeRequest returnToBob() {
    leader.commit(List.of(VmMarks.HOME.set(WEB, BOB, leader.now)));
    return new VolumeRequest.ReturnVms(BOB);
  }

  private VolumeRequest balanceToBob() {
    leader.balancing.put(WEB, BOB);
    return new VolumeRequest.BalanceVms(Optional.empty());
  }

  private static VolumeRequest drill() {
    return new VolumeRequest.RunDrill(
        StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.of(ALICE),
        true,
        true,
        true);
  }

  private static VolumeRequest newVolume() {
    return new VolumeRequest.CreateVolume(
        NEW,
        GIB,
        StorageTarget.DEFAULT,
        Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/data")),
        Optional.empty());
  }

  private ResourceId inlineVm() throws Refusal {
    cluster.submit(InlineVmFixture.volumeOf(NEW));
    cluster.finish();
    InlineVmFixture.define(leader, NEW);
    return NEW;
  }

  private String snapshot() throws Refusal {
    cluster.submit(request(JobKind.CREATE_SNAPSHOT));
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    var disks =
        List.of(
            new VolumeSnapshot.SnapshotDisk(0, GIB), new VolumeSnapshot.SnapshotDisk(1, 2 * GIB));
    cluster.report(
        new JobMessages.StepOutcome.StepDone(
            JobResult.of(new SnapshotFindings.SnapshotCreated(leader.now, disks))));
    cluster.finish();
    return "before";
  }

  private String image() {
    var image =
        new LibraryImage(ISO, GIB, ID, leader.now, "root@alice", List.of(ALICE), true, false);
    leader.commit(List.of(LedgerEntry.ImageChanged.to(leader.now, image)));
    return ISO;
  }

  private static HostInventory library(NodeName node) {
    return HostInventory.of(
        node,
        List.of(node.value()),
        new HostInventory.LibraryFacts(
            50 * GIB, Optional.of(new VmHost.InspectedImage(GIB, Optional.empty()))));
  }

  private VolumeRequest newVm() {
    cluster.isoBytes = Optional.of(GIB);
    return new VolumeRequest.CreateVm(
        NEW,
        GIB,
        1,
        Optional.empty(),
        Optional.of("/srv/" + ISO),
        Optional.empty(),
        Optional.of(GIB),
        StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        true,
        false,
        new TreeMap<>());
  }
}
