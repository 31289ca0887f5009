package ha.backup;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.ledger.LedgerEntry;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.plan.VolumeJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Long work runs beside other jobs where that is safe, and otherwise gives way to a person. */
final class JobPriorityTest {
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final String SCHEDULE = Job.DAEMON + "alice";
  private static final String PERSON = "root@alice";
  private static final VolumeRequest BACK_UP =
      new VolumeRequest.RunBackup(SubjectKind.VM, "web", true);
  private static final VolumeRequest VERIFY = new VolumeRequest.VerifyVolume(DISK);
  private static final VolumeRequest GROW = new VolumeRequest.GrowVolume(DISK, 8L << 30);

  private final RestoreCluster cluster =
      new RestoreCluster(
          TestLeader.YAML
              + "backup: {repository: /mnt/nas}\n"
              + "vms:\n  web: {disks: {root: {size: 4G}}, storage: {volume-group: vg0}}\n");
  private final TestLeader leader = cluster.leader;

  JobPriorityTest() throws Refusal {
    cluster.create(WEB);
  }

  @Test
  void aBackupAndASnapshotRunBesideAVerification() throws Refusal {
    Job verification = start(SCHEDULE, VERIFY);
    assertThat(mayRun(start(SCHEDULE, BACK_UP))).isTrue();
    start(PERSON, new VolumeRequest.CreateSnapshot(WEB, "before"));
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    cluster.report(
        new StepOutcome.StepDone(
            JobResult.of(new SnapshotCreated(leader.now, List.of(new SnapshotDisk(0, 1))))));
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.context().locks().changer(VolumeJobs.LOCK, DISK)).isEmpty();

    assertThat(finish(verification).state()).isEqualTo(JobState.DONE);

