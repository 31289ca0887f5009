package ha.jobs.scenario;

import static ha.backup.restic.TestRepository.TIMEOUT;
import static ha.jobs.scenario.TestLeader.ALICE;
import static ha.jobs.scenario.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.Replica;
import ha.api.ResourceStatus.State;
import ha.api.backup.Backup;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.api.job.VolumeRequest.TrackBackups;
import ha.backup.BackupHost;
import ha.backup.BackupSchedule;
import ha.backup.restic.RepositoryContents;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.jobs.NodeServices;
import ha.jobs.runtime.NodeSteps;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.CronTimes;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.json.Json;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import ha.model.system.FileTree;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.LocalStorageHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup and prune jobs with real restic. A file takes the place of the LVM snapshot. */
final class BackupJobTest implements BackupHost.OwnFiles {
  private static final int BYTES = 1 << 20;
  private static final ResourceId NAME = new ResourceId("files");
  private static final RunBackup RUN = new RunBackup(SubjectKind.VOLUME, "files", false);
  private static final PruneBackups PRUNE = new PruneBackups(Optional.empty(), true);

  private final TestLeader leader = new TestLeader();
  private final TestRepository node;
  private final Restic restic;
  private final ManagedVolume volume;
  private final String group;
  private byte[] snapshot = TestRepository.random(BYTES + 4096);
  private long freeBytes = 1L << 30;

  BackupJobTest(@TempDir Path root) throws IOException {
    node = new TestRepository(root);
    restic = node.directory();
    group = ".." + root; // The devices of a group are in /dev/GROUP.
    volume =
        new ManagedVolume(
            NAME,
            "id1",
            BYTES,
            BYTES + 4096,
            100,
            7800,
            Stream.of(ALICE, BOB)
                .map(on ->
                    new ManagedVolume.Backing(on, "10.0.0.1", group, "files", Optional.empty()))
                .toList(),
            Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/files")),
            true,
            VerifyState.NONE,
            Optional.empty());
    leader.singleReplicas = true;
    configure("keep-last: 1, keep-daily: 2");
    leader.commit(List.of(new LedgerEntry.VolumeChanged(leader.now, NAME, Optional.of(volume))));
    for (NodeName on : volume.nodes()) {
      leader.states.put(List.of(NAME, on), on.equals(ALICE) ? State.PROMOTED : State.UNPROMOTED);
      leader.setAttribute(
          on,
          Replica.PREFIX + NAME,
          Optional.of(
              "resource=files role=Unknown disk=UpToDate peer=peer,Connected,Unknown,UpToDate"));
    }
  }

  private void configure(String settings) {
    leader.configure(
        TestLeader.YAML
            + "backup: {repository: %s, keep-weekly: 0, keep-monthly: 0, %s}\n"
                .formatted(restic.address(), settings));
  }

  @Test
  void aVolumeIsReadFromTheSecondaryAndRecorded() throws Exception {
    Job job = run(RUN);

    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    StoredBackup backup = status().last().orElseThrow();
    BackupManifest manifest = restic.manifest(restic.contents(TIMEOUT), backup.id(), TIMEOUT);
    assertThat(manifest.node()).isEqualTo(BOB);
    assertThat(manifest.volume()).contains(volume);
    assertThat(manifest.files()).extracting(BackupFile::name).containsExactly("files.raw");
    assertThat(TestRepository.restore(restic, backup, 0)).isEqualTo(Arrays.copyOf(snapshot, BYTES));
    assertThat(Json.text(leader.record)).doesNotContain(TestRepository.PASSWORD);
  }

