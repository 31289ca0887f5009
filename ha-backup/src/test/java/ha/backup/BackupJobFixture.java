package ha.backup;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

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
import ha.backup.feature.BackupFeature;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.jobs.NodeServices;
import ha.jobs.TestLeader;
import ha.jobs.runtime.NodeSteps;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.CronTimes;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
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
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs backup jobs with real restic. A file takes the place of the LVM snapshot. */
abstract class BackupJobFixture implements BackupHost.OwnFiles {
  static final int BYTES = 1 << 20;
  static final ResourceId NAME = new ResourceId("files");
  static final RunBackup RUN = new RunBackup(SubjectKind.VOLUME, "files", false);
  static final PruneBackups PRUNE = new PruneBackups(Optional.empty(), true);

  final TestLeader leader = new TestLeader(BackupFeature.JOBS);
  final TestRepository node;
  final Restic restic;
  final ManagedVolume volume;
  private final String group;
  byte[] snapshot = TestRepository.random(BYTES + 4096);
  long freeBytes = 1L << 30;

  BackupJobFixture(Path root) throws IOException {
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

  void configure(String settings) {
    leader.configure(
        TestLeader.YAML
            + "backup: {repository: %s, keep-weekly: 0, keep-monthly: 0, %s}\n"
                .formatted(restic.address(), settings));
  }

  List<String> problems() {
    BackupCoverage coverage = new BackupCoverage(leader.context().definitions(), leader.record);
    return new BackupAssessment(coverage, (_, _, _) -> Optional.empty(), leader.now)
        .problems().stream().map(problem -> problem.code().orElseThrow().value()).toList();
  }

  List<VolumeRequest> due() {
    CronTimes midnight =
        (_, _, after) -> Optional.of(after.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
    return new BackupSchedule(leader.context().definitions(), leader.record, midnight)
        .due(leader.now);
  }

  boolean isQueued(Job job) {
    return leader.report(job.stepId(), ALICE, new StepOutcome.StepReady()) == StepVerdict.ASK_AGAIN;
  }

  BackupStatus status() {
    return new BackupCoverage(leader.context().definitions(), leader.record)
        .status(BackupSubject.of(volume))
        .orElseThrow();
  }

  JobAnswer submit(VolumeRequest request) throws Refusal {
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
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(),
                    Optional.empty()))
            .toList());
  }

  Job run(VolumeRequest request) throws Refusal, IOException {
    return finish(submit(request).job().orElseThrow());
  }

  Job finish(Job started) throws IOException {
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
                  leader.types,
                  on,
                  NodeServices.of(
                      new LocalStorageHost(node, ""),
                      node.repositories,
                      new BackupHost(node.repositories, this)))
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