    assertThat(cluster.volume(WEB).snapshots()).hasSize(1);
  }

  @Test
  void aVolumeHasOneBackupAndOneVerificationAtATime() throws Refusal {
    for (VolumeRequest request : List.of(VERIFY, BACK_UP)) {
      start(SCHEDULE, request);
      assertThatThrownBy(() -> start(PERSON, request))
          .hasMessageContaining("is still working on this volume");
    }
  }

  @Test
  void aFailedVerificationIsDueAgainAfterAWeek() throws Refusal {
    Instant due = cluster.volume(WEB).verify().schedule().orElseThrow().next();
    leader.now = due.plus(Duration.ofDays(2));
    Job verification = start(SCHEDULE, VERIFY);

    report(verification, new StepOutcome.StepFailed("the replicas are not connected"));

    assertThat(finish(verification).state()).isEqualTo(JobState.FAILED);
    assertThat(cluster.volume(WEB).verify().schedule().orElseThrow().next())
        .isEqualTo(due.plus(Duration.ofDays(7)));
  }

  @Test
  void scheduledJobsGiveWayToAPersonAndAreDueAgain() throws Refusal {
    leader.now = leader.now.plus(Duration.ofDays(31));
    Instant due = cluster.volume(WEB).verify().schedule().orElseThrow().next();
    Job verification = start(SCHEDULE, VERIFY);
    Job backup = start(SCHEDULE, BACK_UP);
    cluster.runUntil(JobAction.FREEZE_GUEST);

    Job growth = start(PERSON, GROW);

    for (Job lesser : List.of(verification, backup)) {
      assertThat(mayRun(growth)).isFalse();
      assertThat(leader.context().locks().blocker(growth).map(Job::id)).contains(lesser.id());
      assertThat(finish(lesser).cause()).isEqualTo("canceled by a more urgent job");
    }
    assertThat(mayRun(growth)).isTrue();
    assertThat(finish(growth).state()).isEqualTo(JobState.DONE);
    assertThat(cluster.volume(WEB).verify().schedule().orElseThrow().next()).isEqualTo(due);
    assertThat(leader.record.backups()).noneMatch(status -> status.failure().isPresent());
  }

  @Test
  void aChangeOfSettingsAndARenameLeaveTheBackupRunning() throws Refusal {
    Job backup = start(SCHEDULE, BACK_UP);
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    cluster.runUntil(JobAction.STORE_DISK);

    Job change =
        start(
            PERSON, VolumeRequest.ChangeVm.of(WEB, Map.of("description", "accounting"), List.of()));
    assertThat(mayRun(change)).isTrue();
    assertThat(finish(change).state()).isEqualTo(JobState.DONE);
    cluster.stop(WEB);
    assertThat(
            finish(start(PERSON, new VolumeRequest.RenameVm(WEB, new ResourceId("shop")))).state())
        .isEqualTo(JobState.DONE);

    assertThat(current(backup).canceledBy()).isEmpty();
    report(backup, new StepOutcome.StepFailed("full"));
    finish(backup);
    assertThat(leader.record.backups())
        .filteredOn(BackupStatus::hasFailed)
        .map(status -> status.subject().name())
        .containsExactly("shop");
  }

  @Test
  void aRenameCancelsABackupThatHasNoSnapshotYet() throws Refusal {
    cluster.stop(WEB);
    Job backup = start(SCHEDULE, BACK_UP);

    start(PERSON, new VolumeRequest.RenameVm(WEB, new ResourceId("shop")));

    assertThat(current(backup).gaveWay()).isTrue();
  }

  @Test
  void aBackupRunsAsSoonAsAReplacementOnlyWaitsForTheResynchronization() throws Refusal {
    leader.agentReports(
        BOB,
        "drbd-" + DISK,
        Optional.of(
            "resource=web-disk role=Secondary disk=Diskless peer=peer,Connected,Unknown,UpToDate"));
    start(PERSON, new VolumeRequest.ReplaceDisk(DISK, BOB, VolumeRequest.StorageTarget.DEFAULT));
    assertThatThrownBy(() -> start(SCHEDULE, BACK_UP))
        .hasMessageContaining("is still working on this volume");

    cluster.runUntil(JobAction.WAIT_UNTIL_SYNCED);

    assertThat(mayRun(start(SCHEDULE, BACK_UP))).isTrue();
    assertThatThrownBy(() -> start(PERSON, GROW))
        .hasMessageContaining("is still working on this volume");
  }

  @Test
  void aPersonsBackupIsNotCanceled() throws Refusal {
    start(PERSON, BACK_UP);

    assertThatThrownBy(() -> start(PERSON, GROW))
        .hasMessageContaining("is still working on this volume");
  }

  @Test
  void aBackupWaitsForADaemonThatRestartsForAnUpgrade() throws Refusal {
    Job backup = start(SCHEDULE, BACK_UP);
    cluster.runUntil(JobAction.STORE_DISK);
    leader.commit(
        List.of(
            new LedgerEntry.NodeKeeps(
                leader.now,
                BOB,
                leader.record.node(BOB).incarnation(),
                new TreeSet<>(List.of(DISK)))));
    leader.members.remove(BOB);

    leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepWatched());

    assertThat(current(backup).failures()).isEmpty();
    assertThat(current(backup).waitingFor()).containsExactly(BOB);
  }

  private Job start(String author, VolumeRequest request) throws Refusal {
    leader.author = author;
    return cluster.submit(request).job().orElseThrow();
  }

  private Job current(Job job) {
    return leader.record.job(job.id()).orElseThrow();
  }

  private boolean mayRun(Job job) {
    return report(job, new StepOutcome.StepReady()) != StepVerdict.ASK_AGAIN;
  }

  private StepVerdict report(Job job, StepOutcome outcome) {
    return leader.report(
        current(job).stepId(),
        current(job).waitingFor().stream().findFirst().orElse(ALICE),
        outcome);
  }

  private Job finish(Job job) {
    for (int step = 0; step < 100 && current(job).state().isActive(); step++) {
      report(job, new StepOutcome.StepDone(JobResult.NONE));
    }
    return current(job);
  }

  /** A command that follows the job must still be able to read its result. */
  @Test
  void aLongJobIsKeptAfterItsEndAlthoughManyJobsHaveOvertakenIt() throws Refusal {
    Job verification = start(PERSON, VERIFY);
    for (int i = 0; i < 32; i++) {
      Job backup = start(SCHEDULE, BACK_UP);
      leader.cancel(false);
      finish(backup);
    }
    leader.now = leader.now.plus(Duration.ofHours(1));
    finish(verification);

    start(SCHEDULE, BACK_UP);

    assertThat(leader.record.job(verification.id())).isPresent();
  }
}