  /**
   * {@code restic forget --keep-daily} would keep the truncated snapshot and delete the good one.
   */
  @Test
  void aTruncatedBackupNeverReplacesTheGoodOne() throws Exception {
    StoredBackup good = BackupDetail.stored(run(RUN)).orElseThrow();
    byte[] expected = Arrays.copyOf(snapshot, BYTES);
    snapshot = Arrays.copyOf(snapshot, BYTES / 2);
    assertThat(run(RUN).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(status().failure().orElseThrow().cause()).contains("ended after");
    // If the daemon is killed, restic gets the end of its input and saves a snapshot.
    restic.store(status().subject(), node.source(snapshot), Optional.empty(), _ -> {});

    assertThat(run(PRUNE).state()).isEqualTo(JobState.DONE);

    RepositoryContents contents = restic.contents(TIMEOUT);
    assertThat(contents.backups()).containsExactly(good);
    assertThat(contents.leftovers(good.subject())).isEmpty();
    assertThat(status().last()).contains(good);
    assertThat(TestRepository.restore(restic, good, 0)).isEqualTo(expected);
  }

  @Test
  void retentionKeepsTestedBackupsAndThoseOfOtherSubjects() throws Exception {
    BackupSubject former = new BackupSubject(SubjectKind.VOLUME, "files", "id0");
    List<StoredBackup> kept = new ArrayList<>();
    for (int days : List.of(30, 29)) {
      Instant at = leader.now.minus(Duration.ofDays(days));
      kept.add(TestRepository.backUp(restic, former, node.source(new byte[1]), at));
    }
    for (int day = 0; day < 4; day++) {
      StoredBackup backup = BackupDetail.stored(run(RUN)).orElseThrow();
      if (day == 0) {
        var test = new RestoreTestResult(leader.now, 1, BOB, backup.id(), true, false, "");
        leader.commit(List.of(LedgerEntry.BackupChanged.to(leader.now, status().tested(test))));
      }
      if (day != 1) {
        kept.add(backup);
      }
      leader.now = leader.now.plus(Duration.ofDays(1));
    }

    run(PRUNE);

    assertThat(restic.contents(TIMEOUT).backups()).isEqualTo(kept);
    run(new PruneBackups(Optional.of(kept.removeLast().id()), false));
    assertThat(restic.contents(TIMEOUT).backups()).isEqualTo(kept);
    assertThat(status().last()).contains(kept.getLast());
  }

  @Test
  void nothingIsDeletedWhileAManifestIsUnreadable() throws Exception {
    StoredBackup backup = BackupDetail.stored(run(RUN)).orElseThrow();
    Path manifest = node.root.resolve("repository/snapshots/" + backup.id());
    byte[] content = Files.readAllBytes(manifest);
    Files.delete(manifest);
    String garbage = "x".repeat(content.length);
    Files.writeString(manifest.resolveSibling(Sha256.hex(garbage)), garbage);

    assertThat(run(PRUNE).state()).isEqualTo(JobState.FAILED);

    Files.write(manifest, content);
    assertThat(restic.contents(TIMEOUT).backups()).containsExactly(backup);
  }

  @Test
  void aMissingRepositoryFailsBeforeTheSnapshot() throws Exception {
    FileTree.delete(node.root.resolve("repository"));

    assertThat(run(RUN).failures())
        .singleElement()
        .matches(failure -> failure.action() == JobAction.CHECK_REPOSITORY);
    assertThat(status().failure().orElseThrow().cause()).contains("on bob", "is mounted");
  }

  @Test
  void aFullVolumeGroupIsRefusedAndRecorded() throws Exception {
    freeBytes = 0;
    assertThatThrownBy(() -> submit(RUN)).hasMessageContaining("has 0", "but a snapshot");

    assertThat(submit(new RunBackup(SubjectKind.VOLUME, "files", true)).job()).isEmpty();

    assertThat(status().failure().orElseThrow().cause()).contains("but a snapshot");
    assertThat(leader.record.jobs()).isEmpty();
  }

  @Test
  void backupsAndPrunesRunOneAfterTheOther() throws Exception {
    Job first = submit(RUN).job().orElseThrow();
    Job prune = submit(PRUNE).job().orElseThrow();
    Job files = submit(new RunBackup(SubjectKind.CLUSTER, "alice", false)).job().orElseThrow();

    assertThat(isQueued(prune)).isTrue();
    assertThat(isQueued(files)).isTrue();
    finish(first);
    assertThat(isQueued(files)).isTrue();
    finish(prune);
    StoredBackup archive = BackupDetail.stored(finish(files)).orElseThrow();

    Path zip =
        Files.write(node.root.resolve("alice.zip"), TestRepository.restore(restic, archive, 0));
    assertThat(Backup.read(zip).files()).containsOnlyKeys(Backup.DEFINITIONS);
    assertThat(node.root.resolve("work")).isDirectoryNotContaining("glob:**.zip");
  }

  @Test
  void theScheduleRequestsEachBackupOnceAndThenAPrune() throws Exception {
    configure("exclude: [scratch]");
    assertThat(due()).containsExactly(new TrackBackups());
    submit(new TrackBackups());
    assertThat(due()).isEmpty();

    leader.now = leader.now.plus(Duration.ofDays(3));
    assertThat(due()).hasSize(3);
    submit(due().getFirst());
    assertThat(due()).isEmpty();
    finish(leader.job());
    while (!due().isEmpty()) {
      assertThat(run(due().getFirst()).id()).isLessThan(5);
    }

    assertThat(leader.record.jobs())
        .allMatch(job -> job.state() == JobState.DONE)
        .extracting(job -> job.plan().kind())
        .containsExactly(JobKind.BACK_UP, JobKind.BACK_UP, JobKind.BACK_UP, JobKind.PRUNE_BACKUPS);
    configure("exclude: [files]");
    leader.now = leader.now.plus(Duration.ofDays(1));
    assertThat(due()).hasSize(2).doesNotContain(new RunBackup(SubjectKind.VOLUME, "files", true));
  }

  private List<VolumeRequest> due() {
    CronTimes midnight =
        (_, _, after) -> Optional.of(after.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
    return new BackupSchedule(leader.context().definitions(), leader.record, midnight)
        .due(leader.now);
  }

  private boolean isQueued(Job job) {
    return leader.report(job.stepId(), ALICE, new StepOutcome.StepReady()) == StepVerdict.ASK_AGAIN;
  }

  private BackupStatus status() {
    return new BackupCoverage(leader.context().definitions(), leader.record)
        .status(BackupSubject.of(volume))
        .orElseThrow();
  }

  private JobAnswer submit(VolumeRequest request) throws Refusal {
    var groups =
        List.of(
            new HostInventory.VolumeGroup(group, freeBytes, 4 << 20, true, false, new TreeMap<>()));
    return leader.submit(
        request,
        false,
        Stream.of(ALICE, BOB)
            .map(on ->
                new HostInventory(
                    on,
                    on.value(),
                    List.of(),
                    List.of(),
                    groups,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    false,
                    Optional.empty(),
                    new TreeMap<>(),
                    Optional.empty(),
                    Optional.empty()))
            .toList());
  }

  private Job run(VolumeRequest request) throws Refusal, IOException {
    return finish(submit(request).job().orElseThrow());
  }

  private Job finish(Job started) throws IOException {
    Job job = started;
    while (job.state().isActive()) {
      if (job.waitingFor().isEmpty()) {
        assertThat(isQueued(job)).isFalse();
      } else {
        NodeName on = job.waitingFor().getFirst();
        leader.report(job.stepId(), on, step(job, on));
      }
      job = leader.record.job(job.id()).orElseThrow();
    }
    return job;
  }

  private StepOutcome step(Job job, NodeName on) throws IOException {
    return switch (job.step().orElseThrow().action()) {
      case CREATE_SNAPSHOT -> {
        var copy = job.plan().snapshot().orElseThrow().of(volume.on(on).orElseThrow());
        Files.write(Path.of(copy.path()), snapshot);
        yield new StepOutcome.StepDone(
            JobResult.of(new SnapshotCreated(leader.now, List.of(new SnapshotDisk(0, BYTES)))));
      }
      case FREEZE_GUEST, THAW_GUEST, CANCEL_FREEZE, DELETE_SNAPSHOT ->
          new StepOutcome.StepDone(JobResult.NONE);
      case JobAction _ ->
          new NodeSteps(
                  TestLeader.TYPES,
                  on,
                  NodeServices.of(
                      new LocalStorageHost(node, ""), new BackupHost(node.repositories, this)))
              .run(job, _ -> {});
    };
  }

  @Override
  public Backup collect() {
    return new Backup(
        new Backup.About("test", ALICE, leader.now, 1, "cluster.yaml", "ledger"),
        new TreeMap<>(Map.of(Backup.DEFINITIONS, leader.yaml().getBytes(StandardCharsets.UTF_8))));
  }

  @Override
  public void stored(Backup archive) {}
}
