package ha.backup;

import static ha.jobs.TestLeader.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.BackupHealth;
import ha.api.BackupHealth.BackupState;
import ha.api.BackupHealth.LastRestoreTest;
import ha.api.BackupHealth.RestoreTestOutcome;
import ha.api.Refusal;
import ha.api.StatusProblem;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.backup.feature.BackupFeature;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.CronTimes;
import ha.model.backup.StoredBackup;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Problem.Severity;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The backups of a volume, which are due at each midnight. */
final class BackupAssessmentTest {
  private static final Instant DUE = Instant.parse("2026-01-02T00:00:00Z");
  private static final CronTimes MIDNIGHT =
      (_, _, after) -> Optional.of(after.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          new ResourceId("files"),
          "id1",
          1 << 20,
          2 << 20,
          100,
          7800,
          List.of(new ManagedVolume.Backing(ALICE, "10.0.0.1", "ha", "files", Optional.empty())),
          Optional.of(new VolumeFileSystem(VolumeFileSystem.Type.EXT4, "/srv/files")),
          true,
          VerifyState.NONE,
          Optional.empty());
  private static final BackupSubject FILES = BackupSubject.of(VOLUME);

  private final TestLeader leader = new TestLeader(BackupFeature.JOBS);

  BackupAssessmentTest() {
    configure("repository: /mnt/nas");
    leader.commit(
        List.of(new LedgerEntry.VolumeChanged(leader.now, VOLUME.name(), Optional.of(VOLUME))));
    leader.commit(coverage().updates(leader.now));
  }

  @Test
  void aBackupIsMissedAnHourAfterItsTimeUntilOneIsComplete() {
    leader.now = DUE.plus(Duration.ofMinutes(59));
    assertThat(health().state()).isEqualTo(BackupState.ON_SCHEDULE);
    assertThat(assessment().problems()).isEmpty();

    leader.now = DUE.plus(Duration.ofMinutes(61));
    assertThat(codes()).containsExactly("backup-missed");
    assertThat(problems().getFirst().since()).contains(DUE);

    Instant at = leader.now;
    store(status().completed(backup()));
    assertThat(codes()).isEmpty();
    assertThat(health().lastBackup()).contains(at);
  }

  @Test
  void aBackupMayWaitForOtherJobsForADay() throws Refusal {
    var _ = leader.submit(new PruneBackups(Optional.empty(), false), false, List.of());
    leader.now = DUE.plus(Duration.ofHours(25));
    assertThat(codes()).containsExactly("backup-missed");
    leader.now = DUE.plus(Duration.ofHours(23));
    assertThat(codes()).isEmpty();

    leader.cancel(false);
    var _ = leader.report(leader.job().stepId(), ALICE, new StepOutcome.StepReady());
    assertThat(leader.job().state().isActive()).isFalse();
    assertThat(codes()).isEmpty();
    leader.now = leader.now.plus(Duration.ofMinutes(6));
    assertThat(codes()).containsExactly("backup-missed");
  }

  @Test
  void onlyAFailedBackupThatWasDueIsRetried() {
    store(status().failed(leader.now, 7, "no space", false, Optional.empty()));
    assertThat(problems().getFirst().text())
        .isEqualTo("the backup of the volume files failed in job 7: no space");
    assertThat(problems().getFirst().requiresAction()).isTrue();

    leader.now = DUE.plus(Duration.ofHours(2));
    store(status().failed(leader.now, 0, "no space", false, Optional.empty()));
    assertThat(codes()).containsExactly("last-backup-failed");
    assertThat(problems().getFirst().text()).doesNotContain("job");
    assertThat(problems().getFirst().requiresAction()).isFalse();
    assertThat(assessment().problems()).allMatch(one -> one.severity() == Severity.WARNING);
  }

  @Test
  void aCanceledBackupHasNotFailedButCanBeMissed() {
    leader.now = DUE;
    store(status().failed(leader.now, 7, "canceled by root", true, Optional.empty()));
    assertThat(codes()).isEmpty();
    leader.now = DUE.plus(Duration.ofHours(2));
    assertThat(codes()).containsExactly("backup-missed");
  }

  @Test
  void aFailedTestIsAProblemUntilATestPasses() {
    store(status().tested(test(false, false)).completed(backup()));
    assertThat(codes()).containsExactly("restore-test-failed");
    assertThat(health().lastTest().map(LastRestoreTest::outcome))
        .contains(RestoreTestOutcome.FAILED);

    store(status().tested(test(true, false)));
    assertThat(codes()).isEmpty();
    assertThat(health().lastTest().map(LastRestoreTest::outcome))
        .contains(RestoreTestOutcome.VERIFIED);
    store(status().tested(test(true, true)));
    assertThat(health().lastTest().map(LastRestoreTest::outcome))
        .contains(RestoreTestOutcome.BOOTED);
  }

  @Test
  void nothingIsMissedWithoutASchedule() {
    leader.now = DUE.plus(Duration.ofDays(9));
    configure("repository: /mnt/nas, exclude: [files]");
    assertThat(health().state()).isEqualTo(BackupState.UNSCHEDULED);
    assertThat(assessment().problems())
        .map(one -> one.node().orElseThrow().value())
        .containsExactly("alice", "bob");
    configure("repository: /mnt/nas, schedule: never");
    assertThat(assessment().problems()).isEmpty();
  }

  @Test
  void onlyTheConfiguredRepositoryIsShown() {
    store(status().completed(backup()).failed(leader.now, 7, "no space", false, Optional.empty()));
    configure("repository: /mnt/other");
    assertThat(health().lastBackup()).isEmpty();

    leader.now = DUE.plus(Duration.ofDays(9));
    leader.configure(TestLeader.YAML);
    assertThat(assessment().health()).isEmpty();
    assertThat(assessment().problems()).isEmpty();
  }

  private void configure(String settings) {
    leader.configure(TestLeader.YAML + "backup: {" + settings + "}\n");
  }

  private StoredBackup backup() {
    return new StoredBackup(
        "0123456789",
        "test",
        FILES,
        leader.now,
        true,
        1,
        1,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  private RestoreTestResult test(boolean passed, boolean booted) {
    return new RestoreTestResult(leader.now, 8, ALICE, "0123456789", passed, booted, "");
  }

  private void store(BackupStatus status) {
    leader.commit(List.of(LedgerEntry.BackupChanged.to(leader.now, status)));
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(leader.context().definitions(), leader.record);
  }

  private BackupStatus status() {
    return coverage().status(FILES).orElseThrow();
  }

  private BackupAssessment assessment() {
    return new BackupAssessment(coverage(), MIDNIGHT, leader.now);
  }

  private BackupHealth health() {
    return assessment().health().getFirst();
  }

  private List<StatusProblem> problems() {
    return assessment().problems().stream().filter(one -> one.resource().isPresent()).toList();
  }

  private List<String> codes() {
    return problems().stream().map(one -> one.code().orElseThrow().value()).toList();
  }
}
